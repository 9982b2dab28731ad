//! Builds a patch with only the changed pod fields, in the format of each deployment method.
//!
//! Lists are replaced entirely: tolerations, anti-affinity terms and, in a custom resource, environment variables.

use menagerie_model::{
    actions::{
        create::platform::cpu_limit,
        pod_template::{AntiAffinity, NodeRule, PodChange, PodKey, PodObject, PodTemplateSource, Toleration},
    },
    kubernetes::pod::ZONE,
};
use serde_json::{Map, Value, json};

use super::{
    opensaola,
    read::{self, CONTAINER, JSON_LOG_OPTION, REQUIRED_AFFINITY, heap_var_name},
};
use crate::flags::TOOL_OPTIONS_VAR;

const PROBES: [&str; 3] = ["startupProbe", "readinessProbe", "livenessProbe"];
/// The JVM and its native libraries write to `/tmp`, so a read-only root needs a volume there.
const TMP_VOLUME: &str = "menagerie-tmp";

/// Builds a strategic merge patch for a StatefulSet, or a JSON merge patch for a custom resource.
pub(crate) fn build(object: &PodObject, body: &Value, changes: &[PodChange]) -> Value {
    let mut patch = Value::Null;
    if object.source == PodTemplateSource::StatefulSet {
        // The API server rejects `OnDelete` while `rollingUpdate` is set.
        set_path(&mut patch, &["spec", "updateStrategy"], json!({"type": "OnDelete", "rollingUpdate": null}));
    }
    for change in changes {
        for (path, value) in fields(object, body, change) {
            let path: Vec<&str> = path.iter().map(String::as_str).collect();
            set_path(&mut patch, &path, value);
        }
    }
    if object.source == PodTemplateSource::StatefulSet {
        if let Some(options) = tool_options(body, changes) {
            set_path(&mut patch, &["spec", "template", "spec", "container", "env", TOOL_OPTIONS_VAR], json!(options));
        }
        expand_container(&mut patch);
    }
    if object.source == PodTemplateSource::OpenSaola {
        changes.iter().for_each(|change| opensaola::add_to_patch(&mut patch, body, change));
    }
    patch
}

type Field = (Vec<String>, Value);

