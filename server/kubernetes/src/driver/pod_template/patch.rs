//! The parts of a patch for a pod template that the deployment methods share.
//!
//! Lists are replaced entirely: tolerations, anti-affinity terms and, in a custom resource,
//! environment variables.

use menagerie_model::actions::pod_template::{
    AntiAffinity, NodeRule, PodChange, PodTemplateSource, Toleration,
};
use serde_json::{Value, json};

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

pub(crate) fn tolerations(source: PodTemplateSource, after: &str) -> Value {
    list_or_removal(source, after.lines().filter_map(Toleration::parse).map(toleration).collect())
}

fn toleration(toleration: Toleration) -> Value {
    let operator = if toleration.value.is_some() { "Equal" } else { "Exists" };
    let mut entry = json!({"operator": operator});
    if let Some(key) = toleration.key {
        entry["key"] = json!(key);
    }
    if let Some(value) = toleration.value {
        entry["value"] = json!(value);
    }
    if let Some(effect) = toleration.effect {
        entry["effect"] = json!(effect.into_str());
    }
    if let Some(seconds) = toleration.seconds {
        entry["tolerationSeconds"] = json!(seconds);
    }
    entry
}

/// An empty list is `[]` for OpenSaola, which never removes fields, and `null` otherwise.
fn list_or_removal(source: PodTemplateSource, list: Vec<Value>) -> Value {
    if list.is_empty() && !source.never_removes_keys() { Value::Null } else { Value::Array(list) }
}

pub(crate) fn anti_affinity(source: PodTemplateSource, selector: &Value, after: &str) -> Value {
    let (required, preferred) = after.parse().map(AntiAffinity::topologies).unwrap_or_default();
    let required = required.iter().map(|topology| term(topology, selector)).collect();
    let weighted = preferred.iter().map(|topology| term(topology, selector)).zip(WEIGHTS);
    let preferred =
        weighted.map(|(term, weight)| json!({"weight": weight, "podAffinityTerm": term})).collect();
    json!({
        "requiredDuringSchedulingIgnoredDuringExecution": list_or_removal(source, required),
        "preferredDuringSchedulingIgnoredDuringExecution": list_or_removal(source, preferred),
    })
}

fn term(topology: &str, selector: &Value) -> Value {
    json!({"topologyKey": topology, "labelSelector": {"matchLabels": selector}})
}

pub(crate) fn node_affinity(after: &str) -> Value {
    let expressions: Vec<Value> = after
        .lines()
        .filter_map(NodeRule::parse)
        .map(|rule| json!({"key": rule.key, "operator": rule.operator, "values": rule.values}))
        .collect();
    if expressions.is_empty() {
        Value::Null
    } else {
        json!({"nodeSelectorTerms": [{"matchExpressions": expressions}]})
    }
}
