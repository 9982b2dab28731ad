//! Derives the actions that take an ensemble to its declared state.

use std::collections::BTreeMap;

use menagerie_model::{
    IntoEnumIterator,
    actions::{
        ActionKind,
        pod_template::{LOG_LEVELS, PodFieldError, PodKey, PodTemplateSource},
        settings::{SettingError, SettingKey, SettingsSource},
    },
    ensemble::driver::{DriverKind, ScalingMethod},
    form_field::{Field, FieldError},
};
use menagerie_view::actions::pod_template::value::check_value;
use menagerie_wire::{
    NewEnsemble, OperationRow, Setting,
    declared::{Ensemble, Pods},
    language::messages,
};
use serde_json::{Value, json};

use super::{
    entry::{Difference, EntryError, Result},
    pods::pod_text,
};
use crate::run::split_name;

const DEFAULT_MEMBERS: u16 = 3;

/// An ensemble as it is now.
#[derive(Default)]
pub struct Current {
    pub members: u16,
    pub observers: u16,
    pub version: String,
    pub pods: Pods,
    pub settings: Vec<Setting>,
    /// The ID of its open operation.
    pub operation: Option<String>,
    /// Its last operation, if that ended early and members are still down or differ from each
    /// other.
    pub unfinished: Option<OperationRow>,
}

pub struct Step {
    pub action: ActionKind,
    /// The entry's field that asks for it.
    pub field: &'static str,
    /// The request's body, without the reason.
    pub body: Value,
    pub differences: Vec<Difference>,
}

/// Returns the steps in order. Scaling is last, so that new members start as declared and need no
/// restart.
pub fn steps(declared: &Ensemble, current: Option<&Current>) -> Result<Vec<Step>> {
    check_pairs(&declared.pods)?;
    let Some(current) = current else { return creation(declared) };
    let mut steps = Vec::new();
    if let Some(version) = &declared.version
        && *version != current.version
    {
        steps.push(Step {
            action: ActionKind::Upgrade,
            field: "version",
            body: json!({ "version": version }),
            differences: vec![Difference::field("version", &current.version, version)],
        });
    }
    steps.extend(change_pods(&declared.pods, &current.pods));
    steps.extend(configure(declared, &current.settings)?);
    if let Some(members) = declared.members
        && members != current.members
    {
        steps.push(Step {
            action: ActionKind::Scale,
            field: "members",
            body: json!({ "members": members }),
            differences: vec![Difference::field("members", current.members, members)],
        });
    }
    Ok(steps)
}

/// Returns the field that an action changes, if the entry declares it and no step changes it.
pub fn matching_field(
    declared: &Ensemble,
    steps: &[Step],
    action: ActionKind,
) -> Option<&'static str> {
    if steps.iter().any(|step| step.action == action) {
        return None;
    }
    match action {
        ActionKind::Create => Some("name"),
        ActionKind::Upgrade if declared.version.is_some() => Some("version"),
        ActionKind::PodTemplate if declared.pods != Pods::default() => Some("pods"),
        ActionKind::Configure if !declared.settings.is_empty() => Some("settings"),
        ActionKind::Scale if declared.members.is_some() => Some("members"),
        _ => None,
    }
}

