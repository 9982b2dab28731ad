//! The evidence that a workload is an ensemble, and the ownership chain from the user's resource
//! down to the StatefulSets.

use k8s_openapi::{
    api::apps::v1::StatefulSet,
    apimachinery::pkg::apis::meta::v1::{ObjectMeta, OwnerReference},
};
use menagerie_model::{
    Timestamp,
    ensemble::{
        driver::{Layer, LayerCondition},
        status::Evidence,
    },
};

use super::{EnsembleObjects, StatefulSetObjects, candidate_evidence, recognise, stateful_set};
use crate::owners::controller;

/// Collects the evidence. An operator's ZooKeeper resource is enough; without one, the StatefulSet
/// is scored.
pub(super) fn collect(objects: &EnsembleObjects) -> Vec<Evidence> {
    if !objects.owners.is_empty() {
        return objects.owners.iter().map(owner_evidence).collect();
    }
    let Some(set) = objects.sets.first() else { return Vec::new() };
    if let Some((evidence, _)) = recognise(&set.stateful_set) {
        return evidence;
    }
    match candidate_evidence(&set.stateful_set) {
        Some((evidence, _)) => with_probe(evidence),
        None => Vec::new(),
    }
}

fn owner_evidence(owner: &super::OwnerObject) -> Evidence {
    let name = owner.metadata.name.as_deref().unwrap_or_default();
    Evidence { strong: true, fact: format!("{} {name} ({})", owner.kind, owner.api_version) }
}

/// Prepends the successful probe to a candidate's evidence.
pub(super) fn with_probe(evidence: Vec<Evidence>) -> Vec<Evidence> {
    std::iter::once(Evidence { strong: true, fact: "answers srvr".into() })
        .chain(evidence)
        .collect()
}

/// Returns the ownership chain, topmost first. An owner of an unwatched kind appears by name only,
/// above the object that it owns.
pub(super) fn chain(objects: &EnsembleObjects) -> Vec<Layer> {
    let parent = objects.owners.first().and_then(|top| owner(&top.metadata));
    let mut layers = Vec::new();
    layers.extend(parent.map(unwatched_layer));
    layers.extend(objects.owners.iter().map(|owner| owner.driver().layer(owner)));
    for set in &objects.sets {
        layers.extend(unknown_owner(objects, set).map(unwatched_layer));
        layers.extend(stateful_set_layer(&set.stateful_set));
    }
    layers
}

fn unwatched_layer(owner: &OwnerReference) -> Layer {
    Layer::unwatched(&owner.kind, &owner.api_version, &owner.name)
}

/// Returns the owner that would recreate or revert an object: its controller, or else its first
/// owner. Strimzi's references have `controller: false`.
fn owner(meta: &ObjectMeta) -> Option<&OwnerReference> {
    controller(meta).or_else(|| meta.owner_references.iter().flatten().next())
}

/// Returns the StatefulSet's owner if no driver supports it.
pub(super) fn unknown_owner<'a>(
    objects: &EnsembleObjects,
    set: &'a StatefulSetObjects,
) -> Option<&'a OwnerReference> {
    let owner = owner(&set.stateful_set.metadata)?;
    let known = objects
        .owners
        .iter()
        .any(|known| known.metadata.uid.as_deref() == Some(owner.uid.as_str()));
    (!known).then_some(owner)
}

fn stateful_set_layer(set: &StatefulSet) -> Option<Layer> {
    let spec = set.spec.as_ref()?;
    let status = set.status.as_ref();
    let desired = stateful_set::replicas(spec);
    let ready = status.and_then(|status| status.ready_replicas).unwrap_or_default();
    Some(Layer {
        summary: Some(format!("{ready} of {desired} ready")),
        replicas: Some(desired),
        behind: stateful_set::is_generation_unobserved(set),
        ..layer("StatefulSet", "apps/v1", &set.metadata)
    })
}

/// Builds a layer from the metadata that all objects have.
pub(super) fn layer(kind: &str, api_version: &str, meta: &ObjectMeta) -> Layer {
    Layer {
        is_watched: true,
        deleting_since: meta
            .deletion_timestamp
            .as_ref()
            .map(|time| Timestamp::from_ms(time.0.as_millisecond())),
        ..Layer::unwatched(kind, api_version, meta.name.as_deref().unwrap_or_default())
    }
}

/// Parses the conditions of a status. HarmonyCloud's fork moves upstream's conditions to
/// `k8sConditions`, and lists pods under `conditions`.
pub(super) fn conditions(status: &serde_json::Value) -> Vec<LayerCondition> {
    let lists =
        ["k8sConditions", "conditions"].into_iter().filter_map(|key| status.get(key)?.as_array());
    lists
        .map(|list| list.iter().filter_map(parse_condition).collect::<Vec<_>>())
        .find(|parsed| !parsed.is_empty())
        .unwrap_or_default()
}

fn parse_condition(condition: &serde_json::Value) -> Option<LayerCondition> {
    let is_pod_entry = condition.get("instanceIP").is_some() || condition.get("name").is_some();
    if is_pod_entry {
        return None;
    }
    Some(LayerCondition {
        kind: non_empty(condition, "type")?,
        status: non_empty(condition, "status")?,
        reason: non_empty(condition, "reason"),
        message: non_empty(condition, "message"),
    })
}

fn non_empty(object: &serde_json::Value, key: &str) -> Option<String> {
    object.get(key)?.as_str().filter(|text| !text.is_empty()).map(str::to_owned)
}
