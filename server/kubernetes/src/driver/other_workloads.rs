//! Members that don't belong to a StatefulSet: pods of Deployments, of Strimzi's and KubeBlocks'
//! pod sets, and bare pods. Menagerie shows them with their controller and never changes them.

use std::{collections::BTreeMap, sync::Arc};

use k8s_openapi::api::core::v1::{PersistentVolumeClaim, Service};
use menagerie_core::observed::{HostNames, ObservedEnsemble, ObservedMember};
use menagerie_model::{
    EnsembleName, Timestamp,
    ensemble::{
        driver::{DriverKind, Layer},
        member::PeerType,
    },
};

use super::{
    Container, evidence, pod_facts,
    recognise::{pod_candidate_evidence, recognise_pod},
    stateful_set,
};
use crate::{
    pod::Pod,
    selectors::{matches_labels, service_selector},
};

/// The label that distinguishes a Deployment's ReplicaSets.
const TEMPLATE_HASH: &str = "pod-template-hash";
/// Controllers whose pods run to completion, and so aren't servers.
const JOB_KINDS: [&str; 2] = ["Job", "CronJob"];

/// The pods of one controller, with their claims and Services.
pub struct Workload {
    /// The controller's name, or the pod's for a bare pod.
    pub name: String,
    pub pods: Vec<Arc<Pod>>,
    pub claims: Vec<Arc<PersistentVolumeClaim>>,
    /// Services that select any of the pods, each with how many pods it selects.
    pub services: Vec<(Arc<Service>, usize)>,
    /// Whether the objects were inconclusive and a probe confirmed that one of the pods runs
    /// ZooKeeper.
    pub is_confirmed: bool,
}

/// Returns whether the pod runs ZooKeeper outside a StatefulSet.
pub fn is_zookeeper_pod(pod: &Pod) -> bool {
    is_eligible(pod) && recognise_pod(&pod.metadata, &containers(pod)).is_some()
}

/// Returns whether the pod might run ZooKeeper outside a StatefulSet, so that a probe has to
/// decide.
pub fn is_candidate(pod: &Pod) -> bool {
    is_eligible(pod) && pod_candidate_evidence(&pod.metadata, &containers(pod)).is_some()
}

fn is_eligible(pod: &Pod) -> bool {
    let is_job =
        pod.controller().is_some_and(|controller| JOB_KINDS.contains(&controller.kind.as_str()));
    !is_job && !pod.is_in_stateful_set()
}

/// Returns the port on which a candidate would accept clients.
pub fn client_port(pod: &Pod) -> u16 {
    let pod_containers = containers(pod);
    stateful_set::client_port(
        pod_candidate_evidence(&pod.metadata, &pod_containers).and_then(|(_, container)| container),
    )
}

/// Returns the UID of the pod's controller, or of the pod if it has none.
pub fn workload_uid(pod: &Pod) -> Option<&str> {
    pod.controller().map(|controller| controller.uid.as_str()).or(pod.metadata.uid.as_deref())
}

/// Returns the name of the pod's workload. For a Deployment this isn't the ReplicaSet, which
/// changes with every template.
pub fn workload_name(pod: &Pod) -> Option<String> {
    let Some(controller) = pod.controller() else { return pod.metadata.name.clone() };
    let hash = pod.metadata.labels.as_ref().and_then(|labels| labels.get(TEMPLATE_HASH));
    let deployment =
        hash.and_then(|hash| controller.name.strip_suffix(hash.as_str())?.strip_suffix('-'));
    Some(deployment.unwrap_or(&controller.name).to_owned())
}

fn containers(pod: &Pod) -> Vec<Container> {
    pod.spec
        .containers
        .iter()
        .filter_map(|container| container.server.as_deref().cloned())
        .collect()
}

/// Builds the ensemble, or part of an ensemble, that the pods form.
pub fn observe(
    cluster: &str,
    workload: &Workload,
    display_name: &str,
    seen_at: Timestamp,
) -> Option<ObservedEnsemble> {
    let first = workload.pods.first()?;
    let pod_containers = containers(first);
    let (evidence, container) = match recognise_pod(&first.metadata, &pod_containers) {
        Some(recognition) => recognition,
        None if workload.is_confirmed => {
            let (signals, container) = pod_candidate_evidence(&first.metadata, &pod_containers)?;
            (evidence::with_probe(signals), container)
        }
        None => return None,
    };
    let client_port = stateful_set::client_port(container);
    let services: Vec<Arc<Service>> =
        workload.services.iter().map(|(service, _)| service.clone()).collect();
    let name = EnsembleName::new(cluster, first.metadata.namespace.clone()?, display_name);
    // A ReplicaSet's UID would change with every template.
    let uid = match first.controller() {
        Some(controller) if controller.name == workload.name => controller.uid.clone(),
        _ => workload.name.clone(),
    };
    Some(ObservedEnsemble {
        created_at: super::created_at(&first.metadata),
        labels: first.metadata.labels.clone().unwrap_or_default(),
        chain: vec![workload_layer(workload, first)],
        evidence,
        replicas: u16::try_from(workload.pods.len()).unwrap_or(u16::MAX),
        image: container.and_then(|container| container.image.clone()),
        client_port,
        admin_port: stateful_set::admin_port(container),
        client_endpoint: stateful_set::client_endpoint(&services, container, client_port),
        members: members(workload, container),
        ..ObservedEnsemble::new(name, uid.into(), DriverKind::Foreign, seen_at)
    })
}

fn workload_layer(workload: &Workload, pod: &Pod) -> Layer {
    match pod.controller() {
        Some(controller) if controller.kind == "ReplicaSet" && controller.name != workload.name => {
            Layer::unwatched("Deployment", "apps/v1", &workload.name)
        }
        Some(controller) => {
            Layer::unwatched(&controller.kind, &controller.api_version, &controller.name)
        }
        None => Layer::unwatched("Pod", "v1", &workload.name),
    }
}

/// Returns the members, sorted by name. IDs are sequential until a member reports the real
/// configuration.
fn members(workload: &Workload, container: Option<&Container>) -> Vec<ObservedMember> {
    let sorted: BTreeMap<&str, &Arc<Pod>> =
        workload.pods.iter().filter_map(|pod| Some((pod.metadata.name.as_deref()?, pod))).collect();
    let container_name = container.map(|container| container.name.as_str());
    let mut members = Vec::with_capacity(sorted.len());
    for (ordinal, (name, pod)) in (0_u16..).zip(sorted) {
        let mounts =
            container.map(|container| stateful_set::pod_mounts(pod, container, &workload.claims));
        members.push(ObservedMember {
            myid: ordinal.saturating_add(1),
            ordinal,
            pod: name.to_owned(),
            is_desired: true,
            peer_type: PeerType::Participant,
            facts: Some(Arc::new(pod_facts::from_pod(pod, container_name, &[]))),
            volume: None,
            mounts: mounts.unwrap_or_default(),
            names: HostNames { host: name.to_owned(), services: pod_services(workload, pod) },
        });
    }
    members
}

/// Returns the Services that select only this pod.
fn pod_services(workload: &Workload, pod: &Pod) -> Vec<String> {
    let dedicated =
        workload.services.iter().filter(|(service, pods)| *pods == 1 && selects(service, pod));
    dedicated.filter_map(|(service, _)| service.metadata.name.clone()).collect()
}

fn selects(service: &Service, pod: &Pod) -> bool {
    service_selector(service)
        .is_some_and(|selector| matches_labels(selector, pod.metadata.labels.as_ref()))
}
