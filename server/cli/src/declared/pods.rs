//! Converts between a declared pod template and the text of its fields in the REST API.

use std::collections::{BTreeMap, BTreeSet};

use menagerie_model::actions::pod_template::{
    DEFAULT_SERVICE_ACCOUNT, NodeRule, PROBE_TIMINGS, PodKey, Toleration, pairs,
};
use menagerie_wire::{PodField, declared::Pods};

/// Returns a field as the REST API takes it, with lines sorted.
pub fn pod_text(pods: &Pods, key: PodKey) -> Option<String> {
    match key {
        PodKey::Cpu => pods.cpu.clone(),
        PodKey::Memory => pods.memory.clone(),
        PodKey::HeapMb => pods.heap_mb.map(|mb| mb.to_string()),
        PodKey::NodeSelector => pods.node_selector.as_ref().map(pairs_text),
        PodKey::Tolerations => pods
            .tolerations
            .as_ref()
            .map(|lines| join_lines(lines.iter().map(|line| normalize_toleration(line)).collect())),
        PodKey::AntiAffinity => pods.anti_affinity.clone(),
        PodKey::Labels => pods.labels.as_ref().map(pairs_text),
        PodKey::Annotations => pods.annotations.as_ref().map(pairs_text),
        PodKey::LogLevel => pods.log_level.clone(),
        PodKey::LogFormat => pods.log_format.clone(),
        PodKey::JvmOptions => pods.jvm_options.as_ref().map(|options| {
            join_lines(
                options
                    .iter()
                    .flat_map(|line| line.split_whitespace())
                    .map(str::to_owned)
                    .collect(),
            )
        }),
        PodKey::NodeAffinity => pods
            .node_affinity
            .as_ref()
            .map(|lines| join_lines(lines.iter().map(|line| normalize_node_rule(line)).collect())),
        PodKey::ZoneSpread => pods.zone_spread.clone(),
        PodKey::CpuLimit => pods.cpu_limit.clone(),
        PodKey::LogCollection => pods.log_collection.clone(),
        PodKey::LivenessProbe => pods.liveness_probe.as_ref().map(probe_text),
        PodKey::ReadinessProbe => pods.readiness_probe.as_ref().map(probe_text),
        PodKey::ImagePullSecrets => pods
            .image_pull_secrets
            .as_ref()
            .map(|names| join_lines(names.iter().map(|name| name.trim().to_owned()).collect())),
        PodKey::PriorityClass => pods.priority_class.clone(),
        PodKey::ServiceAccount => pods
            .service_account
            .clone()
            .map(|name| if name == DEFAULT_SERVICE_ACCOUNT { String::new() } else { name }),
        PodKey::ReadOnlyRoot => pods.read_only_root.clone(),
        PodKey::ProbeType => pods.probe_type.clone(),
    }
}

fn join_lines(lines: BTreeSet<String>) -> String {
    Vec::from_iter(lines).join("\n")
}

fn pairs_text(map: &BTreeMap<String, String>) -> String {
    join_lines(map.iter().map(|(key, value)| format!("{key}={}", value.trim())).collect())
}

fn normalize_toleration(line: &str) -> String {
    match Toleration::parse(line) {
        Some(toleration) => toleration.to_string(),
        None => line.to_owned(),
    }
}

fn normalize_node_rule(line: &str) -> String {
    match NodeRule::parse(line) {
        Some(rule) => rule.to_string(),
        None => line.to_owned(),
    }
}

/// Fills in the defaults as the server does, so that a second run finds no difference.
fn probe_text(declared: &BTreeMap<String, u32>) -> String {
    let mut timings =
        BTreeMap::from(PROBE_TIMINGS.map(|timing| (timing.name.to_owned(), timing.default)));
    timings.extend(declared.clone());
    Vec::from_iter(timings.iter().map(|(name, value)| format!("{name}={value}"))).join("\n")
}

pub fn to_pods(fields: &[PodField]) -> Pods {
    let text = |key: PodKey| {
        fields.iter().find(|field| field.key == key).and_then(|field| field.value.clone())
    };
    Pods {
        cpu: text(PodKey::Cpu),
        memory: text(PodKey::Memory),
        heap_mb: text(PodKey::HeapMb).and_then(|mb| mb.parse().ok()),
        node_selector: text(PodKey::NodeSelector).as_deref().map(parse_pairs),
        tolerations: text(PodKey::Tolerations).as_deref().map(parse_lines),
        anti_affinity: text(PodKey::AntiAffinity),
        labels: text(PodKey::Labels).as_deref().map(parse_pairs),
        annotations: text(PodKey::Annotations).as_deref().map(parse_pairs),
        log_level: text(PodKey::LogLevel),
        log_format: text(PodKey::LogFormat),
        jvm_options: text(PodKey::JvmOptions).as_deref().map(parse_lines),
        node_affinity: text(PodKey::NodeAffinity).as_deref().map(parse_lines),
        zone_spread: text(PodKey::ZoneSpread),
        cpu_limit: text(PodKey::CpuLimit),
        log_collection: text(PodKey::LogCollection),
        liveness_probe: text(PodKey::LivenessProbe).as_deref().map(parse_numbers),
        readiness_probe: text(PodKey::ReadinessProbe).as_deref().map(parse_numbers),
        image_pull_secrets: text(PodKey::ImagePullSecrets).as_deref().map(parse_lines),
        priority_class: text(PodKey::PriorityClass),
        service_account: text(PodKey::ServiceAccount),
        read_only_root: text(PodKey::ReadOnlyRoot),
        probe_type: text(PodKey::ProbeType),
    }
}

fn parse_lines(text: &str) -> Vec<String> {
    text.lines().map(str::to_owned).collect()
}

fn parse_pairs(text: &str) -> BTreeMap<String, String> {
    pairs(text).into_iter().map(|(key, value)| (key.to_owned(), value.to_owned())).collect()
}

fn parse_numbers(text: &str) -> BTreeMap<String, u32> {
    pairs(text)
        .into_iter()
        .filter_map(|(name, value)| Some((name.to_owned(), value.parse().ok()?)))
        .collect()
}
