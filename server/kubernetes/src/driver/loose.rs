//! Members that don't belong to a StatefulSet: pods of Deployments, of Strimzi's and KubeBlocks' pod sets, and bare pods. Menagerie shows
//! them with their controller and never changes them.

use std::{collections::BTreeMap, sync::Arc};

use k8s_openapi::api::core::v1::{PersistentVolumeClaim, Service};
use menagerie_core::observed::{Names, ObservedEnsemble, ObservedMember, Startup};
use menagerie_model::{
    EnsembleName, MyId, Timestamp,
    ensemble::{
        driver::{DriverKind, Layer, Layout, Membership},
        member::PeerType,
    },
    kubernetes::node::PodAsks,
};

use super::{
    Container, evidence, pod_facts,
    recognise::{doubt_pod, recognise_pod},
    stateful_set,
};
use crate::{
    pod::Pod,
    reflect::{picks, selector_of_service},
};

/// The label that distinguishes a Deployment's ReplicaSets.
const TEMPLATE_HASH: &str = "pod-template-hash";
/// Controllers whose pods run to completion, and so aren't servers.
const ENDS: [&str; 2] = ["Job", "CronJob"];

/// The pods of one controller, with their claims and Services.
pub struct Loose {
    /// The controller's name, or the pod's for a bare pod.
    pub name: String,
    pub pods: Vec<Arc<Pod>>,
    pub claims: Vec<Arc<PersistentVolumeClaim>>,
    /// Services that select any of the pods, each with how many pods it selects.
    pub services: Vec<(Arc<Service>, usize)>,
    /// Whether the objects were inconclusive and a probe confirmed that one of the pods runs ZooKeeper.
    pub says_so: bool,
}

/// Returns whether the pod runs ZooKeeper outside a StatefulSet.
pub fn is_loose(pod: &Pod) -> bool {
    stays(pod) && recognise_pod(&pod.metadata, &containers(pod)).is_some()
}

/// Returns whether the pod might run ZooKeeper outside a StatefulSet, so that a probe has to decide.
pub fn is_doubt(pod: &Pod) -> bool {
    stays(pod) && doubt_pod(&pod.metadata, &containers(pod)).is_some()
}

fn stays(pod: &Pod) -> bool {
    let ends = pod.maker().is_some_and(|maker| ENDS.contains(&maker.kind.as_str()));
    !ends && !pod.is_of_stateful_set()
}

/// Returns the port on which a candidate would accept clients.
pub fn client_port(pod: &Pod) -> u16 {
    let all = containers(pod);
    stateful_set::client_port(doubt_pod(&pod.metadata, &all).and_then(|(_, container)| container))
}

/// Returns the UID of the pod's controller, or of the pod if it has none.
pub fn makers_uid(pod: &Pod) -> Option<&str> {
    pod.maker().map(|maker| maker.uid.as_str()).or(pod.metadata.uid.as_deref())
}

/// Returns the name of the pod's workload. For a Deployment this isn't the ReplicaSet, which changes with every template.
pub fn makers_name(pod: &Pod) -> Option<String> {
    let Some(maker) = pod.maker() else { return pod.metadata.name.clone() };
    let hash = pod.metadata.labels.as_ref().and_then(|labels| labels.get(TEMPLATE_HASH));
    let deployment = hash.and_then(|hash| maker.name.strip_suffix(hash.as_str())?.strip_suffix('-'));
    Some(deployment.unwrap_or(&maker.name).to_owned())
}

fn containers(pod: &Pod) -> Vec<Container> {
    pod.spec.containers.iter().filter_map(|container| container.server.as_deref().cloned()).collect()
}

