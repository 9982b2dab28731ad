//! The parts of a patch for a pod template that the deployment methods share.
//!
//! Lists are replaced entirely: tolerations, anti-affinity terms and, in a custom resource,
//! environment variables.

use menagerie_model::actions::pod_template::{
    AntiAffinity, NodeRule, PodChange, PodTemplateSource, Toleration,
};
use serde_json::{Map, Value, json};

use crate::merge_patch::set_path;

/// Writes the removed and added `key=value` lines of a change to the map at `path`.
pub(crate) fn set_entries(patch: &mut Value, path: &[&str], change: &PodChange) {
    let (removed, added) = change.line_diff();
    // The order matters, because a changed key appears in both.
    for line in removed {
        let key = line.split_once('=').map_or(line, |(key, _)| key);
        set_path(patch, &[path, &[key]].concat(), Value::Null);
    }
    for line in added {
        let (key, value) = line.split_once('=').unwrap_or((line, ""));
        set_path(patch, &[path, &[key]].concat(), json!(value));
    }
}

/// The weights of preferred anti-affinity terms, in order.
const WEIGHTS: [u8; 2] = [100, 50];

/// Builds the tolerations. An empty list is `[]` for OpenSaola, which never removes fields, and
/// `null` otherwise.
pub(crate) fn tolerations(source: PodTemplateSource, after: &str) -> Value {
    let entry = |toleration: Toleration| {
        let mut entry = Map::new();
        entry.insert(
            "operator".into(),
            json!(if toleration.value.is_some() { "Equal" } else { "Exists" }),
        );
        entry.extend(toleration.key.map(|key| ("key".to_owned(), json!(key))));
        entry.extend(toleration.value.map(|value| ("value".to_owned(), json!(value))));
        entry.extend(
            toleration.effect.map(|effect| ("effect".to_owned(), json!(effect.into_str()))),
        );
        entry.extend(
            toleration.seconds.map(|seconds| ("tolerationSeconds".to_owned(), json!(seconds))),
        );
        Value::Object(entry)
    };
    let list: Vec<Value> = after.lines().filter_map(Toleration::parse).map(entry).collect();
    if list.is_empty() && !source.never_removes_keys() { Value::Null } else { Value::Array(list) }
}

pub(crate) fn anti_affinity(source: PodTemplateSource, selector: &Value, after: &str) -> Value {
    let (required, preferred) =
        AntiAffinity::from_key(after).map(AntiAffinity::topologies).unwrap_or_default();
    let term = |topology: &&str| {
        json!({
            "topologyKey": topology,
            "labelSelector": {"matchLabels": selector},
        })
    };
    let required: Vec<Value> = required.iter().map(term).collect();
    let weighted = |(topology, weight): (&&str, u8)| {
        json!({
            "weight": weight,
            "podAffinityTerm": term(topology),
        })
    };
    let preferred: Vec<Value> = preferred.iter().zip(WEIGHTS).map(weighted).collect();
    let list = |list: Vec<Value>| {
        if list.is_empty() && !source.never_removes_keys() {
            Value::Null
        } else {
            Value::Array(list)
        }
    };
    json!({
        "requiredDuringSchedulingIgnoredDuringExecution": list(required),
        "preferredDuringSchedulingIgnoredDuringExecution": list(preferred),
    })
}

pub(crate) fn node_affinity(after: &str) -> Value {
    let expression =
        |rule: NodeRule| json!({"key": rule.key, "operator": rule.operator, "values": rule.values});
    let expressions: Vec<Value> =
        after.lines().filter_map(NodeRule::parse).map(expression).collect();
    if expressions.is_empty() {
        Value::Null
    } else {
        json!({"nodeSelectorTerms": [{"matchExpressions": expressions}]})
    }
}
