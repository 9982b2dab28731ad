//! Converts between a declared pod template and the text of its fields in the REST API.

use std::collections::{BTreeMap, BTreeSet};

use menagerie_model::actions::pod_template::{
    DEFAULT_SERVICE_ACCOUNT, NodeRule, PROBE_TIMINGS, PodKey, Toleration, pairs,
};
use menagerie_wire::{PodField, declared::Pods};

/// Returns a field as the REST API takes it, with lines sorted.
pub fn pod_text(pods: &Pods, key: PodKey) -> Option<String> {
    let join = |lines: BTreeSet<String>| Vec::from_iter(lines).join("\n");
    let pairs = |map: &BTreeMap<String, String>| {
        join(map.iter().map(|(key, value)| format!("{key}={}", value.trim())).collect())
    };
    let toleration = |line: &String| {
        Toleration::parse(line).map_or_else(|| line.clone(), |toleration| toleration.to_string())
    };
    let node_rule =
        |line: &String| NodeRule::parse(line).map_or_else(|| line.clone(), |rule| rule.to_string());
    match key {
        PodKey::Cpu => pods.cpu.clone(),
        PodKey::Memory => pods.memory.clone(),
        PodKey::HeapMb => pods.heap_mb.map(|mb| mb.to_string()),
        PodKey::NodeSelector => pods.node_selector.as_ref().map(pairs),
        PodKey::Tolerations => {
            pods.tolerations.as_ref().map(|lines| join(lines.iter().map(toleration).collect()))
        }
        PodKey::AntiAffinity => pods.anti_affinity.clone(),
        PodKey::Labels => pods.labels.as_ref().map(pairs),
        PodKey::Annotations => pods.annotations.as_ref().map(pairs),
        PodKey::LogLevel => pods.log_level.clone(),
        PodKey::LogFormat => pods.log_format.clone(),
        PodKey::JvmOptions => pods.jvm_options.as_ref().map(|options| {
            join(
                options
                    .iter()
                    .flat_map(|line| line.split_whitespace())
                    .map(str::to_owned)
                    .collect(),
            )
        }),
        PodKey::NodeAffinity => {
            pods.node_affinity.as_ref().map(|lines| join(lines.iter().map(node_rule).collect()))
        }
        PodKey::ZoneSpread => pods.zone_spread.clone(),
        PodKey::CpuLimit => pods.cpu_limit.clone(),
        PodKey::LogCollection => pods.log_collection.clone(),
        PodKey::LivenessProbe => pods.liveness_probe.as_ref().map(probe_text),
        PodKey::ReadinessProbe => pods.readiness_probe.as_ref().map(probe_text),
        PodKey::ImagePullSecrets => pods
            .image_pull_secrets
            .as_ref()
            .map(|names| join(names.iter().map(|name| name.trim().to_owned()).collect())),
        PodKey::PriorityClass => pods.priority_class.clone(),
        PodKey::ServiceAccount => pods
            .service_account
            .clone()
            .map(|name| if name == DEFAULT_SERVICE_ACCOUNT { String::new() } else { name }),
        PodKey::ReadOnlyRoot => pods.read_only_root.clone(),
        PodKey::ProbeType => pods.probe_type.clone(),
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
    let lines = |key| text(key).map(|text| text.lines().map(str::to_owned).collect());
    let map = |key| {
        text(key).map(|text| {
            pairs(&text)
                .into_iter()
                .map(|(key, value)| (key.to_owned(), value.to_owned()))
                .collect()
        })
    };
    let numbers = |key| {
        text(key).map(|text| {
            pairs(&text)
                .into_iter()
                .filter_map(|(name, value)| Some((name.to_owned(), value.parse().ok()?)))
                .collect()
        })
    };
    Pods {
        cpu: text(PodKey::Cpu),
        memory: text(PodKey::Memory),
        heap_mb: text(PodKey::HeapMb).and_then(|mb| mb.parse().ok()),
        node_selector: map(PodKey::NodeSelector),
        tolerations: lines(PodKey::Tolerations),
        anti_affinity: text(PodKey::AntiAffinity),
        labels: map(PodKey::Labels),
        annotations: map(PodKey::Annotations),
        log_level: text(PodKey::LogLevel),
        log_format: text(PodKey::LogFormat),
        jvm_options: lines(PodKey::JvmOptions),
        node_affinity: lines(PodKey::NodeAffinity),
        zone_spread: text(PodKey::ZoneSpread),
        cpu_limit: text(PodKey::CpuLimit),
        log_collection: text(PodKey::LogCollection),
        liveness_probe: numbers(PodKey::LivenessProbe),
        readiness_probe: numbers(PodKey::ReadinessProbe),
        image_pull_secrets: lines(PodKey::ImagePullSecrets),
        priority_class: text(PodKey::PriorityClass),
        service_account: text(PodKey::ServiceAccount),
        read_only_root: text(PodKey::ReadOnlyRoot),
        probe_type: text(PodKey::ProbeType),
    }
}
