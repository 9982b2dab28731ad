//! Reads a StatefulSet as an ensemble: members by ordinal, volumes by claim name, and ports and
//! endpoint from the specs.
//!
//! Uses only Kubernetes objects. The members' own reports are merged in elsewhere.

mod colocated;
mod directories;
mod layout;
mod members;
pub(crate) mod patch;
pub(super) mod pod_template;
mod ports;
mod requirements;
pub(super) mod startup;
mod stopped;
mod storage;

use std::sync::Arc;

use k8s_openapi::{
    api::apps::v1::{
        StatefulSet, StatefulSetPersistentVolumeClaimRetentionPolicy as Retention, StatefulSetSpec,
        StatefulSetStatus,
    },
    apimachinery::pkg::util::intstr::IntOrString,
};
pub use members::{POD_NAME, to_volume as volume_from_claim};
use menagerie_core::observed::{MAX_EVENTS, ObservedMember};
use menagerie_model::{
    MyId,
    ensemble::{
        driver::{DriverKind, Membership, RolloutBlocker, ScalingMethod},
        member::SpareVolume,
        status::KubeEvent,
        stopped::Stopped,
    },
    kubernetes::{node::PodRequirements, update_strategy::UpdateStrategy},
};
pub(super) use ports::{admin_port, client_endpoint};
pub use ports::{client_port, has_client_service};
pub use startup::startup;
pub use storage::pod_mounts;

use self::ports::DEFAULT_CLIENT_PORT;
use super::{Container, EnsembleObjects, StatefulSetObjects, candidate_evidence, recognise};

/// The time that a restarted member needs to rejoin the quorum if its image is already pulled
/// (measured: 3 to 9 s).
const REJOIN_SECS: i32 = 10;

/// The combined state of an ensemble's StatefulSets.
pub(super) struct Summary {
    pub scaling: ScalingMethod,
    pub replicas: u16,
    pub updated_replicas: u16,
    pub rolling_out: bool,
    pub outdated: u16,
    pub update_strategy: UpdateStrategy,
    pub rollout_blocker: Option<RolloutBlocker>,
    pub membership: Membership,
    pub image: Option<String>,
    pub client_port: u16,
    pub admin_port: Option<u16>,
    pub client_endpoint: Option<String>,
    pub requirements: PodRequirements,
    pub colocated: Vec<String>,
    pub members: Vec<ObservedMember>,
    pub spare_volumes: Vec<SpareVolume>,
    pub volumes_deleted_by: Option<String>,
    pub volumes_deleted_on_scale_by: Option<String>,
    /// Set if scaled to zero.
    pub stopped: Option<Stopped>,
    pub super_secret: Option<String>,
    pub events: Vec<Arc<KubeEvent>>,
}

/// Combines all StatefulSets of the ensemble. Returns `None` if one has no spec, which the API
/// server never returns.
pub(super) fn summarise(objects: &EnsembleObjects) -> Option<Summary> {
    let driver = objects.owners.last().map_or(DriverKind::StatefulSet, |owner| owner.driver);
    let mut sets = objects.sets.iter().map(|set| summarise_set(set, driver));
    let Some(first) = sets.next() else { return Some(empty_summary()) };
    sets.try_fold(first?, |total, set| Some(merge(total, set?)))
}

/// Returns the summary for a custom resource that has no StatefulSet.
fn empty_summary() -> Summary {
    Summary {
        scaling: ScalingMethod::Other,
        replicas: 0,
        updated_replicas: 0,
        rolling_out: false,
        outdated: 0,
        update_strategy: UpdateStrategy::RollingUpdate,
        rollout_blocker: None,
        membership: Membership::default(),
        image: None,
        client_port: DEFAULT_CLIENT_PORT,
        admin_port: None,
        client_endpoint: None,
        members: Vec::new(),
        requirements: PodRequirements::default(),
        colocated: Vec::new(),
        spare_volumes: Vec::new(),
        volumes_deleted_by: None,
        volumes_deleted_on_scale_by: None,
        stopped: None,
        super_secret: None,
        events: Vec::new(),
    }
}