/// Returns the creation, and then the steps for what it can't set. Those can't have a dry run yet,
/// so their values are checked here.
fn creation(declared: &Ensemble) -> Result<Vec<Step>> {
    let Ensemble { pods, on_create, .. } = declared;
    let [cluster, namespace, name] = split_name(&declared.name, "cluster/namespace/name")?;
    let version = declared.version.clone().ok_or_else(|| {
        EntryError::new("version", "the ensemble doesn't exist, and a new one needs a version")
    })?;
    // The dry run of the creation rejects an unknown driver.
    let driver = on_create
        .driver
        .as_deref()
        .and_then(|key| key.trim().parse::<DriverKind>().ok())
        .unwrap_or_default();
    check_new_pods(pods, driver)?;
    check_new_settings(declared, driver)?;
    let members = declared
        .members
        .or_else(|| on_create.preset?.sizes()[0].parse().ok())
        .unwrap_or(DEFAULT_MEMBERS);
    let mut differences =
        vec![Difference::field("members", "", members), Difference::field("version", "", &version)];
    // A quota may refuse pods without a limit. OpenSaola's always have one.
    let (initial_limit, later_limit) = if driver == DriverKind::OpenSaola {
        (None, pods.cpu_limit.clone())
    } else {
        (pods.cpu_limit.clone(), None)
    };
    let later = Pods {
        log_level: pods.log_level.clone(),
        cpu_limit: later_limit,
        // New ensembles have HTTP probes.
        probe_type: pods.probe_type.clone().filter(|probe_type| probe_type != "http"),
        log_collection: pods.log_collection.clone(),
        liveness_probe: pods.liveness_probe.clone(),
        readiness_probe: pods.readiness_probe.clone(),
        ..Pods::default()
    };
    let initial = PodKey::iter().filter(|key| pod_text(&later, *key).is_none());
    differences.extend(initial.filter_map(|key| {
        Some(Difference::field(format!("pods.{}", key.into_str()), "", pod_text(pods, key)?))
    }));
    let body = json!(NewEnsemble {
        cluster: cluster.into(),
        namespace: namespace.into(),
        name: name.into(),
        members,
        version,
        preset: on_create.preset,
        driver: on_create.driver.clone(),
        storage: on_create.storage.clone(),
        storage_class: on_create.storage_class.clone(),
        volumes: on_create.volumes.clone(),
        network_policy: on_create.network_policy,
        tls: on_create.tls.clone(),
        member_sasl: on_create.member_sasl,
        metrics: on_create.metrics,
        cpu: pods.cpu.clone(),
        memory: pods.memory.clone(),
        heap_mb: pods.heap_mb,
        node_selector: pod_text(pods, PodKey::NodeSelector),
        tolerations: pod_text(pods, PodKey::Tolerations),
        anti_affinity: pods.anti_affinity.clone(),
        labels: pod_text(pods, PodKey::Labels),
        annotations: pod_text(pods, PodKey::Annotations),
        log_format: pods.log_format.clone(),
        jvm_options: pod_text(pods, PodKey::JvmOptions),
        node_affinity: pod_text(pods, PodKey::NodeAffinity),
        zone_spread: pods.zone_spread.clone(),
        cpu_limit: initial_limit,
        image_pull_secrets: pod_text(pods, PodKey::ImagePullSecrets),
        priority_class: pods.priority_class.clone(),
        service_account: pods.service_account.clone(),
        read_only_root: pods.read_only_root.clone(),
        ..NewEnsemble::default()
    });
    let mut steps = vec![Step { action: ActionKind::Create, field: "", body, differences }];
    steps.extend(change_pods(&later, &Pods::default()));
    steps.extend(configure(declared, &[])?);
    Ok(steps)
}

fn check_new_pods(pods: &Pods, driver: DriverKind) -> Result<()> {
    let Some(source) = PodTemplateSource::for_driver(driver, ScalingMethod::Menagerie) else {
        return Ok(());
    };
    for key in PodKey::iter().filter(|key| pod_text(pods, *key).is_some()) {
        let error = match (source.path(key), key) {
            (Err(reason), _) => Some(FieldError::Pod(PodFieldError::Refused { reason })),
            (
                _,
                PodKey::CpuLimit
                | PodKey::LogCollection
                | PodKey::LivenessProbe
                | PodKey::ReadinessProbe
                | PodKey::ProbeType,
            ) => pod_text(pods, key)
                .filter(|text| !text.is_empty() || source.never_removes_keys())
                .and_then(|text| check_value(key, source, &text).err()),
            _ => None,
        };
        if let Some(error) = error {
            let message = (messages().problem.field_error)(Field::Pod(key), &error);
            return Err(EntryError::new(format!("pods.{}", key.into_str()), message));
        }
    }
    if pods.log_level.as_deref().is_some_and(|level| !LOG_LEVELS.contains(&level)) {
        return Err(EntryError::new(
            "pods.logLevel",
            format!("expected one of {}", LOG_LEVELS.join(", ")),
        ));
    }
    Ok(())
}

