//! The pod template of a StatefulSet that Menagerie created. Its patch is a strategic merge patch.

use menagerie_model::{
    actions::pod_template::{PodChange, PodKey, PodObject},
    kubernetes::pod::ZONE,
};
use serde_json::{Value, json};

use super::patch::on_delete_strategy;
use crate::{
    driver::pod_template::{
        PodFormat,
        patch::{anti_affinity, node_affinity, set_entries, tolerations},
        read::{self, CONTAINER, JSON_LOG_OPTION, REQUIRED_AFFINITY},
    },
    flags::{HEAP_MB_VAR, TOOL_OPTIONS_VAR},
    merge_patch::{nest, set_path},
};

const PROBES: [&str; 3] = ["startupProbe", "readinessProbe", "livenessProbe"];
/// The JVM and its native libraries write to `/tmp`, so a read-only root needs a volume there.
const TMP_VOLUME: &str = "menagerie-tmp";

pub(in crate::driver) struct OwnTemplate;

impl PodFormat for OwnTemplate {
    fn template(&self, _: &PodObject, spec: &Value) -> Value {
        spec["template"].clone()
    }

    fn patch(&self, object: &PodObject, body: &Value, changes: &[PodChange]) -> Value {
        let mut template = Value::Null;
        for change in changes {
            add_change(&mut template, object, body, change);
        }
        if let Some(options) = tool_options(body, changes) {
            set_path(
                &mut template,
                &["spec", "container", "env", TOOL_OPTIONS_VAR],
                json!(options),
            );
        }
        let mut patch = nest(&["spec", "template"], template);
        set_path(&mut patch, &["spec", "updateStrategy"], on_delete_strategy());
        expand_container(&mut patch);
        patch
    }
}

/// Adds a change to the patch of the template, in which `spec.container` stands for the server's
/// container.
fn add_change(template: &mut Value, object: &PodObject, body: &Value, change: &PodChange) {
    let after = change.after.as_deref().unwrap_or_default();
    let selector = &body["spec"]["selector"]["matchLabels"];
    match change.key {
        PodKey::Cpu => {
            set_path(template, &["spec", "container", "resources", "requests", "cpu"], json!(after))
        }
        PodKey::CpuLimit => set_path(
            template,
            &["spec", "container", "resources", "limits", "cpu"],
            json!(change.after),
        ),
        PodKey::Memory => {
            set_path(
                template,
                &["spec", "container", "resources", "requests", "memory"],
                json!(after),
            );
            set_path(
                template,
                &["spec", "container", "resources", "limits", "memory"],
                json!(after),
            );
        }
        PodKey::HeapMb => {
            set_path(template, &["spec", "container", "env", HEAP_MB_VAR], json!(after))
        }
        PodKey::LogLevel => {
            set_path(template, &["spec", "container", "env", "LOG_LEVEL"], json!(after))
        }
        PodKey::Labels => set_entries(template, &["metadata", "labels"], change),
        PodKey::Annotations => set_entries(template, &["metadata", "annotations"], change),
        PodKey::NodeSelector => set_entries(template, &["spec", "nodeSelector"], change),
        PodKey::Tolerations => {
            set_path(template, &["spec", "tolerations"], tolerations(object.source, after))
        }
        PodKey::AntiAffinity => set_path(
            template,
            &["spec", "affinity", "podAntiAffinity"],
            anti_affinity(object.source, selector, after),
        ),
        PodKey::NodeAffinity => set_path(
            template,
            &["spec", "affinity", "nodeAffinity", REQUIRED_AFFINITY],
            node_affinity(after),
        ),
        PodKey::ZoneSpread => set_path(
            template,
            &["spec", "topologySpreadConstraints"],
            json!([zone_spread(selector, after)]),
        ),
        PodKey::ImagePullSecrets => {
            set_path(template, &["spec", "imagePullSecrets"], pull_secrets(change))
        }
        PodKey::PriorityClass => {
            set_path(template, &["spec", "priorityClassName"], json!(change.after))
        }
        PodKey::ServiceAccount => {
            set_path(template, &["spec", "serviceAccountName"], json!(change.after));
            // The API server keeps a copy in the deprecated field, from which it would restore a
            // removed name.
            set_path(template, &["spec", "serviceAccount"], Value::Null);
        }
        PodKey::ReadOnlyRoot => {
            for (path, value) in read_only_root(body, after == "on") {
                set_path(template, path, value);
            }
        }
        PodKey::ProbeType => {
            for probe in PROBES {
                if let Some(handler) = probe_handler(body, probe, after) {
                    set_path(template, &["spec", "container", probe], handler);
                }
            }
        }
        // The first two share a variable, which `tool_options` builds. Field validation rejects the
        // others.
        PodKey::LogFormat
        | PodKey::JvmOptions
        | PodKey::LogCollection
        | PodKey::LivenessProbe
        | PodKey::ReadinessProbe => {}
    }
}

