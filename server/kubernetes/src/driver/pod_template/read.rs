//! Reads pod values from a standard pod template, or from a pod.

use k8s_openapi::api::apps::v1::StatefulSet;
use menagerie_model::{
    actions::pod_template::{
        AntiAffinity, DEFAULT_SERVICE_ACCOUNT, NodeRule, PodKey, PodObject, PodTemplateSource,
        PodValues, Toleration, TolerationEffect, is_reserved, is_tuning,
    },
    kubernetes::pod::ZONE,
};
use serde_json::Value;

use crate::{
    custom::HEAP_VAR,
    driver::stateful_set::{is_generation_unobserved, is_on_delete},
    flags::{HEAP_MB_VAR, TOOL_OPTIONS_VAR},
};

/// The name of the ZooKeeper container in every deployment method.
pub(crate) const CONTAINER: &str = "zookeeper";
/// The value shown for an anti-affinity that matches none of the presets.
const OTHER: &str = "other";
const DEFAULT_LOG_LEVEL: &str = "INFO";
/// Goes into `JAVA_TOOL_OPTIONS` with the JVM options. The JVM reads that variable itself, so it
/// works with every start script.
pub(crate) const JSON_LOG_OPTION: &str = "-Dlogback.configurationFile=/config/logback-json.xml";
pub(crate) const REQUIRED_AFFINITY: &str = "requiredDuringSchedulingIgnoredDuringExecution";

/// Returns the name of the variable that sets the heap in MiB.
const fn heap_var_name(source: PodTemplateSource) -> &'static str {
    match source {
        PodTemplateSource::StatefulSet => HEAP_MB_VAR,
        PodTemplateSource::Pravega
        | PodTemplateSource::OpenSaola
        | PodTemplateSource::Stackable => HEAP_VAR,
    }
}

/// Extracts the values from a pod template or a pod.
pub(crate) fn values(object: &PodObject, template: &Value) -> PodValues {
    let spec = &template["spec"];
    let metadata = &template["metadata"];
    let container = container(spec);
    let requests = &container["resources"]["requests"];
    let limits = &container["resources"]["limits"];
    let source = object.source;
    let mut fields = vec![
        (PodKey::Cpu, text(&requests["cpu"]).or_else(|| text(&limits["cpu"]))),
        (PodKey::Memory, memory(text(&requests["memory"]), text(&limits["memory"]))),
        (PodKey::NodeSelector, map_to_lines(&spec["nodeSelector"], |_| true)),
        (PodKey::Tolerations, tolerations(&spec["tolerations"])),
        (PodKey::AntiAffinity, anti_affinity(object, &spec["affinity"])),
        (PodKey::Labels, map_to_lines(&metadata["labels"], |key| !is_reserved(key))),
        (PodKey::Annotations, map_to_lines(&metadata["annotations"], |key| !is_reserved(key))),
    ];
    if source != PodTemplateSource::Stackable {
        fields.push((PodKey::HeapMb, variable(container, heap_var_name(source))));
    }
    if source == PodTemplateSource::StatefulSet {
        let log_level =
            variable(container, "LOG_LEVEL").unwrap_or_else(|| DEFAULT_LOG_LEVEL.to_owned());
        fields.push((PodKey::LogLevel, Some(log_level)));
        fields.extend(own_fields(spec));
    }
    fields.into_iter().filter_map(|(key, value)| Some((key, value?))).collect()
}