/// Builds the ensemble, or part of an ensemble, that the pods form.
pub fn observe(cluster: &str, loose: &Loose, shown_as: &str, seen_at: Timestamp) -> Option<ObservedEnsemble> {
    let first = loose.pods.first()?;
    let all = containers(first);
    let told = || doubt_pod(&first.metadata, &all).filter(|_| loose.says_so).map(|(found, container)| (evidence::told(found), container));
    let (evidence, container) = recognise_pod(&first.metadata, &all).or_else(told)?;
    let client_port = stateful_set::client_port(container);
    let services: Vec<Arc<Service>> = loose.services.iter().map(|(service, _)| service.clone()).collect();
    Some(ObservedEnsemble {
        name: EnsembleName::new(cluster, first.metadata.namespace.clone()?, shown_as),
        // A ReplicaSet's UID would change with every template.
        uid: first.maker().filter(|maker| maker.name == loose.name).map_or_else(|| loose.name.clone(), |maker| maker.uid.clone()),
        resource_version: String::new(),
        created_at: super::created_at(&first.metadata),
        labels: first.metadata.labels.clone().unwrap_or_default(),
        driver: DriverKind::Foreign,
        layout: Layout::Other,
        chain: vec![maker(loose, first)],
        stateful_set: None,
        asks: PodAsks::default(),
        beside: Vec::new(),
        size: None,
        caught_up: true,
        troubles: Vec::new(),
        default_opens: None,
        evidence,
        replicas: u16::try_from(loose.pods.len()).unwrap_or(u16::MAX),
        volumes_go_by: None,
        volumes_go_with_members: None,
        idle_finalizer: None,
        stopped: None,
        updated_replicas: 0,
        rolling_out: false,
        outdated: 0,
        settings_written: None,
        served: Default::default(),
        update_strategy: String::new(),
        rollout_hold: None,
        membership: Membership::default(),
        image: container.and_then(|container| container.image.clone()),
        client_port,
        admin_port: stateful_set::admin_port(container),
        startup: Startup::default(),
        client_endpoint: stateful_set::client_endpoint(&services, container, client_port),
        shared_services: Vec::new(),
        members: members(loose, container),
        spare_volumes: Vec::new(),
        formed: None,
        super_secret: None,
        events: Vec::new(),
        seen_at,
    })
}

fn maker(loose: &Loose, pod: &Pod) -> Layer {
    match pod.maker() {
        Some(maker) if maker.kind == "ReplicaSet" && maker.name != loose.name => Layer::named("Deployment", "apps/v1", &loose.name),
        Some(maker) => Layer::named(&maker.kind, &maker.api_version, &maker.name),
        None => Layer::named("Pod", "v1", &loose.name),
    }
}

/// Returns the members, sorted by name. IDs are sequential until a member reports the real configuration.
fn members(loose: &Loose, container: Option<&Container>) -> Vec<ObservedMember> {
    let sorted: BTreeMap<&str, &Arc<Pod>> = loose.pods.iter().filter_map(|pod| Some((pod.metadata.name.as_deref()?, pod))).collect();
    let member = |(ordinal, (name, pod)): (u16, (&str, &Arc<Pod>))| ObservedMember {
        myid: MyId::try_from(ordinal.saturating_add(1)).unwrap_or(MyId::MAX),
        ordinal,
        pod: name.to_owned(),
        wanted: true,
        peer_type: PeerType::Participant,
        facts: Some(pod_facts::facts(pod, container.map(|container| container.name.as_str()), &[])),
        volume: None,
        mounts: container.map(|container| stateful_set::mounts_of_pod(pod, container, &loose.claims)).unwrap_or_default(),
        names: Names { host: name.to_owned(), services: own_services(loose, pod) },
    };
    (0..).zip(sorted).map(member).collect()
}

/// Returns the Services that select only this pod.
fn own_services(loose: &Loose, pod: &Pod) -> Vec<String> {
    let selects = |service| selector_of_service(service).is_some_and(|selector| picks(selector, pod.metadata.labels.as_ref()));
    let own = loose.services.iter().filter(|(service, pods)| *pods == 1 && selects(service));
    own.filter_map(|(service, _)| service.metadata.name.clone()).collect()
}
