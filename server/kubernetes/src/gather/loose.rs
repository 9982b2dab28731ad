//! Gathers ZooKeeper pods that don't belong to a StatefulSet, grouped by workload.

use std::{collections::BTreeMap, sync::Arc};

use k8s_openapi::api::core::v1::Service;
use menagerie_core::observed::ObservedEnsemble;
use menagerie_model::{Timestamp, ensemble::driver::DriverKind};

use crate::{
    Cluster, driver,
    driver::Loose,
    pod::{Pod, VolumeKind},
    reflect::{picks, selector_of_service},
};

impl Cluster {
    pub(super) fn loose(&self, now: Timestamp) -> Vec<ObservedEnsemble> {
        self.observe_loose(self.objects.pods.all(), now, |_| true)
    }

    pub(super) fn loose_named(&self, namespace: &str, name: &str, now: Timestamp) -> Vec<ObservedEnsemble> {
        self.observe_loose(self.objects.pods.within(namespace), now, |maker| maker == name)
    }

    fn observe_loose(&self, pods: Vec<Arc<Pod>>, now: Timestamp, wanted: impl Fn(&str) -> bool) -> Vec<ObservedEnsemble> {
        let mut by_maker: BTreeMap<(String, String), Vec<Arc<Pod>>> = BTreeMap::new();
        for pod in pods.into_iter().filter(|pod| !pod.is_of_stateful_set()) {
            if let (Some(namespace), Some(name)) = (pod.metadata.namespace.clone(), driver::makers_name(&pod)) {
                by_maker.entry((namespace, name)).or_default().push(pod);
            }
        }
        by_maker.retain(|(_, name), _| wanted(name));
        let found = by_maker.into_iter().filter_map(|((namespace, name), pods)| {
            // Another kind of object with this name is a different ensemble.
            let taken =
                self.objects.stateful_sets.find(&namespace, &name).is_some() || !self.objects.owners.named(&namespace, &name).is_empty();
            let shown_as = if taken { DriverKind::Foreign.set_apart(&name) } else { name.clone() };
            driver::observe_loose(self.name(), &self.gather_loose(&namespace, name, pods), &shown_as, now)
        });
        found.collect()
    }

    fn gather_loose(&self, namespace: &str, name: String, pods: Vec<Arc<Pod>>) -> Loose {
        let beside = self.objects.pods.within(namespace);
        let selected = |service: &Service| {
            let selector = selector_of_service(service)?;
            let picked = |pod: &&Arc<Pod>| picks(selector, pod.metadata.labels.as_ref());
            pods.iter().any(|pod| picked(&pod)).then(|| beside.iter().filter(picked).count())
        };
        let services = self.objects.services.within(namespace).into_iter();
        let services = services.filter_map(|service| selected(&service).map(|count| (service, count))).collect();
        let claims = pods.iter().flat_map(|pod| &pod.spec.volumes).filter_map(|volume| VolumeKind::claim(volume.kind.clone()));
        let claims = claims.filter_map(|claim| self.objects.claims.find(namespace, &claim)).collect();
        let says_so = pods.iter().any(|pod| self.loose_says_zookeeper(pod));
        Loose { name, pods, claims, services, says_so }
    }
}