/// Extracts the fields that only Menagerie's own ensembles have.
fn own_fields(spec: &Value) -> [(PodKey, Option<String>); 10] {
    let server = container(spec);
    let is_read_only = server["securityContext"]["readOnlyRootFilesystem"] == true;
    let (has_json_log, options) = tool_options(spec);
    let zones = spec["topologySpreadConstraints"]
        .as_array()
        .and_then(|all| all.iter().find(|spread| spread["topologyKey"] == ZONE));
    let zone_spread = match zones {
        None => "off",
        Some(spread) if spread["maxSkew"] != 1 => OTHER,
        Some(spread) if spread["whenUnsatisfiable"] == "DoNotSchedule" => "required",
        Some(_) => "preferred",
    };
    let log_format = if has_json_log { "json" } else { "text" };
    let read_only_root = if is_read_only { "on" } else { "off" };
    let shows_options = !options.is_empty() && !has_custom_options(spec);
    [
        (PodKey::LogFormat, Some(log_format.to_owned())),
        (PodKey::JvmOptions, shows_options.then(|| options.join("\n"))),
        (PodKey::NodeAffinity, node_affinity(spec).filter(|lines| !lines.is_empty())),
        (PodKey::ZoneSpread, Some(zone_spread.to_owned())),
        (PodKey::CpuLimit, text(&server["resources"]["limits"]["cpu"])),
        (PodKey::ImagePullSecrets, names(&spec["imagePullSecrets"])),
        (PodKey::PriorityClass, text(&spec["priorityClassName"]).filter(|name| !name.is_empty())),
        (
            PodKey::ServiceAccount,
            text(&spec["serviceAccountName"])
                .filter(|name| !["", DEFAULT_SERVICE_ACCOUNT].contains(&name.as_str())),
        ),
        (PodKey::ReadOnlyRoot, Some(read_only_root.to_owned())),
        (PodKey::ProbeType, probe_type(spec).map(str::to_owned)),
    ]
}

/// Returns `None` unless the server has the probes of `Probes.java`. A mesh may redirect a pod's
/// HTTP probes to a port of its own.
pub(crate) fn probe_type(spec: &Value) -> Option<&'static str> {
    let probe = &container(spec)["readinessProbe"];
    if probe["tcpSocket"]["port"] == "serving" {
        Some("tcp")
    } else {
        probe["httpGet"].is_object().then_some("http")
    }
}

fn names(references: &Value) -> Option<String> {
    sorted_lines(references.as_array()?.iter().filter_map(|reference| text(&reference["name"])))
}

/// Returns `None` if there are no lines.
fn sorted_lines(lines: impl Iterator<Item = String>) -> Option<String> {
    let mut lines: Vec<String> = lines.collect();
    lines.sort();
    (!lines.is_empty()).then(|| lines.join("\n"))
}

/// Returns whether `JAVA_TOOL_OPTIONS` turns on the JSON log, and its other options.
pub(crate) fn tool_options(spec: &Value) -> (bool, Vec<String>) {
    let options = variable(container(spec), TOOL_OPTIONS_VAR).unwrap_or_default();
    let (log, others): (Vec<String>, Vec<String>) =
        options.split_whitespace().map(str::to_owned).partition(|option| option == JSON_LOG_OPTION);
    (!log.is_empty(), others)
}

/// Returns whether it has options that Menagerie wouldn't write. They may hold secrets.
pub(crate) fn has_custom_options(spec: &Value) -> bool {
    let (_, options) = tool_options(spec);
    !options.iter().all(|option| is_tuning(option))
}

/// Formats the required node affinity as sorted lines. Returns `None` if lines can't express it.
pub(crate) fn node_affinity(spec: &Value) -> Option<String> {
    let terms = spec["affinity"]["nodeAffinity"][REQUIRED_AFFINITY]["nodeSelectorTerms"]
        .as_array()
        .map(Vec::as_slice)
        .unwrap_or_default();
    let expressions = match terms {
        [] => return Some(String::new()),
        [only] if only["matchFields"].is_null() => only["matchExpressions"].as_array()?,
        _ => return None,
    };
    let mut lines: Vec<String> = expressions.iter().map(node_rule).collect::<Option<_>>()?;
    lines.sort();
    Some(lines.join("\n"))
}

fn node_rule(expression: &Value) -> Option<String> {
    let operator =
        NodeRule::OPERATORS.into_iter().find(|operator| expression["operator"] == *operator)?;
    let values = expression["values"].as_array().into_iter().flatten().filter_map(text).collect();
    Some(NodeRule { key: text(&expression["key"])?, operator, values }.to_string())
}

