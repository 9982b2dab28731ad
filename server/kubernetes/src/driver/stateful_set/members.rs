//! Builds members by ordinal: one per desired replica, and one per surplus pod. Pods are matched by
//! owner UID, which excludes those of an earlier StatefulSet with the same name.

use std::{collections::BTreeSet, sync::Arc};

use k8s_openapi::api::{
    apps::v1::StatefulSetSpec,
    core::v1::{PersistentVolumeClaim, Service},
};
use menagerie_core::observed::{HostNames, ObservedMember};
use menagerie_model::{
    Timestamp,
    ensemble::{
        driver::{DriverKind, ScalingMethod},
        member::{PeerType, SpareVolume, Volume},
        storage::StorageLocation,
    },
};

use super::{Container, StatefulSetObjects, layout, replicas, stopped, storage};
use crate::mark;
use crate::{driver::pod_facts, pod::Pod};

/// Member IDs go up to 255.
const MAX_MEMBERS: u16 = 255;
/// The label with a StatefulSet pod's name, which lets a Service select that pod alone.
pub const POD_NAME: &str = "statefulset.kubernetes.io/pod-name";

/// Returns the members of a StatefulSet managed by `driver`.
pub(super) fn members(
    objects: &StatefulSetObjects,
    spec: &StatefulSetSpec,
    container: Option<&Container>,
    driver: DriverKind,
) -> Vec<ObservedMember> {
    let Some(name) = objects.stateful_set.metadata.name.as_deref() else { return vec![] };
    let desired = desired_ordinals(spec);
    let pods: Vec<(u16, &Arc<Pod>)> = owned_pods(objects)
        .filter_map(|pod| Some((parse_ordinal(pod.metadata.name.as_deref()?, name)?, pod)))
        .collect();
    let ordinals: BTreeSet<u16> = desired
        .clone()
        .chain(stopped_ordinals(objects, spec))
        .chain(pods.iter().map(|(ordinal, _)| *ordinal))
        .collect();
    let origin = storage::Origin {
        driver,
        is_managed: layout::scaling(&objects.stateful_set.metadata) == ScalingMethod::Menagerie,
    };
    let observers = mark::observers(&objects.stateful_set.metadata);
    let mut members = Vec::with_capacity(ordinals.len());
    for ordinal in ordinals {
        let Some(myid) = layout::myid(container, ordinal) else { continue };
        let pod = pods.iter().find(|(pod_ordinal, _)| *pod_ordinal == ordinal).map(|(_, pod)| pod);
        let claims: Vec<(&str, String)> = claim_templates(spec)
            .map(|template| (template, format!("{template}-{name}-{ordinal}")))
            .collect();
        let mut mounts =
            storage::mounts(objects, spec, container, pod.map(|pod| &***pod), &claims, origin);
        // Pick the data volume. Others have different uses, such as holding the address of
        // Stackable's listener.
        let data = mounts.storage(None).data;
        let mut volumes: Vec<Volume> =
            claims.iter().filter_map(|(_, claim)| find_volume(objects, claim)).collect();
        volumes.sort_by_key(|volume| !is_stored_on(&data, volume));
        let mut volumes = volumes.into_iter();
        let volume = volumes.next();
        mounts.other_claims = volumes.map(|volume| volume.claim).collect();
        let peer_type = if observers.contains(&myid) {
            PeerType::Observer
        } else {
            layout::peer_type(container, myid)
        };
        let container_name = container.map(|container| container.name.as_str());
        members.push(ObservedMember {
            myid,
            ordinal,
            pod: format!("{name}-{ordinal}"),
            is_desired: desired.contains(&ordinal),
            peer_type,
            facts: pod
                .map(|pod| Arc::new(pod_facts::from_pod(pod, container_name, &objects.events))),
            volume,
            mounts,
            names: names(objects, spec, format!("{name}-{ordinal}")),
        });
    }
    members
}

fn is_stored_on(data: &StorageLocation, volume: &Volume) -> bool {
    matches!(data, StorageLocation::Claim { claim, .. } if *claim == volume.claim)
}

/// Returns the pod's name and the Services that reach only this pod, either by its label or because
/// it is the only replica.
fn names(objects: &StatefulSetObjects, spec: &StatefulSetSpec, pod: String) -> HostNames {
    let dedicated = objects.pod_services.iter().filter(|service| selects_pod(service, &pod));
    let set_wide = if replicas(spec) == 1 { objects.services.as_slice() } else { &[] };
    let services =
        dedicated.chain(set_wide).filter_map(|service| service.metadata.name.clone()).collect();
    HostNames { services, host: pod }
}

fn selects_pod(service: &Service, pod: &str) -> bool {
    let selected = service.spec.as_ref().and_then(|spec| spec.selector.as_ref()?.get(POD_NAME));
    selected.is_some_and(|selected| selected == pod)
}

