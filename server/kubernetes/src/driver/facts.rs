//! Accessors for untyped resources. A field that is missing or has the wrong type counts as
//! unknown.

use menagerie_model::ensemble::driver::{Layer, LayerCondition};
use serde_json::Value;

use super::{EnsembleObjects, OwnerObject, stateful_set};

/// Returns the value at `path`, unless it is null.
pub(super) fn value_at<'a>(value: &'a Value, path: &[&str]) -> Option<&'a Value> {
    path.iter().try_fold(value, |value, key| value.get(key)).filter(|value| !value.is_null())
}

pub(super) fn str_at<'a>(value: &'a Value, path: &[&str]) -> Option<&'a str> {
    value_at(value, path)?.as_str().filter(|text| !text.is_empty())
}

pub(super) fn is_true(value: &Value, path: &[&str]) -> bool {
    value_at(value, path).and_then(Value::as_bool).unwrap_or_default()
}

/// Reads a member count. Also parses a string, which some templates accept.
pub(super) fn count_at(value: &Value, path: &[&str]) -> Option<u16> {
    let count = value_at(value, path)?;
    count
        .as_u64()
        .and_then(|number| u16::try_from(number).ok())
        .or_else(|| count.as_str()?.trim().parse().ok())
}

pub(super) fn condition<'a>(layer: &'a Layer, kind: &str) -> Option<&'a LayerCondition> {
    layer.conditions.iter().find(|condition| condition.kind == kind)
}

pub(super) fn is_condition_true(layer: &Layer, kind: &str) -> bool {
    condition(layer, kind).is_some_and(|condition| condition.status == "True")
}

/// Joins a condition's reason and message.
pub(super) fn reason(condition: &LayerCondition) -> String {
    match (&condition.reason, &condition.message) {
        (Some(reason), Some(message)) => format!("{reason}: {message}"),
        (Some(part), None) | (None, Some(part)) => part.clone(),
        (None, None) => condition.kind.clone(),
    }
}

/// Formats the kind and name for display.
pub(super) fn title(owner: &OwnerObject) -> String {
    format!("{} {}", owner.kind, owner.metadata.name.as_deref().unwrap_or_default())
}

/// Returns the total replicas of the ensemble's StatefulSets, or `None` if it has none.
pub(super) fn desired_replicas(objects: &EnsembleObjects) -> Option<u16> {
    let specs = objects.sets.iter().filter_map(|set| set.stateful_set.spec.as_ref());
    specs.map(stateful_set::replicas).reduce(|a, b| a.saturating_add(b))
}

pub(super) fn has_pods(objects: &EnsembleObjects) -> bool {
    objects.sets.iter().any(|set| !set.pods.is_empty())
}

pub(super) fn first_finalizer(owner: &OwnerObject) -> Option<&String> {
    owner.metadata.finalizers.as_ref()?.first()
}
