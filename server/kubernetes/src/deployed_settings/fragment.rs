//! Renders changed settings as the lines to commit: the values of a known chart, or else variables
//! and lines of `zoo.cfg`.
//!
//! Menagerie never sees a release's values, so this is a fragment to merge into them.

use std::collections::BTreeMap;

use kube::core::ObjectMeta;
use menagerie_model::actions::{
    adoption::ImageFamily,
    pod_template::is_tuning,
    settings::{SettingChange, SettingKey, SettingsSource},
};
use serde_json::json;

use super::read::{FILE, Place, TemplateSettings, flag_name};
use crate::flags::{self, EXTRA_CONFIG_VAR};

/// Stands for the current value of a variable that may hold secrets.
const CURRENT_VALUE: &str = "<current value>";

struct Chart {
    /// Each variable with the path of the value that sets it.
    values: &'static [(&'static str, &'static str)],
    /// The list for other variables. `None` if the chart has none.
    variables: Option<&'static str>,
}

impl Chart {
    fn can_set(&self, place: &Place) -> bool {
        match place {
            Place::Variable(name) | Place::Word(name) => {
                self.variables.is_some() || self.values.iter().any(|(variable, _)| variable == name)
            }
            Place::File => true,
        }
    }
}

const BITNAMI: Chart = Chart {
    values: &[
        ("ZOO_TICK_TIME", "tickTime"),
        ("ZOO_INIT_LIMIT", "initLimit"),
        ("ZOO_SYNC_LIMIT", "syncLimit"),
        ("ZOO_PRE_ALLOC_SIZE", "preAllocSize"),
        ("ZOO_SNAPCOUNT", "snapCount"),
        ("ZOO_MAX_CLIENT_CNXNS", "maxClientCnxns"),
        ("ZOO_MAX_SESSION_TIMEOUT", "maxSessionTimeout"),
        ("ZOO_4LW_COMMANDS_WHITELIST", "fourlwCommandsWhitelist"),
        ("ZOO_AUTOPURGE_INTERVAL", "autopurge.purgeInterval"),
        ("ZOO_AUTOPURGE_RETAIN_COUNT", "autopurge.snapRetainCount"),
        ("JVMFLAGS", "jvmFlags"),
    ],
    variables: Some("extraEnvVars"),
};

const CONFLUENT: Chart = Chart {
    values: &[
        ("ZOOKEEPER_TICK_TIME", "tickTime"),
        ("ZOOKEEPER_INIT_LIMIT", "initLimit"),
        ("ZOOKEEPER_SYNC_LIMIT", "syncLimit"),
        ("ZOOKEEPER_MAX_CLIENT_CNXNS", "maxClientCnxns"),
        ("ZOOKEEPER_AUTOPURGE_SNAP_RETAIN_COUNT", "autoPurgeSnapRetainCount"),
        ("ZOOKEEPER_AUTOPURGE_PURGE_INTERVAL", "autoPurgePurgeInterval"),
        ("KAFKA_HEAP_OPTS", "heapOptions"),
    ],
    variables: None,
};

const UNKNOWN: Chart = Chart { values: &[], variables: Some("env") };

/// Returns the changed settings for which the chart has no value.
pub(super) fn find_unsupported(
    set: &ObjectMeta,
    template: &TemplateSettings,
    changes: &[SettingChange],
) -> Vec<String> {
    let chart = recognize(set, template.family);
    let deployed = template.summary().values;
    let pending =
        changes.iter().filter(|change| !change.is_applied(&deployed, SettingsSource::Deployer));
    pending
        .filter(|change| !chart.can_set(&template.place(change.key)))
        .map(|change| change.key.key().to_owned())
        .collect()
}

pub(super) fn render(
    set: &ObjectMeta,
    template: &TemplateSettings,
    changes: &[SettingChange],
) -> Vec<String> {
    let source = SettingsSource::Deployer;
    let deployed = template.summary().values;
    let mut variables = BTreeMap::new();
    let mut words: BTreeMap<String, BTreeMap<SettingKey, &str>> = BTreeMap::new();
    let mut file = Vec::new();
    for change in changes.iter().filter(|change| !change.is_applied(&deployed, source)) {
        let value = change.desired_value(source).unwrap_or_default();
        match template.place(change.key) {
            Place::Variable(name) => variables.extend([(name, value.to_owned())]),
            Place::Word(name) => words.entry(name).or_default().extend([(change.key, value)]),
            Place::File => file.push(source.line(change.key, value)),
        }
    }
    variables.extend(
        words
            .into_iter()
            .map(|(name, changed)| (name.clone(), join_words(template, &name, changed))),
    );
    let mut lines = to_yaml(recognize(set, template.family), variables);
    if !file.is_empty() {
        lines.push(format!("# {FILE}"));
        lines.extend(file);
    }
    lines
}

fn recognize(set: &ObjectMeta, family: ImageFamily) -> &'static Chart {
    let label = ["helm.sh/chart", "chart"]
        .iter()
        .find_map(|key| set.labels.as_ref()?.get(*key))
        .map_or("", String::as_str);
    match family {
        ImageFamily::Bitnami if label.starts_with("zookeeper-") => &BITNAMI,
        ImageFamily::Confluent if label.starts_with("cp-zookeeper-") => &CONFLUENT,
        _ => &UNKNOWN,
    }
}

/// Returns the whole new value of a variable. If it may hold secrets, the changes follow a
/// placeholder; the last word for a key wins.
fn join_words<'a>(
    template: &'a TemplateSettings,
    name: &str,
    mut settings: BTreeMap<SettingKey, &'a str>,
) -> String {
    let mut words = template.others.get(name).cloned().unwrap_or_default();
    if words.iter().all(|word| is_public(word)) {
        for (key, (_, value)) in template
            .found
            .iter()
            .filter(|(_, (place, _))| matches!(place, Place::Word(other) if other == name))
        {
            settings.entry(*key).or_insert(value);
        }
    } else {
        words = vec![CURRENT_VALUE.into()];
    }
    for (key, value) in settings {
        let word_name = match flag_name(key) {
            Some(flag) if name != EXTRA_CONFIG_VAR => flag,
            _ => key.key().into(),
        };
        words.push(format!("{word_name}={value}"));
    }
    words.join(" ")
}

fn is_public(word: &str) -> bool {
    let is_switch = word.ends_with("=true") || word.ends_with("=false");
    is_switch || is_tuning(word) || flags::parse_heap(word).is_some()
}

/// Quotes every value, because Helm renders a number of a million or more as `1e+06`.
fn to_yaml(chart: &Chart, mut variables: BTreeMap<String, String>) -> Vec<String> {
    let mut lines = Vec::new();
    for (name, path) in chart.values {
        let Some(value) = variables.remove(*name) else { continue };
        match path.split_once('.') {
            Some((parent, key)) => {
                let heading = format!("{parent}:");
                if !lines.contains(&heading) {
                    lines.push(heading);
                }
                lines.push(format!("  {key}: {}", json!(value)));
            }
            None => lines.push(format!("{path}: {}", json!(value))),
        }
    }
    if let Some(list) = chart.variables
        && !variables.is_empty()
    {
        lines.push(format!("{list}:"));
        lines.extend(variables.into_iter().flat_map(|(name, value)| {
            [format!("  - name: {name}"), format!("    value: {}", json!(value))]
        }));
    }
    lines
}