/// Returns the volumes left over from an earlier, larger ensemble: those of neither a desired nor a
/// stopped member.
pub(super) fn spare_volumes(
    objects: &StatefulSetObjects,
    spec: &StatefulSetSpec,
) -> Vec<SpareVolume> {
    let set = &objects.stateful_set.metadata;
    let Some(name) = set.name.as_deref() else { return vec![] };
    let desired = desired_ordinals(spec);
    let on_trial = if replicas(spec) == 1 { stopped::recorded_members(objects) } else { None };
    let reserved = match on_trial {
        Some(members) => desired.start..desired.start.saturating_add(members),
        None => stopped_ordinals(objects, spec),
    };
    let mut volumes = Vec::new();
    for claim in &objects.claims {
        let Some(ordinal) = claim_ordinal(claim, spec, name) else { continue };
        if desired.contains(&ordinal) || reserved.contains(&ordinal) {
            continue;
        }
        let Some(volume) = to_volume(claim) else { continue };
        let created = claim.metadata.creation_timestamp.as_ref();
        let set_created = set.creation_timestamp.as_ref();
        volumes.push(SpareVolume {
            volume,
            pod: format!("{name}-{ordinal}"),
            members: ordinal.checked_sub(desired.start).map(|index| index.saturating_add(1)),
            created_at: created.map(|at| Timestamp::from_ms(at.0.as_millisecond())),
            is_inherited: created
                .zip(set_created)
                .is_some_and(|(created, set_created)| created < set_created),
        });
    }
    volumes.sort_by(|a, b| a.volume.claim.cmp(&b.volume.claim));
    volumes
}

fn claim_ordinal(claim: &PersistentVolumeClaim, spec: &StatefulSetSpec, set: &str) -> Option<u16> {
    let name = claim.metadata.name.as_deref()?;
    claim_templates(spec).find_map(|template| parse_ordinal(name, &format!("{template}-{set}")))
}

/// Returns the ordinals that should have a pod. `spec.ordinals.start` moves the first one
/// (Kubernetes 1.31).
fn desired_ordinals(spec: &StatefulSetSpec) -> std::ops::Range<u16> {
    let start = spec
        .ordinals
        .as_ref()
        .and_then(|o| o.start)
        .and_then(|start| u16::try_from(start).ok())
        .unwrap_or_default();
    start..start.saturating_add(replicas(spec))
}

/// Returns the ordinals of stopped members, which come back when the ensemble is started.
fn stopped_ordinals(objects: &StatefulSetObjects, spec: &StatefulSetSpec) -> std::ops::Range<u16> {
    let desired = desired_ordinals(spec);
    let members =
        stopped::stopped(objects, spec).map_or(0, |stopped| stopped.members.min(MAX_MEMBERS));
    desired.end..desired.end.saturating_add(members)
}

/// Counts the consecutive stopped members, from the first, that have a volume.
pub(super) fn count_with_volumes(objects: &StatefulSetObjects, spec: &StatefulSetSpec) -> u16 {
    let name = objects.stateful_set.metadata.name.as_deref().unwrap_or_default();
    let has_volume = |ordinal: &u16| {
        claim_templates(spec)
            .any(|template| find_volume(objects, &format!("{template}-{name}-{ordinal}")).is_some())
    };
    (desired_ordinals(spec).end..).take_while(has_volume).take(usize::from(MAX_MEMBERS)).count()
        as u16
}

fn claim_templates(spec: &StatefulSetSpec) -> impl Iterator<Item = &str> {
    spec.volume_claim_templates.iter().flatten().filter_map(|claim| claim.metadata.name.as_deref())
}

fn owned_pods(objects: &StatefulSetObjects) -> impl Iterator<Item = &Arc<Pod>> {
    let uid = objects.stateful_set.metadata.uid.as_deref();
    objects.pods.iter().filter(move |pod| {
        pod.metadata.owner_references.iter().flatten().any(|owner| Some(owner.uid.as_str()) == uid)
    })
}

/// Parses the ordinal in `<prefix>-<ordinal>`.
fn parse_ordinal(name: &str, prefix: &str) -> Option<u16> {
    name.strip_prefix(prefix)?.strip_prefix('-')?.parse().ok()
}

fn find_volume(objects: &StatefulSetObjects, name: &str) -> Option<Volume> {
    objects
        .claims
        .iter()
        .find(|claim| claim.metadata.name.as_deref() == Some(name))
        .and_then(|claim| to_volume(claim))
}

/// Summarises a claim for display.
pub fn to_volume(claim: &PersistentVolumeClaim) -> Option<Volume> {
    Some(Volume {
        claim: claim.metadata.name.clone()?,
        phase: claim
            .status
            .as_ref()
            .and_then(|status| status.phase.clone())
            .unwrap_or_else(|| "Unknown".into()),
        size: size(claim),
        storage_class: claim.spec.as_ref().and_then(|spec| spec.storage_class_name.clone()),
        deleting: claim.metadata.deletion_timestamp.is_some(),
    })
}

/// Returns the claim's capacity, or else its requested size.
fn size(claim: &PersistentVolumeClaim) -> Option<String> {
    let capacity = claim.status.as_ref().and_then(|status| status.capacity.as_ref());
    let requests = || claim.spec.as_ref()?.resources.as_ref()?.requests.as_ref();
    capacity.or_else(requests)?.get("storage").map(|quantity| quantity.0.clone())
}
