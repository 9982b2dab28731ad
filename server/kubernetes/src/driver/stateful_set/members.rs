//! Builds members by ordinal: one per desired replica, and one per surplus pod. Pods are matched by owner UID, which excludes those of an
//! earlier StatefulSet with the same name.

use std::{collections::BTreeSet, sync::Arc};

use k8s_openapi::api::{
    apps::v1::StatefulSetSpec,
    core::v1::{PersistentVolumeClaim, Service},
};
use menagerie_core::observed::{Names, ObservedMember};
use menagerie_model::{
    Timestamp,
    ensemble::{
        driver::{DriverKind, Layout},
        member::{SpareVolume, Volume},
        storage::Place,
    },
};

use super::{Container, GatheredSet, layout, replicas, stopped, storage};
use crate::{driver::pod_facts, pod::Pod};

/// Member IDs go up to 255.
const MOST: u16 = 255;
/// The label with a StatefulSet pod's name, which lets a Service select that pod alone.
pub const POD_NAME: &str = "statefulset.kubernetes.io/pod-name";

/// Returns the members of a StatefulSet managed by `driver`.
pub(super) fn members(
    gathered: &GatheredSet,
    spec: &StatefulSetSpec,
    container: Option<&Container>,
    runs: DriverKind,
) -> Vec<ObservedMember> {
    let Some(name) = gathered.stateful_set.metadata.name.as_deref() else { return vec![] };
    let wanted = wanted(spec);
    let pods: Vec<(u16, &Arc<Pod>)> =
        own_pods(gathered).filter_map(|pod| Some((ordinal(pod.metadata.name.as_deref()?, name)?, pod))).collect();
    let ordinals: BTreeSet<u16> = wanted.clone().chain(resting(gathered, spec)).chain(pods.iter().map(|(ordinal, _)| *ordinal)).collect();
    let maker = storage::Maker { runs, is_ours: layout::layout(&gathered.stateful_set.metadata) == Layout::Menagerie };
    let member = |ordinal: u16| {
        let myid = layout::myid(container, ordinal)?;
        let pod = pods.iter().find(|(of, _)| *of == ordinal).map(|(_, pod)| pod);
        let claims: Vec<(&str, String)> = templates(spec).map(|template| (template, format!("{template}-{name}-{ordinal}"))).collect();
        let mut mounts = storage::mounts(gathered, spec, container, pod.map(|pod| &***pod), &claims, maker);
        // Pick the data volume. Others have different uses, such as holding the address of Stackable's listener.
        let data = mounts.storage(None).data;
        let has_data = |volume: &Volume| matches!(&data, Place::Claim { claim, .. } if *claim == volume.claim);
        let mut volumes: Vec<Volume> = claims.iter().filter_map(|(_, claim)| volume(gathered, claim)).collect();
        volumes.sort_by_key(|volume| !has_data(volume));
        let mut volumes = volumes.into_iter();
        let volume = volumes.next();
        mounts.beside = volumes.map(|volume| volume.claim).collect();
        Some(ObservedMember {
            myid,
            ordinal,
            pod: format!("{name}-{ordinal}"),
            wanted: wanted.contains(&ordinal),
            peer_type: layout::peer_type(container, myid),
            facts: pod.map(|pod| pod_facts::facts(pod, container.map(|c| c.name.as_str()), &gathered.events)),
            volume,
            mounts,
            names: names(gathered, spec, format!("{name}-{ordinal}")),
        })
    };
    ordinals.into_iter().filter_map(member).collect()
}

/// Returns the pod's name and the Services that reach only this pod, either by its label or because it is the only replica.
fn names(gathered: &GatheredSet, spec: &StatefulSetSpec, pod: String) -> Names {
    let name = |service: &Arc<Service>| service.metadata.name.clone();
    let is_own = |service: &&Arc<Service>| service.spec.as_ref().and_then(|spec| spec.selector.as_ref()?.get(POD_NAME)) == Some(&pod);
    let own = gathered.own_services.iter().filter(is_own).filter_map(name);
    let of_all = gathered.services.iter().filter(|_| replicas(spec) == 1).filter_map(name);
    Names { services: own.chain(of_all).collect(), host: pod }
}

