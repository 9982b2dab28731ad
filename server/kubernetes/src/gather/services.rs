//! Finds a StatefulSet's Services, and those that it shares with another ensemble.

use std::sync::Arc;

use k8s_openapi::api::{apps::v1::StatefulSet, core::v1::Service};

use crate::{
    Cluster, driver,
    pod::Pod,
    reflect::{Labels, selector_of_service, selects},
};

impl Cluster {
    /// Returns the Services that select the pods and, separately, those that select one pod by name.
    ///
    /// If none targets the client port, adds the Services whose endpoints are the pods. Some endpoints are managed manually, and
    /// Stackable's Services select a label that pods only get at mount time.
    pub(super) fn services(&self, set: &StatefulSet, namespace: &str, pods: &[Arc<Pod>]) -> (Vec<Arc<Service>>, Vec<Arc<Service>>) {
        let mut found = self.objects.services.within(namespace);
        let name = set.metadata.name.as_deref().unwrap_or_default();
        let own = found.iter().filter(|service| leads_to_one(service, name)).cloned().collect();
        let selector = |service: &Arc<Service>| service.spec.as_ref().and_then(|spec| spec.selector.clone()).unwrap_or_default();
        found.retain(|service| selects(&selector(service), set));
        if driver::leads_clients(set, &found) {
            return (found, own);
        }
        let slices = self.objects.slices.within(namespace);
        let routing = slices.iter().filter(|slice| driver::routes_to(slice, pods));
        let name = |labels: &Labels| labels.get("kubernetes.io/service-name").cloned();
        let names = routing.filter_map(|slice| slice.metadata.labels.as_ref().and_then(name));
        let known: Vec<_> = found.iter().filter_map(|service| service.metadata.name.clone()).collect();
        found.extend(names.filter(|name| !known.contains(name)).filter_map(|name| self.objects.services.find(namespace, &name)));
        (found, own)
    }

    /// Returns the Services that also select another ensemble's pods, each with that ensemble's StatefulSet.
    pub(super) fn shared(&self, set: &StatefulSet, namespace: &str, services: &[Arc<Service>]) -> Vec<(String, String)> {
        let leading: Vec<_> = services.iter().filter(|service| leads_clients(service)).collect();
        if leading.is_empty() {
            return Vec::new();
        }
        let sets = self.objects.stateful_sets.within(namespace);
        let with = |service: &Arc<Service>| {
            let selector = selector_of_service(service)?;
            let other = sets.iter().find(|other| selects(selector, other) && is_another_ensemble(set, other))?;
            Some((service.metadata.name.clone()?, other.metadata.name.clone()?))
        };
        leading.into_iter().filter_map(with).collect()
    }
}

fn leads_to_one(service: &Service, set: &str) -> bool {
    let pod = selector_of_service(service).and_then(|selector| selector.get(driver::POD_NAME));
    pod.and_then(|pod| pod.strip_prefix(set)?.strip_prefix('-')).is_some()
}

/// Returns `false` for a headless Service, which provides DNS names but routes no clients.
fn leads_clients(service: &Service) -> bool {
    service.spec.as_ref().and_then(|spec| spec.cluster_ip.as_deref()).is_some_and(|ip| ip != "None")
}

/// Returns `false` for Stackable's role groups, which form one ensemble and share their Service on purpose.
fn is_another_ensemble(set: &StatefulSet, other: &StatefulSet) -> bool {
    let owner = |set: &StatefulSet| set.metadata.owner_references.as_ref()?.first().map(|owner| owner.uid.clone());
    let of_one_owner = owner(set).is_some() && owner(set) == owner(other);
    other.metadata.uid != set.metadata.uid && !of_one_owner && driver::recognise(other).is_some()
}