/// Merges two role groups. Members are identified by ID, which groups must not share. The operator
/// gives all groups the same ports and update strategy.
fn merge(mut total: Summary, set: Summary) -> Summary {
    let used_ids: Vec<MyId> = total.members.iter().map(|member| member.myid).collect();
    total.members.extend(set.members.into_iter().filter(|member| !used_ids.contains(&member.myid)));
    total.members.shrink_to_fit();
    total.spare_volumes.extend(set.spare_volumes);
    total.events.extend(set.events);
    total.events.sort_by_key(|event| std::cmp::Reverse(event.at));
    total.events.truncate(MAX_EVENTS);
    Summary {
        replicas: total.replicas.saturating_add(set.replicas),
        updated_replicas: total.updated_replicas.saturating_add(set.updated_replicas),
        rolling_out: total.rolling_out || set.rolling_out,
        outdated: total.outdated.saturating_add(set.outdated),
        rollout_blocker: total.rollout_blocker.or(set.rollout_blocker),
        volumes_deleted_on_scale_by: total
            .volumes_deleted_on_scale_by
            .or(set.volumes_deleted_on_scale_by),
        stopped: total.stopped.zip(set.stopped).map(|(total, set)| Stopped {
            members: total.members.saturating_add(set.members),
            ..total
        }),
        ..total
    }
}

fn summarise_set(objects: &StatefulSetObjects, driver: DriverKind) -> Option<Summary> {
    let set = &*objects.stateful_set;
    let spec = set.spec.as_ref()?;
    let container = server_container(set);
    let client_port = client_port(container);
    let members = members::members(objects, spec, container, driver);
    let title = || format!("StatefulSet {}", set.metadata.name.as_deref().unwrap_or_default());
    Some(Summary {
        scaling: layout::scaling(&set.metadata),
        replicas: replicas(spec),
        updated_replicas: count(set.status.as_ref().and_then(|s| s.updated_replicas)),
        rolling_out: is_rolling_out(set),
        outdated: if is_on_delete(set) { count_outdated(set, &members) } else { 0 },
        update_strategy: strategy(set),
        rollout_blocker: rollout_blocker(set, container),
        membership: membership(set),
        image: image(set),
        client_port,
        admin_port: admin_port(container),
        client_endpoint: client_endpoint(&objects.services, container, client_port),
        requirements: requirements::from_stateful_set(set, container),
        colocated: colocated::applications(set, container),
        members,
        spare_volumes: members::spare_volumes(objects, spec),
        volumes_deleted_by: deletes_volumes(spec, |policy| policy.when_deleted.as_deref())
            .then(title),
        volumes_deleted_on_scale_by: deletes_volumes(spec, |policy| policy.when_scaled.as_deref())
            .then(title),
        stopped: stopped::stopped(objects, spec),
        super_secret: layout::super_secret(set),
        events: objects.events.clone(),
    })
}

/// Returns the container with evidence of ZooKeeper. Falls back to the first one, for a StatefulSet
/// recognised only by its custom resource.
pub(crate) fn server_container(set: &StatefulSet) -> Option<&Container> {
    let containers = set.spec.as_ref()?.template.spec.as_ref().map(|pod| &pod.containers)?;
    recognise(set)
        .or_else(|| candidate_evidence(set))
        .and_then(|(_, container)| container)
        .or(containers.first())
}

/// Returns the image of the ZooKeeper container in the template.
pub(super) fn image(set: &StatefulSet) -> Option<String> {
    server_container(set).and_then(|container| container.image.clone())
}

/// Returns `spec.replicas`, which Kubernetes defaults to one.
pub(super) fn replicas(spec: &StatefulSetSpec) -> u16 {
    spec.replicas.map_or(1, |n| count(Some(n)))
}

fn count(number: Option<i32>) -> u16 {
    number.and_then(|n| u16::try_from(n).ok()).unwrap_or_default()
}

/// Checks `whenDeleted` or `whenScaled` of `persistentVolumeClaimRetentionPolicy`. Without a
/// policy, claims are retained.
fn deletes_volumes(spec: &StatefulSetSpec, when: fn(&Retention) -> Option<&str>) -> bool {
    spec.persistent_volume_claim_retention_policy.as_ref().and_then(when) == Some("Delete")
}

