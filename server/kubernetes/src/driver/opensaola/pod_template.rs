//! The pod fields of a `Middleware`: those of pravega's `spec.pod`, and the further parameters of
//! OpenSaola's package.
//!
//! Two of those belong to pre-actions, whose output OpenSaola merges over `spec.parameters`.

use menagerie_model::actions::{
    create::platform::cpu_limit,
    pod_template::{
        PROBE_TIMINGS, PodChange, PodKey, PodObject, PodValues, ReadOnlyReason, is_tuning, pairs,
    },
};
use serde_json::{Value, json};

use super::OpenSaola;
use crate::{
    driver::{
        pod_template::{
            PodFormat,
            patch::node_affinity,
            read::{self, REQUIRED_AFFINITY},
        },
        pravega::pod_template::{pod_patch, to_template},
    },
    merge_patch::{nest, set_path},
};

/// Read by `zkServer.sh`. `JAVA_TOOL_OPTIONS` would also reach the JVMs that the image's probes and
/// hooks start.
const OPTIONS_VAR: &str = "SERVER_JVMFLAGS";
const LOGGING_ACTION: &str = "pre-zookeeper-logging";
const AFFINITY_ACTION: &str = "pre-zookeeper-affinity";
/// The pre-action's parameters for standard output and for files.
const STDOUT_PARAMETER: &str = "stdoutLogging";
const FILES_PARAMETER: &str = "fileLogging";
/// The variables that it sets for the log agent.
const STDOUT_VAR: &str = "aliyun_logs_middlewarestdout";
const FILES_VAR: &str = "aliyun_logs_middlewarelogstash";
/// A rule that every node meets. It stands for no rule, because OpenSaola can't remove a field that
/// was set at the creation.
const ANY_NODE: &str = "!menagerie.dev/no-such-label";
const PROBES: [PodKey; 2] = [PodKey::LivenessProbe, PodKey::ReadinessProbe];

/// What the log agent collects.
#[derive(Clone, Copy)]
struct LogCollection {
    stdout: bool,
    files: bool,
}

impl LogCollection {
    fn from_key(key: &str) -> Option<Self> {
        match key {
            "both" => Some(Self { stdout: true, files: true }),
            "stdout" => Some(Self { stdout: true, files: false }),
            "files" => Some(Self { stdout: false, files: true }),
            "off" => Some(Self { stdout: false, files: false }),
            _ => None,
        }
    }

    const fn key(self) -> &'static str {
        match (self.stdout, self.files) {
            (true, true) => "both",
            (true, false) => "stdout",
            (false, true) => "files",
            (false, false) => "off",
        }
    }
}

impl PodFormat for OpenSaola {
    fn template(&self, _: &PodObject, spec: &Value) -> Value {
        to_template(&spec["parameters"]["pod"], &spec["necessary"]["resource"]["zookeeper"])
    }

    fn patch(&self, object: &PodObject, body: &Value, changes: &[PodChange]) -> Value {
        let mut patch = nest(
            &["spec", "parameters", "pod"],
            pod_patch(object, &body["spec"]["parameters"]["pod"], changes),
        );
        // These come first, so that a limit which the user has set replaces the derived one.
        for change in changes {
            add_resources(&mut patch, body, change);
        }
        for change in changes {
            add_to_patch(&mut patch, body, change);
        }
        patch
    }

    fn declared(&self, spec: &Value) -> PodValues {
        let parameters = &spec["parameters"];
        let logging = action_parameters(spec, LOGGING_ACTION);
        let collection = LogCollection {
            stdout: logging[STDOUT_PARAMETER] != false,
            files: logging[FILES_PARAMETER] != false,
        };
        let fields = [
            (
                PodKey::CpuLimit,
                read::text(&spec["necessary"]["resource"]["zookeeper"]["limits"]["cpu"]),
            ),
            (PodKey::JvmOptions, jvm_options(&parameters["pod"])),
            (PodKey::NodeAffinity, declared_affinity(spec)),
            (PodKey::LogCollection, Some(collection.key().to_owned())),
        ];
        to_values(fields, &parameters["probes"])
    }

    fn running(&self, spec: &Value) -> PodValues {
        let container = read::container(spec);
        let collection = LogCollection {
            stdout: !named(&container["env"], STDOUT_VAR).is_null(),
            files: !named(&container["env"], FILES_VAR).is_null(),
        };
        let fields = [
            (PodKey::CpuLimit, read::text(&container["resources"]["limits"]["cpu"])),
            (PodKey::JvmOptions, jvm_options(container)),
            (PodKey::NodeAffinity, read::node_affinity(spec)),
            (PodKey::LogCollection, Some(collection.key().to_owned())),
        ];
        to_values(fields, container)
    }

    fn read_only(&self, spec: &Value) -> Vec<(PodKey, ReadOnlyReason)> {
        let mut keys = Vec::new();
        if jvm_options(&spec["parameters"]["pod"]).is_none() {
            keys.push((PodKey::JvmOptions, ReadOnlyReason::CustomJvmOptions));
        }
        if declared_affinity(spec).is_none() {
            keys.push((PodKey::NodeAffinity, ReadOnlyReason::CustomAffinity));
        }
        keys
    }
}

