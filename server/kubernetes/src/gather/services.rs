//! Finds a StatefulSet's Services, and those that it shares with another ensemble.

use std::sync::Arc;

use k8s_openapi::api::{apps::v1::StatefulSet, core::v1::Service};

use crate::{
    Cluster, driver,
    pod::Pod,
    selectors::{selects, service_selector},
};

impl Cluster {
    /// Returns the Services that select the pods and, separately, those that select one pod by
    /// name.
    ///
    /// If none targets the client port, adds the Services whose endpoints are the pods. Some
    /// endpoints are managed manually, and Stackable's Services select a label that pods only get
    /// at mount time.
    pub(super) fn services(
        &self,
        set: &StatefulSet,
        namespace: &str,
        pods: &[Arc<Pod>],
    ) -> (Vec<Arc<Service>>, Vec<Arc<Service>>) {
        let mut services = self.objects.services.in_namespace(namespace);
        let name = set.metadata.name.as_deref().unwrap_or_default();
        let pod_services =
            services.iter().filter(|service| selects_single_pod(service, name)).cloned().collect();
        services.retain(|service| {
            service_selector(service).is_some_and(|selector| selects(selector, set))
        });
        if driver::has_client_service(set, &services) {
            return (services, pod_services);
        }
        let slices = self.objects.slices.in_namespace(namespace);
        let routing = slices.iter().filter(|slice| driver::routes_to(slice, pods));
        let names = routing.filter_map(|slice| slice.service.clone());
        let known: Vec<_> =
            services.iter().filter_map(|service| service.metadata.name.clone()).collect();
        services.extend(
            names
                .filter(|name| !known.contains(name))
                .filter_map(|name| self.objects.services.find(namespace, &name)),
        );
        (services, pod_services)
    }

    /// Returns the Services that also select another ensemble's pods, each with that ensemble's
    /// StatefulSet.
    pub(super) fn shared_services(
        &self,
        set: &StatefulSet,
        namespace: &str,
        services: &[Arc<Service>],
    ) -> Vec<(String, String)> {
        let client_services: Vec<_> =
            services.iter().filter(|service| has_cluster_ip(service)).collect();
        if client_services.is_empty() {
            return Vec::new();
        }
        let sets = self.objects.stateful_sets.in_namespace(namespace);
        let shared_with = |service: &Arc<Service>| {
            let selector = service_selector(service)?;
            let other = sets
                .iter()
                .find(|other| selects(selector, other) && is_another_ensemble(set, other))?;
            Some((service.metadata.name.clone()?, other.metadata.name.clone()?))
        };
        client_services.into_iter().filter_map(shared_with).collect()
    }
}

fn selects_single_pod(service: &Service, set: &str) -> bool {
    let pod = service_selector(service).and_then(|selector| selector.get(driver::POD_NAME));
    pod.and_then(|pod| pod.strip_prefix(set)?.strip_prefix('-')).is_some()
}

/// Returns `false` for a headless Service, which provides DNS names but routes no clients.
fn has_cluster_ip(service: &Service) -> bool {
    service.spec.as_ref().and_then(|spec| spec.cluster_ip.as_deref()).is_some_and(|ip| ip != "None")
}

/// Returns `false` for Stackable's role groups, which form one ensemble and share their Service on
/// purpose.
fn is_another_ensemble(set: &StatefulSet, other: &StatefulSet) -> bool {
    let owner = |set: &StatefulSet| {
        set.metadata.owner_references.as_ref()?.first().map(|owner| owner.uid.clone())
    };
    let has_same_owner = owner(set).is_some() && owner(set) == owner(other);
    other.metadata.name != set.metadata.name
        && !has_same_owner
        && driver::recognise(other).is_some()
}