/// Returns the path and value of each field that a change writes.
fn fields(object: &PodObject, body: &Value, change: &PodChange) -> Vec<Field> {
    let source = object.source;
    let after = change.after.as_deref().unwrap_or_default();
    let to_path = |path: &[&str]| path.iter().map(|key| (*key).to_owned()).collect::<Vec<_>>();
    let under_root = |path: &[&str]| [to_path(&root(object)), to_path(path)].concat();
    match (source, change.key) {
        (PodTemplateSource::StatefulSet, PodKey::Cpu) => {
            vec![(under_root(&["spec", "container", "resources", "requests", "cpu"]), json!(after))]
        }
        (PodTemplateSource::StatefulSet, PodKey::Memory) => {
            let resource_path = |bound| under_root(&["spec", "container", "resources", bound, "memory"]);
            vec![(resource_path("requests"), json!(after)), (resource_path("limits"), json!(after))]
        }
        (PodTemplateSource::StatefulSet, PodKey::HeapMb) => {
            vec![(under_root(&["spec", "container", "env", heap_var_name(source)]), json!(after))]
        }
        (PodTemplateSource::StatefulSet, PodKey::LogLevel) => vec![(under_root(&["spec", "container", "env", "LOG_LEVEL"]), json!(after))],
        (PodTemplateSource::StatefulSet, PodKey::NodeAffinity) => {
            vec![(under_root(&["spec", "affinity", "nodeAffinity", REQUIRED_AFFINITY]), node_affinity(after))]
        }
        (PodTemplateSource::StatefulSet, PodKey::ZoneSpread) => {
            vec![(under_root(&["spec", "topologySpreadConstraints"]), json!([zone_spread(object, body, after)]))]
        }
        (PodTemplateSource::StatefulSet, PodKey::CpuLimit) => {
            vec![(under_root(&["spec", "container", "resources", "limits", "cpu"]), json!(change.after))]
        }
        (PodTemplateSource::StatefulSet, PodKey::ImagePullSecrets) => {
            vec![(under_root(&["spec", "imagePullSecrets"]), pull_secrets(change))]
        }
        (PodTemplateSource::StatefulSet, PodKey::PriorityClass) => vec![(under_root(&["spec", "priorityClassName"]), json!(change.after))],
        // The API server keeps a copy in the deprecated field, from which it would restore a removed name.
        (PodTemplateSource::StatefulSet, PodKey::ServiceAccount) => {
            vec![(under_root(&["spec", "serviceAccountName"]), json!(change.after)), (under_root(&["spec", "serviceAccount"]), Value::Null)]
        }
        (PodTemplateSource::StatefulSet, PodKey::ReadOnlyRoot) => {
            read_only_root(body, after == "on").into_iter().map(|(path, value)| (under_root(path), value)).collect()
        }
        (PodTemplateSource::StatefulSet, PodKey::ProbeType) => PROBES
            .into_iter()
            .filter_map(|probe| Some((under_root(&["spec", "container", probe]), probe_handler(body, probe, after)?)))
            .collect(),
        (PodTemplateSource::Pravega, PodKey::Cpu) => vec![(under_root(&["resources", "requests", "cpu"]), json!(after))],
        (PodTemplateSource::Pravega, PodKey::Memory) => {
            vec![
                (under_root(&["resources", "requests", "memory"]), json!(after)),
                (under_root(&["resources", "limits", "memory"]), json!(after)),
            ]
        }
        (PodTemplateSource::OpenSaola, PodKey::Cpu) => {
            let resource_path = |bound| to_path(&["spec", "necessary", "resource", "zookeeper", bound, "cpu"]);
            let limit = opensaola::declared(&body["spec"]).remove(&PodKey::CpuLimit);
            let limit = limit.filter(|limit| !PodKey::Cpu.may_exceed(Some(after), Some(limit))).unwrap_or_else(|| cpu_limit(after));
            vec![(resource_path("requests"), json!(after)), (resource_path("limits"), json!(limit))]
        }
        (PodTemplateSource::OpenSaola, PodKey::Memory) => {
            let resource_path = |bound| to_path(&["spec", "necessary", "resource", "zookeeper", bound, "memory"]);
            vec![(resource_path("requests"), json!(after)), (resource_path("limits"), json!(after))]
        }
        (PodTemplateSource::Stackable, PodKey::Cpu) => {
            let resource_path = |bound| under_root(&["config", "resources", "cpu", bound]);
            vec![(resource_path("min"), json!(after)), (resource_path("max"), json!(cpu_limit(after)))]
        }
        (PodTemplateSource::Stackable, PodKey::Memory) => vec![(under_root(&["config", "resources", "memory", "limit"]), json!(after))],
        // A merge patch replaces the entire list.
        (PodTemplateSource::Pravega | PodTemplateSource::OpenSaola, PodKey::HeapMb) => {
            vec![(under_root(&["env"]), env(object, body, after))]
        }
        (_, PodKey::NodeSelector) => map_entries(&under_root(&field_path(source, PodKey::NodeSelector)), change),
        (_, PodKey::Labels) => map_entries(&under_root(&field_path(source, PodKey::Labels)), change),
        (_, PodKey::Annotations) => map_entries(&under_root(&field_path(source, PodKey::Annotations)), change),
        (_, PodKey::Tolerations) => vec![(under_root(&field_path(source, PodKey::Tolerations)), tolerations(source, after))],
        (_, PodKey::AntiAffinity) => vec![(under_root(&field_path(source, PodKey::AntiAffinity)), anti_affinity(object, body, after))],
        // Field validation rejects these.
        (PodTemplateSource::Stackable, PodKey::HeapMb)
        | (
            _,
            PodKey::LogLevel
            | PodKey::ZoneSpread
            | PodKey::ImagePullSecrets
            | PodKey::PriorityClass
            | PodKey::ServiceAccount
            | PodKey::ReadOnlyRoot
            | PodKey::ProbeType,
        ) => Vec::new(),
        // `opensaola` writes these.
        (_, PodKey::NodeAffinity | PodKey::CpuLimit | PodKey::LogCollection | PodKey::LivenessProbe | PodKey::ReadinessProbe) => Vec::new(),
        // They share a variable, which `tool_options` builds.
        (_, PodKey::LogFormat | PodKey::JvmOptions) => Vec::new(),
    }
}

