//! Builds the lists that a patch replaces entirely: tolerations, anti-affinity terms and environment variables.

use menagerie_model::action::pod_template::{AntiAffinity, PodObject, PodTemplateSource, Toleration};
use serde_json::{Map, Value, json};

use super::{patch::root, read::heap_var_name};

/// The weights of preferred terms, in order.
const WEIGHTS: [u8; 2] = [100, 50];

/// Builds the tolerations. An empty list is `[]` for OpenSaola, which never removes fields, and `null` otherwise.
pub(super) fn tolerations(source: PodTemplateSource, after: &str) -> Value {
    let entry = |toleration: Toleration| {
        let mut entry = Map::new();
        entry.insert("operator".into(), json!(if toleration.value.is_some() { "Equal" } else { "Exists" }));
        entry.extend(toleration.key.map(|key| ("key".to_owned(), json!(key))));
        entry.extend(toleration.value.map(|value| ("value".to_owned(), json!(value))));
        entry.extend(toleration.effect.map(|effect| ("effect".to_owned(), json!(effect.key()))));
        entry.extend(toleration.seconds.map(|seconds| ("tolerationSeconds".to_owned(), json!(seconds))));
        Value::Object(entry)
    };
    let list: Vec<Value> = after.lines().filter_map(Toleration::parse).map(entry).collect();
    if list.is_empty() && !source.never_removes_keys() { Value::Null } else { Value::Array(list) }
}

pub(super) fn anti_affinity(object: &PodObject, body: &Value, after: &str) -> Value {
    let (required, preferred) = AntiAffinity::from_key(after).map(AntiAffinity::topologies).unwrap_or_default();
    let selector = selector(object, body);
    let term = |topology: &&str| json!({"topologyKey": topology, "labelSelector": {"matchLabels": selector}});
    let required: Vec<Value> = required.iter().map(term).collect();
    let weighted = |(topology, weight): (&&str, u8)| json!({"weight": weight, "podAffinityTerm": term(topology)});
    let preferred: Vec<Value> = preferred.iter().zip(WEIGHTS).map(weighted).collect();
    let list = |list: Vec<Value>| if list.is_empty() && !object.source.never_removes_keys() { Value::Null } else { Value::Array(list) };
    json!({
        "requiredDuringSchedulingIgnoredDuringExecution": list(required),
        "preferredDuringSchedulingIgnoredDuringExecution": list(preferred),
    })
}

/// Returns the labels that select the ensemble's members.
fn selector(object: &PodObject, body: &Value) -> Value {
    let name = &object.name;
    match object.source {
        PodTemplateSource::StatefulSet => body["spec"]["selector"]["matchLabels"].clone(),
        PodTemplateSource::Pravega | PodTemplateSource::OpenSaola => json!({"app": name}),
        PodTemplateSource::Stackable => {
            json!({"app.kubernetes.io/name": "zookeeper", "app.kubernetes.io/instance": name, "app.kubernetes.io/component": "server"})
        }
    }
}

/// Returns the environment variables with only the heap size changed.
pub(super) fn env(object: &PodObject, body: &Value, heap_mb: &str) -> Value {
    let pod = root(object).iter().fold(body, |value, key| &value[*key]);
    let mut env = pod["env"].as_array().cloned().unwrap_or_default();
    let heap_var = json!({"name": heap_var_name(object.source), "value": heap_mb});
    match env.iter_mut().find(|variable| variable["name"] == heap_var_name(object.source)) {
        Some(variable) => *variable = heap_var,
        None => env.push(heap_var),
    }
    Value::Array(env)
}