/// Turns the `container` placeholder and its variables into the named list entries that a strategic
/// merge patch needs.
fn expand_container(patch: &mut Value) {
    let Some(spec) = patch.pointer_mut("/spec/template/spec").and_then(Value::as_object_mut) else {
        return;
    };
    let Some(mut container) = spec.remove("container") else { return };
    if let Some(env) = container.get("env").and_then(Value::as_object) {
        container["env"] =
            env.iter().map(|(name, value)| json!({"name": name, "value": value})).collect();
    }
    container["name"] = json!(CONTAINER);
    spec.insert("containers".into(), json!([container]));
}

/// Builds the entries of a strategic merge patch.
fn pull_secrets(change: &PodChange) -> Value {
    let (removed, added) = change.line_diff();
    let removals = removed.into_iter().map(|name| json!({"name": name, "$patch": "delete"}));
    removals.chain(added.into_iter().map(|name| json!({"name": name}))).collect()
}

/// Returns paths below the pod template with their values. A volume that the user has at `/tmp`
/// stays.
fn read_only_root(body: &Value, is_on: bool) -> Vec<(&'static [&'static str], Value)> {
    let mounts = read::container(&body["spec"]["template"]["spec"])["volumeMounts"].as_array();
    let mounted = mounts.into_iter().flatten().find(|mount| mount["mountPath"] == "/tmp");
    let entries = match mounted {
        None if is_on => Some((
            json!({"name": TMP_VOLUME, "emptyDir": {"sizeLimit": "256Mi"}}),
            json!({"name": TMP_VOLUME, "mountPath": "/tmp"}),
        )),
        Some(mount) if !is_on && mount["name"] == TMP_VOLUME => Some((
            json!({"name": TMP_VOLUME, "$patch": "delete"}),
            json!({"mountPath": "/tmp", "$patch": "delete"}),
        )),
        _ => None,
    };
    let mut fields: Vec<(&[&str], Value)> =
        vec![(&["spec", "container", "securityContext", "readOnlyRootFilesystem"], json!(is_on))];
    if let Some((volume, mount)) = entries {
        fields.push((&["spec", "volumes"], json!([volume])));
        fields.push((&["spec", "container", "volumeMounts"], json!([mount])));
    }
    fields
}

/// Builds the patch that changes a probe's protocol and keeps its port. Returns `None` if the
/// server has no such probe of a port.
fn probe_handler(body: &Value, probe: &str, probe_type: &str) -> Option<Value> {
    let probe = &read::container(&body["spec"]["template"]["spec"])[probe];
    let port = probe["tcpSocket"].get("port").or_else(|| probe["httpGet"].get("port"))?;
    let (new, old) =
        if probe_type == "http" { ("httpGet", "tcpSocket") } else { ("tcpSocket", "httpGet") };
    Some(json!({new: {"port": port}, old: null}))
}

/// Builds the value of `JAVA_TOOL_OPTIONS`, if a change affects it.
fn tool_options(body: &Value, changes: &[PodChange]) -> Option<String> {
    let changed = |key: PodKey| changes.iter().find(|change| change.key == key);
    changed(PodKey::LogFormat).or_else(|| changed(PodKey::JvmOptions))?;
    let (had_json_log, current) = read::tool_options(&body["spec"]["template"]["spec"]);
    let after = |key| changed(key).map(|change| change.after.as_deref().unwrap_or_default());
    let mut options = after(PodKey::JvmOptions)
        .map_or(current, |lines| lines.lines().map(str::to_owned).collect());
    options.extend(
        after(PodKey::LogFormat)
            .map_or(had_json_log, |format| format == "json")
            .then(|| JSON_LOG_OPTION.to_owned()),
    );
    Some(options.join(" "))
}

/// Builds the entry of a strategic merge patch, which leaves the constraints for other topologies
/// alone.
fn zone_spread(selector: &Value, after: &str) -> Value {
    let action = match after {
        "required" => "DoNotSchedule",
        "preferred" => "ScheduleAnyway",
        _ => return json!({"topologyKey": ZONE, "$patch": "delete"}),
    };
    json!({
        "topologyKey": ZONE,
        "maxSkew": 1,
        "whenUnsatisfiable": action,
        "labelSelector": {"matchLabels": selector},
    })
}