/// Returns the path of the pod settings within the object.
fn root(object: &PodObject) -> Vec<&str> {
    match object.source {
        PodTemplateSource::StatefulSet => vec!["spec", "template"],
        PodTemplateSource::Pravega => vec!["spec", "pod"],
        PodTemplateSource::OpenSaola => vec!["spec", "parameters", "pod"],
        PodTemplateSource::Stackable => vec!["spec", "servers", "roleGroups", &object.group],
    }
}

/// Returns a field's path relative to `root`.
fn field_path(source: PodTemplateSource, key: PodKey) -> Vec<&'static str> {
    let to_vec = |path: &[&'static str]| path.to_vec();
    match (source, key) {
        (PodTemplateSource::StatefulSet, PodKey::Labels) => to_vec(&["metadata", "labels"]),
        (PodTemplateSource::StatefulSet, PodKey::Annotations) => to_vec(&["metadata", "annotations"]),
        (PodTemplateSource::StatefulSet, PodKey::AntiAffinity) => to_vec(&["spec", "affinity", "podAntiAffinity"]),
        (PodTemplateSource::StatefulSet, key) => to_vec(&["spec", key.key()]),
        (PodTemplateSource::Stackable, PodKey::Labels) => to_vec(&["podOverrides", "metadata", "labels"]),
        (PodTemplateSource::Stackable, PodKey::Annotations) => to_vec(&["podOverrides", "metadata", "annotations"]),
        (PodTemplateSource::Stackable, PodKey::Tolerations) => to_vec(&["podOverrides", "spec", "tolerations"]),
        (PodTemplateSource::Stackable, PodKey::AntiAffinity) => to_vec(&["config", "affinity", "podAntiAffinity"]),
        (PodTemplateSource::Stackable, key) => to_vec(&["config", "affinity", key.key()]),
        (_, PodKey::AntiAffinity) => to_vec(&["affinity", "podAntiAffinity"]),
        (_, key) => to_vec(&[key.key()]),
    }
}

/// Returns removals, then additions. The order matters, because a changed key appears in both.
fn map_entries(path: &[String], change: &PodChange) -> Vec<Field> {
    let (removed, added) = change.line_diff();
    let key = |line: &str| line.split_once('=').map_or_else(|| line.to_owned(), |(key, _)| key.to_owned());
    let to_path = |line: &str| [path, &[key(line)]].concat();
    let removed = removed.into_iter().map(|line| (to_path(line), Value::Null));
    let added = added.into_iter().map(|line| (to_path(line), json!(line.split_once('=').map_or("", |(_, value)| value))));
    removed.chain(added).collect()
}

/// Turns the `container` placeholder and its variables into the named list entries that a strategic merge patch needs.
fn expand_container(patch: &mut Value) {
    let Some(spec) = patch.pointer_mut("/spec/template/spec").and_then(Value::as_object_mut) else { return };
    let Some(mut container) = spec.remove("container") else { return };
    if let Some(env) = container.get("env").and_then(Value::as_object) {
        container["env"] = env.iter().map(|(name, value)| json!({"name": name, "value": value})).collect();
    }
    container["name"] = json!(CONTAINER);
    spec.insert("containers".into(), json!([container]));
}

/// Applies a JSON merge patch, in which `null` removes a field.
pub(crate) fn merge(tree: &mut Value, patch: Value) {
    let Value::Object(fields) = patch else {
        *tree = patch;
        return;
    };
    if !tree.is_object() {
        *tree = json!({});
    }
    let Some(tree) = tree.as_object_mut() else { return };
    for (key, value) in fields {
        if value.is_null() {
            tree.remove(&key);
        } else {
            merge(tree.entry(key).or_insert(Value::Null), value);
        }
    }
}

/// Sets the value at `path`, creating missing parents.
pub(crate) fn set_path(tree: &mut Value, path: &[&str], value: Value) {
    match path {
        [] => *tree = value,
        [key, rest @ ..] => {
            if !tree.is_object() {
                *tree = json!({});
            }
            set_path(&mut tree[*key], rest, value);
        }
    }
}

/// The weights of preferred anti-affinity terms, in order.
const WEIGHTS: [u8; 2] = [100, 50];