/// Returns whether the controller hasn't observed the latest generation, or the current and update
/// revisions differ.
///
/// Revisions are ignored with `OnDelete`: the controller then replaces no pods and never advances
/// `currentRevision`, even when every pod is updated.
fn is_rolling_out(set: &StatefulSet) -> bool {
    let empty = StatefulSetStatus::default();
    let status = set.status.as_ref().unwrap_or(&empty);
    let differs = status.update_revision.is_some()
        && status.current_revision.is_some()
        && status.update_revision != status.current_revision;
    is_generation_unobserved(set) || differs && !is_on_delete(set)
}

/// Counts the pods created from an older template.
fn count_outdated(set: &StatefulSet, members: &[ObservedMember]) -> u16 {
    let Some(newest) = set.status.as_ref().and_then(|status| status.update_revision.as_ref())
    else {
        return 0;
    };
    let revisions = members.iter().filter_map(|member| member.facts.as_ref()?.revision.as_ref());
    revisions.filter(|revision| *revision != newest).count() as u16
}

fn strategy(set: &StatefulSet) -> UpdateStrategy {
    let name = set.spec.as_ref().and_then(|spec| spec.update_strategy.as_ref()?.type_.as_deref());
    name.map(UpdateStrategy::from_name).unwrap_or_default()
}

/// Returns the setting that stops Kubernetes from replacing all pods one at a time.
/// `maxUnavailable` takes effect only if its feature gate is on.
fn rollout_blocker(set: &StatefulSet, container: Option<&Container>) -> Option<RolloutBlocker> {
    if is_on_delete(set) {
        return Some(RolloutBlocker::OnDelete);
    }
    let rolling = set
        .spec
        .as_ref()?
        .update_strategy
        .as_ref()
        .and_then(|strategy| strategy.rolling_update.as_ref());
    let from = count(rolling.and_then(|rolling| rolling.partition));
    if from > 0 {
        return Some(RolloutBlocker::Partition { from });
    }
    let at_once = match rolling.and_then(|rolling| rolling.max_unavailable.as_ref()) {
        None | Some(IntOrString::Int(..=1)) => return readiness_blocker(set, container),
        Some(IntOrString::Int(number)) => number.to_string(),
        Some(IntOrString::String(percent)) => percent.clone(),
    };
    Some(RolloutBlocker::Parallel { at_once })
}

/// Detects a rollout that wouldn't wait for members. Without a readiness probe a pod is Ready as
/// soon as it runs, so Kubernetes replaces the next one within a second unless `minReadySeconds` is
/// set.
fn readiness_blocker(set: &StatefulSet, container: Option<&Container>) -> Option<RolloutBlocker> {
    let spec = set.spec.as_ref()?;
    let waits = container?.readiness_probe.is_some()
        || spec.min_ready_seconds.is_some_and(|seconds| seconds >= REJOIN_SECS);
    (!waits && replicas(spec) > 1).then_some(RolloutBlocker::NoReadinessProbe)
}

/// Reads the grace period and whether Stackable's restarter is enabled. The restarter ignores
/// StatefulSets that don't opt in.
fn membership(set: &StatefulSet) -> Membership {
    let restarts = set
        .metadata
        .labels
        .as_ref()
        .and_then(|labels| labels.get("restarter.stackable.tech/enabled"));
    let pod = set.spec.as_ref().and_then(|spec| spec.template.spec.as_ref());
    Membership {
        grace_s: pod
            .and_then(|pod| pod.termination_grace_period_seconds)
            .and_then(|seconds| u32::try_from(seconds).ok()),
        restarts_on_list_change: restarts.is_some_and(|enabled| enabled == "true"),
        starts_in_order: set
            .spec
            .as_ref()
            .is_some_and(|spec| spec.pod_management_policy.as_deref() == Some("OrderedReady")),
    }
}

pub(crate) fn is_on_delete(set: &StatefulSet) -> bool {
    strategy(set).is_on_delete()
}

pub(crate) fn is_generation_unobserved(set: &StatefulSet) -> bool {
    let observed = set.status.as_ref().and_then(|status| status.observed_generation);
    set.metadata
        .generation
        .is_some_and(|generation| observed.is_none_or(|observed| observed < generation))
}