/// Returns the volumes left over from an earlier, larger ensemble: those of neither a desired nor a stopped member.
pub(super) fn spare_volumes(gathered: &GatheredSet, spec: &StatefulSetSpec) -> Vec<SpareVolume> {
    let set = &gathered.stateful_set.metadata;
    let Some(name) = set.name.as_deref() else { return vec![] };
    let (wanted, resting) = (wanted(spec), resting(gathered, spec));
    let spare = |claim: &Arc<PersistentVolumeClaim>| {
        let of = |template: &str| ordinal(claim.metadata.name.as_deref()?, &format!("{template}-{name}"));
        let ordinal = templates(spec).find_map(of).filter(|ordinal| !wanted.contains(ordinal) && !resting.contains(ordinal))?;
        let (made, since) = (claim.metadata.creation_timestamp.as_ref(), set.creation_timestamp.as_ref());
        Some(SpareVolume {
            volume: told(claim)?,
            pod: format!("{name}-{ordinal}"),
            members: ordinal.checked_sub(wanted.start).map(|place| place.saturating_add(1)),
            made: made.map(|at| Timestamp::from_ms(at.0.as_millisecond())),
            of_earlier: made.zip(since).is_some_and(|(made, since)| made.0 < since.0),
        })
    };
    let mut found: Vec<SpareVolume> = gathered.claims.iter().filter_map(spare).collect();
    found.sort_by(|a, b| a.volume.claim.cmp(&b.volume.claim));
    found
}

/// Returns the ordinals that should have a pod. `spec.ordinals.start` moves the first one (Kubernetes 1.31).
fn wanted(spec: &StatefulSetSpec) -> std::ops::Range<u16> {
    let start = spec.ordinals.as_ref().and_then(|o| o.start).and_then(|start| u16::try_from(start).ok()).unwrap_or_default();
    start..start.saturating_add(replicas(spec))
}

/// Returns the ordinals of stopped members, which come back when the ensemble is started.
fn resting(gathered: &GatheredSet, spec: &StatefulSetSpec) -> std::ops::Range<u16> {
    let wanted = wanted(spec);
    let members = stopped::stopped(gathered, spec).map_or(0, |stopped| stopped.members.min(MOST));
    wanted.end..wanted.end.saturating_add(members)
}

/// Counts the consecutive stopped members, from the first, that have a volume.
pub(super) fn with_volumes(gathered: &GatheredSet, spec: &StatefulSetSpec) -> u16 {
    let name = gathered.stateful_set.metadata.name.as_deref().unwrap_or_default();
    let has = |ordinal: &u16| templates(spec).any(|template| volume(gathered, &format!("{template}-{name}-{ordinal}")).is_some());
    (wanted(spec).end..).take_while(has).take(usize::from(MOST)).count() as u16
}

fn templates(spec: &StatefulSetSpec) -> impl Iterator<Item = &str> {
    spec.volume_claim_templates.iter().flatten().filter_map(|claim| claim.metadata.name.as_deref())
}

fn own_pods(gathered: &GatheredSet) -> impl Iterator<Item = &Arc<Pod>> {
    let uid = gathered.stateful_set.metadata.uid.as_deref();
    gathered.pods.iter().filter(move |pod| pod.metadata.owner_references.iter().flatten().any(|owner| Some(owner.uid.as_str()) == uid))
}

/// Parses the ordinal in `<prefix>-<ordinal>`.
fn ordinal(name: &str, stem: &str) -> Option<u16> {
    name.strip_prefix(stem)?.strip_prefix('-')?.parse().ok()
}

fn volume(gathered: &GatheredSet, name: &str) -> Option<Volume> {
    gathered.claims.iter().find(|claim| claim.metadata.name.as_deref() == Some(name)).and_then(|claim| told(claim))
}

/// Summarises a claim for display.
pub fn told(claim: &PersistentVolumeClaim) -> Option<Volume> {
    Some(Volume {
        claim: claim.metadata.name.clone()?,
        phase: claim.status.as_ref().and_then(|status| status.phase.clone()).unwrap_or_else(|| "Unknown".into()),
        size: size(claim),
        storage_class: claim.spec.as_ref().and_then(|spec| spec.storage_class_name.clone()),
        deleting: claim.metadata.deletion_timestamp.is_some(),
    })
}

/// Returns the claim's capacity, or else its requested size.
fn size(claim: &PersistentVolumeClaim) -> Option<String> {
    let has = claim.status.as_ref().and_then(|status| status.capacity.as_ref());
    let asks = || claim.spec.as_ref()?.resources.as_ref()?.requests.as_ref();
    has.or_else(asks)?.get("storage").map(|quantity| quantity.0.clone())
}