/// Builds the tolerations. An empty list is `[]` for OpenSaola, which never removes fields, and `null` otherwise.
fn tolerations(source: PodTemplateSource, after: &str) -> Value {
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

fn anti_affinity(object: &PodObject, body: &Value, after: &str) -> Value {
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

/// Builds the entries of a strategic merge patch.
fn pull_secrets(change: &PodChange) -> Value {
    let (removed, added) = change.line_diff();
    let removals = removed.into_iter().map(|name| json!({"name": name, "$patch": "delete"}));
    removals.chain(added.into_iter().map(|name| json!({"name": name}))).collect()
}

/// Returns paths below the pod template with their values. A volume that the user has at `/tmp` stays.
fn read_only_root(body: &Value, is_on: bool) -> Vec<(&'static [&'static str], Value)> {
    let mounts = read::container(&body["spec"]["template"]["spec"])["volumeMounts"].as_array();
    let mounted = mounts.into_iter().flatten().find(|mount| mount["mountPath"] == "/tmp");
    let entries = match mounted {
        None if is_on => {
            Some((json!({"name": TMP_VOLUME, "emptyDir": {"sizeLimit": "256Mi"}}), json!({"name": TMP_VOLUME, "mountPath": "/tmp"})))
        }
        Some(mount) if !is_on && mount["name"] == TMP_VOLUME => {
            Some((json!({"name": TMP_VOLUME, "$patch": "delete"}), json!({"mountPath": "/tmp", "$patch": "delete"})))
        }
        _ => None,
    };
    let mut fields: Vec<(&[&str], Value)> = vec![(&["spec", "container", "securityContext", "readOnlyRootFilesystem"], json!(is_on))];
    if let Some((volume, mount)) = entries {
        fields.push((&["spec", "volumes"], json!([volume])));
        fields.push((&["spec", "container", "volumeMounts"], json!([mount])));
    }
    fields
}

/// Builds the patch that changes a probe's protocol and keeps its port. Returns `None` if the server has no such probe of a port.
fn probe_handler(body: &Value, probe: &str, probe_type: &str) -> Option<Value> {
    let probe = &read::container(&body["spec"]["template"]["spec"])[probe];
    let port = probe["tcpSocket"].get("port").or_else(|| probe["httpGet"].get("port"))?;
    let (new, old) = if probe_type == "http" { ("httpGet", "tcpSocket") } else { ("tcpSocket", "httpGet") };
    Some(json!({new: {"port": port}, old: null}))
}

/// Builds the value of `JAVA_TOOL_OPTIONS`, if a change affects it.
fn tool_options(body: &Value, changes: &[PodChange]) -> Option<String> {
    let changed = |key: PodKey| changes.iter().find(|change| change.key == key);
    changed(PodKey::LogFormat).or_else(|| changed(PodKey::JvmOptions))?;
    let (had_json_log, current) = read::tool_options(&body["spec"]["template"]["spec"]);
    let after = |key| changed(key).map(|change| change.after.as_deref().unwrap_or_default());
    let mut options = after(PodKey::JvmOptions).map_or(current, |lines| lines.lines().map(str::to_owned).collect());
    options.extend(after(PodKey::LogFormat).map_or(had_json_log, |format| format == "json").then(|| JSON_LOG_OPTION.to_owned()));
    Some(options.join(" "))
}

pub(crate) fn node_affinity(after: &str) -> Value {
    let expression = |rule: NodeRule| json!({"key": rule.key, "operator": rule.operator, "values": rule.values});
    let expressions: Vec<Value> = after.lines().filter_map(NodeRule::parse).map(expression).collect();
    if expressions.is_empty() { Value::Null } else { json!({"nodeSelectorTerms": [{"matchExpressions": expressions}]}) }
}

/// Builds the entry of a strategic merge patch, which leaves the constraints for other topologies alone.
fn zone_spread(object: &PodObject, body: &Value, after: &str) -> Value {
    let action = match after {
        "required" => "DoNotSchedule",
        "preferred" => "ScheduleAnyway",
        _ => return json!({"topologyKey": ZONE, "$patch": "delete"}),
    };
    json!({"topologyKey": ZONE, "maxSkew": 1, "whenUnsatisfiable": action, "labelSelector": {"matchLabels": selector(object, body)}})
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
fn env(object: &PodObject, body: &Value, heap_mb: &str) -> Value {
    let pod = root(object).iter().fold(body, |value, key| &value[*key]);
    let mut env = pod["env"].as_array().cloned().unwrap_or_default();
    let heap_var = json!({"name": heap_var_name(object.source), "value": heap_mb});
    match env.iter_mut().find(|variable| variable["name"] == heap_var_name(object.source)) {
        Some(variable) => *variable = heap_var,
        None => env.push(heap_var),
    }
    Value::Array(env)
}