fn check_new_settings(declared: &Ensemble, driver: DriverKind) -> Result<()> {
    let source = SettingsSource::for_driver(driver, ScalingMethod::Menagerie);
    for (name, value) in &declared.settings {
        let key = setting_key(name)?;
        let error = match (source.filter(|source| source.field(key).is_some()), value) {
            (Some(source), Some(value))
                if source.default(key) == Some(value.as_str()) && key != SettingKey::Whitelist =>
            {
                None
            }
            (Some(source), Some(value)) => {
                key.check(value, source.bounds(key).unwrap_or_default()).err()
            }
            (Some(source), None) => source.default(key).is_none().then_some(SettingError::Required),
            (None, Some(_)) if source.is_some_and(|source| !source.supports(key)) => {
                Some(SettingError::Unsupported)
            }
            (None, Some(value)) => {
                let fixed = source.and_then(|source| source.default(key));
                (fixed != Some(value.as_str())).then_some(SettingError::Ignored)
            }
            (None, None) => None,
        };
        if let Some(error) = error {
            let message =
                (messages().problem.field_error)(Field::Setting(key), &FieldError::Setting(error));
            return Err(EntryError::new(format!("settings.{name}"), message));
        }
    }
    Ok(())
}

/// Rejects the pairs that would mean something else as `key=value` lines.
fn check_pairs(pods: &Pods) -> Result<()> {
    for (field, map) in [
        ("nodeSelector", &pods.node_selector),
        ("labels", &pods.labels),
        ("annotations", &pods.annotations),
    ] {
        if let Some((key, _)) = map
            .iter()
            .flatten()
            .find(|(key, value)| key.contains(['=', '\n']) || value.trim().contains('\n'))
        {
            return Err(EntryError::new(
                format!("pods.{field}.{key}"),
                "expected a key without `=` and a value on one line",
            ));
        }
    }
    Ok(())
}

fn change_pods(declared: &Pods, current: &Pods) -> Option<Step> {
    let mut fields = BTreeMap::new();
    let mut differences = Vec::new();
    for key in PodKey::iter() {
        let before = pod_text(current, key).unwrap_or_default();
        if let Some(after) = pod_text(declared, key)
            && !key.is_equivalent(&after, &before)
        {
            differences.push(Difference::field(format!("pods.{}", key.into_str()), before, &after));
            fields.insert(key.into_str(), after);
        }
    }
    (!fields.is_empty()).then(|| Step {
        action: ActionKind::PodTemplate,
        field: "pods",
        body: json!({ "fields": fields }),
        differences,
    })
}

/// Compares the values in effect, so that spelling out a default restarts nothing.
fn configure(declared: &Ensemble, current: &[Setting]) -> Result<Option<Step>> {
    let mut settings = BTreeMap::new();
    let mut differences = Vec::new();
    for (name, value) in &declared.settings {
        let key = setting_key(name)?;
        let setting = current.iter().find(|setting| setting.key == *name);
        let default = setting.and_then(|setting| setting.default.as_deref()).unwrap_or_default();
        let before =
            key.normalize(setting.and_then(|setting| setting.value.as_deref()).unwrap_or(default));
        let after =
            key.normalize(value.as_deref().filter(|value| !value.is_empty()).unwrap_or(default));
        if before != after {
            differences.push(Difference::field(format!("settings.{name}"), before, after));
            settings.insert(name, value);
        }
    }
    Ok((!settings.is_empty()).then(|| Step {
        action: ActionKind::Configure,
        field: "settings",
        body: json!({ "settings": settings }),
        differences,
    }))
}

fn setting_key(name: &str) -> Result<SettingKey> {
    SettingKey::from_key(name).ok_or_else(|| {
        let known: Vec<&str> = SettingKey::iter().map(SettingKey::key).collect();
        EntryError::new(
            format!("settings.{name}"),
            format!("unknown setting, expected one of {}", known.join(", ")),
        )
    })
}

impl Step {
    /// Returns the entry's field for the one that a problem names.
    pub fn field_for(&self, name: &str) -> String {
        match name {
            "members" | "version" => name.into(),
            "cluster" | "namespace" | "name" => "name".into(),
            "heap_mb" => "pods.heapMb".into(),
            "storage_class" => "onCreate.storageClass".into(),
            "preset" | "driver" | "storage" | "volumes" | "networkPolicy" => {
                format!("onCreate.{name}")
            }
            _ if name.parse::<PodKey>().is_ok() => format!("pods.{name}"),
            _ if SettingKey::from_key(name).is_some() => format!("settings.{name}"),
            _ => self.field.into(),
        }
    }
}
