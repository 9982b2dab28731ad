//! Gathers ZooKeeper pods that don't belong to a StatefulSet, grouped by workload.

use std::{collections::BTreeMap, sync::Arc};

use k8s_openapi::api::core::v1::Service;
use menagerie_core::observed::ObservedEnsemble;
use menagerie_model::{Timestamp, ensemble::driver::DriverKind};

use crate::{
    Cluster, driver,
    driver::Workload,
    pod::{Pod, VolumeKind},
    selectors::{matches_labels, service_selector},
};

impl Cluster {
    pub(super) fn other_workloads(&self, now: Timestamp) -> Vec<ObservedEnsemble> {
        self.observe_workloads(self.objects.pods.all(), now, |_| true)
    }

    pub(super) fn other_workloads_named(
        &self,
        namespace: &str,
        name: &str,
        now: Timestamp,
    ) -> Vec<ObservedEnsemble> {
        self.observe_workloads(self.objects.pods.in_namespace(namespace), now, |workload| {
            workload == name
        })
    }

    fn observe_workloads(
        &self,
        pods: Vec<Arc<Pod>>,
        now: Timestamp,
        include: impl Fn(&str) -> bool,
    ) -> Vec<ObservedEnsemble> {
        let mut by_workload: BTreeMap<(String, String), Vec<Arc<Pod>>> = BTreeMap::new();
        for pod in
            pods.into_iter().filter(|pod| !pod.is_in_stateful_set() && !self.awaits_adoption(pod))
        {
            if let (Some(namespace), Some(name)) =
                (pod.metadata.namespace.clone(), driver::workload_name(&pod))
            {
                by_workload.entry((namespace, name)).or_default().push(pod);
            }
        }
        by_workload.retain(|(_, name), _| include(name));
        let ensembles = by_workload.into_iter().filter_map(|((namespace, name), pods)| {
            // Another kind of object with this name is a different ensemble.
            let is_taken = self.objects.stateful_sets.find(&namespace, &name).is_some()
                || !self.objects.owners.find_by_name(&namespace, &name).is_empty();
            let display_name =
                if is_taken { DriverKind::Foreign.qualified_name(&name) } else { name.clone() };
            driver::observe_workload(
                self.name(),
                &self.gather_workload(&namespace, name, pods),
                &display_name,
                now,
            )
        });
        ensembles.collect()
    }

    fn gather_workload(&self, namespace: &str, name: String, pods: Vec<Arc<Pod>>) -> Workload {
        let namespace_pods = self.objects.pods.in_namespace(namespace);
        let mut services = Vec::new();
        for service in self.objects.services.in_namespace(namespace) {
            if count_selected(&service, &pods) > 0 {
                let count = count_selected(&service, &namespace_pods);
                services.push((service, count));
            }
        }
        let claims = pods
            .iter()
            .flat_map(|pod| &pod.spec.volumes)
            .filter_map(|volume| VolumeKind::into_claim(volume.kind.clone()));
        let claims =
            claims.filter_map(|claim| self.objects.claims.find(namespace, &claim)).collect();
        let is_confirmed = pods.iter().any(|pod| self.is_confirmed_zookeeper_pod(pod));
        Workload { name, pods, claims, services, is_confirmed }
    }
}

fn count_selected(service: &Service, pods: &[Arc<Pod>]) -> usize {
    let Some(selector) = service_selector(service) else { return 0 };
    pods.iter().filter(|pod| matches_labels(selector, pod.metadata.labels.as_ref())).count()
}