/// Adds a change of the CPU or the memory. The CPU's limit is raised if it would be below the
/// request.
fn add_resources(patch: &mut Value, body: &Value, change: &PodChange) {
    let after = change.after.as_deref().unwrap_or_default();
    let (resource, limit) = match change.key {
        PodKey::Cpu => {
            let limit = OpenSaola.declared(&body["spec"]).remove(&PodKey::CpuLimit);
            (
                "cpu",
                limit
                    .filter(|limit| !PodKey::Cpu.may_exceed(Some(after), Some(limit)))
                    .unwrap_or_else(|| cpu_limit(after)),
            )
        }
        PodKey::Memory => ("memory", after.to_owned()),
        _ => return,
    };
    set_path(
        patch,
        &["spec", "necessary", "resource", "zookeeper", "requests", resource],
        json!(after),
    );
    set_path(
        patch,
        &["spec", "necessary", "resource", "zookeeper", "limits", resource],
        json!(limit),
    );
}

/// Adds a change of one of the package's own fields to a merge patch for `body`.
fn add_to_patch(patch: &mut Value, body: &Value, change: &PodChange) {
    let after = change.after.as_deref().unwrap_or_default();
    match change.key {
        PodKey::CpuLimit => set_path(
            patch,
            &["spec", "necessary", "resource", "zookeeper", "limits", "cpu"],
            json!(after),
        ),
        PodKey::JvmOptions => {
            set_in_list(
                patch,
                body,
                &["spec", "parameters", "pod", "env"],
                OPTIONS_VAR,
                &["value"],
                json!(after.replace('\n', " ")),
            );
        }
        PodKey::NodeAffinity => {
            let terms = node_affinity(if after.is_empty() { ANY_NODE } else { after });
            if has_required_affinity(&body["spec"]["parameters"]["pod"]) {
                set_path(
                    patch,
                    &["spec", "parameters", "pod", "affinity", "nodeAffinity", REQUIRED_AFFINITY],
                    Value::Null,
                );
            }
            set_in_list(
                patch,
                body,
                &["spec", "preActions"],
                AFFINITY_ACTION,
                &["parameters", "nodeAffinity", REQUIRED_AFFINITY],
                terms,
            );
        }
        PodKey::LogCollection => {
            let Some(LogCollection { stdout, files }) = LogCollection::from_key(after) else {
                return;
            };
            for (parameter, is_on) in [(STDOUT_PARAMETER, stdout), (FILES_PARAMETER, files)] {
                set_in_list(
                    patch,
                    body,
                    &["spec", "preActions"],
                    LOGGING_ACTION,
                    &["parameters", parameter],
                    json!(is_on),
                );
            }
        }
        PodKey::LivenessProbe | PodKey::ReadinessProbe => {
            for (name, value) in pairs(after) {
                set_path(
                    patch,
                    &["spec", "parameters", "probes", change.key.into_str(), name],
                    json!(value.parse::<u32>().ok()),
                );
            }
        }
        _ => {}
    }
}

/// Sets a field of the entry with this name. A merge patch replaces a list, so the other entries
/// are repeated.
fn set_in_list(
    patch: &mut Value,
    body: &Value,
    list: &[&str],
    name: &str,
    field: &[&str],
    value: Value,
) {
    let entries_in =
        |root: &Value| list.iter().fold(root, |value, key| &value[*key]).as_array().cloned();
    let mut entries = entries_in(patch).or_else(|| entries_in(body)).unwrap_or_default();
    if entries.iter().all(|entry| entry["name"] != name) {
        entries.push(json!({"name": name}));
    }
    for entry in entries.iter_mut().filter(|entry| entry["name"] == name) {
        set_path(entry, field, value.clone());
    }
    set_path(patch, list, Value::Array(entries));
}

fn to_values(fields: [(PodKey, Option<String>); 4], probes: &Value) -> PodValues {
    let set = fields.into_iter().filter_map(|(key, value)| {
        Some((key, value.filter(|value| !value.is_empty() && value != ANY_NODE)?))
    });
    set.chain(PROBES.map(|key| (key, timings(&probes[key.into_str()])))).collect()
}

fn timings(probe: &Value) -> String {
    let lines = PROBE_TIMINGS.map(|timing| {
        let fallback = if probe.is_null() { timing.default } else { timing.if_unset };
        format!(
            "{}={}",
            timing.name,
            probe[timing.name].as_u64().filter(|value| *value > 0).unwrap_or(fallback.into())
        )
    });
    lines.join("\n")
}

/// Returns one option per line, or `None` if Menagerie wouldn't have written them. Such options may
/// hold secrets.
fn jvm_options(container: &Value) -> Option<String> {
    let variable = named(&container["env"], OPTIONS_VAR);
    let options: Vec<&str> =
        variable["value"].as_str().unwrap_or_default().split_whitespace().collect();
    let is_own = variable["valueFrom"].is_null() && options.iter().all(|option| is_tuning(option));
    is_own.then(|| options.join("\n"))
}

/// Returns `None` if both places have rules, because OpenSaola then mixes them by position.
fn declared_affinity(spec: &Value) -> Option<String> {
    let pod = &spec["parameters"]["pod"];
    let from_action = json!({"affinity": action_parameters(spec, AFFINITY_ACTION)});
    match (has_required_affinity(&from_action), has_required_affinity(pod)) {
        (true, true) => None,
        (true, false) => read::node_affinity(&from_action),
        (false, _) => read::node_affinity(pod),
    }
}

fn has_required_affinity(pod: &Value) -> bool {
    !pod["affinity"]["nodeAffinity"][REQUIRED_AFFINITY].is_null()
}

fn action_parameters<'a>(spec: &'a Value, action: &str) -> &'a Value {
    &named(&spec["preActions"], action)["parameters"]
}

/// Returns the last entry with this name, which is the one that counts among variables.
fn named<'a>(list: &'a Value, name: &str) -> &'a Value {
    list.as_array()
        .and_then(|entries| entries.iter().rfind(|entry| entry["name"] == name))
        .unwrap_or(&Value::Null)
}