pub(crate) fn container(spec: &Value) -> &Value {
    let containers = spec["containers"].as_array();
    let named = containers
        .and_then(|containers| containers.iter().find(|container| container["name"] == CONTAINER));
    named.or_else(|| containers.and_then(|containers| containers.first())).unwrap_or(&Value::Null)
}

pub(crate) fn text(value: &Value) -> Option<String> {
    match value {
        Value::String(text) => Some(text.clone()),
        Value::Number(number) => Some(number.to_string()),
        _ => None,
    }
}

/// Formats the memory, as `request/limit` if the two differ.
fn memory(request: Option<String>, limit: Option<String>) -> Option<String> {
    match (request, limit) {
        (Some(request), Some(limit)) if !PodKey::Memory.is_equivalent(&request, &limit) => {
            Some(format!("{request}/{limit}"))
        }
        (request, limit) => limit.or(request),
    }
}

fn variable(container: &Value, name: &str) -> Option<String> {
    let entry = container["env"].as_array()?.iter().find(|variable| variable["name"] == name)?;
    text(&entry["value"])
}

/// Formats a map as sorted `key=value` lines. Multi-line values are omitted, so edits leave them
/// unchanged.
fn map_to_lines(map: &Value, include: fn(&str) -> bool) -> Option<String> {
    let pairs = map.as_object()?.iter().filter(|(key, _)| include(key));
    sorted_lines(pairs.filter_map(|(key, value)| {
        let value = text(value).filter(|value| !value.contains('\n'))?;
        Some(format!("{key}={value}"))
    }))
}

fn tolerations(list: &Value) -> Option<String> {
    sorted_lines(list.as_array()?.iter().map(|entry| toleration(entry).to_string()))
}

fn toleration(entry: &Value) -> Toleration {
    Toleration {
        key: text(&entry["key"]).filter(|key| !key.is_empty()),
        value: if entry["operator"] == "Exists" { None } else { text(&entry["value"]) },
        effect: entry["effect"].as_str().and_then(|key| key.parse::<TolerationEffect>().ok()),
        seconds: entry["tolerationSeconds"].as_i64(),
    }
}

/// Matches the anti-affinity to a preset, provided that all terms select the members themselves.
/// Returns `None` if it is unset and the operator's default applies.
fn anti_affinity(object: &PodObject, affinity: &Value) -> Option<String> {
    let terms = &affinity["podAntiAffinity"];
    let has_default = match object.source {
        PodTemplateSource::Stackable => true,
        source => source.rolls_automatically() && affinity.is_null(),
    };
    if terms.is_null() && has_default {
        return None;
    }
    let list = |field: &str| terms[field].as_array().map(Vec::as_slice).unwrap_or_default();
    let required: Vec<&Value> =
        list("requiredDuringSchedulingIgnoredDuringExecution").iter().collect();
    let mut preferred: Vec<&Value> =
        list("preferredDuringSchedulingIgnoredDuringExecution").iter().collect();
    preferred.sort_by_key(|term| std::cmp::Reverse(term["weight"].as_i64()));
    let preferred: Vec<&Value> =
        preferred.into_iter().map(|term| &term["podAffinityTerm"]).collect();
    let quoted_name = format!("\"{}\"", object.name);
    let selects_only_members = required
        .iter()
        .chain(&preferred)
        .all(|term| term["labelSelector"].to_string().contains(&quoted_name));
    let kind = if selects_only_members {
        AntiAffinity::from_topologies(&topologies(&required), &topologies(&preferred))
    } else {
        None
    };
    Some(kind.map_or(OTHER, <&str>::from).to_owned())
}

fn topologies<'a>(terms: &[&'a Value]) -> Vec<&'a str> {
    terms.iter().map(|term| term["topologyKey"].as_str().unwrap_or_default()).collect()
}

/// Returns whether the controller has observed the latest generation and the strategy is
/// `OnDelete`, so that it replaces no pods by itself.
pub(crate) fn is_effective(set: &StatefulSet) -> bool {
    !is_generation_unobserved(set) && is_on_delete(set)
}
