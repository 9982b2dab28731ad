//! The entries of a pod template that a team may set.

use serde::{Deserialize, Serialize};

use crate::kubernetes::pod::{NodeRule, PodKey, Toleration, is_label_value, is_qualified_name};

/// The patterns that new entries of a pod template must match. `None` allows any entry, and an
/// empty list allows none.
///
/// A pattern is `key` for any value, `key=value` for one value, or `prefix*` for all keys that
/// start so.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PodAllowLists {
    pub tolerations: Option<Vec<String>>,
    pub node_selectors: Option<Vec<String>>,
    pub labels: Option<Vec<String>>,
    pub annotations: Option<Vec<String>>,
    /// These two hold plain names. `None` doesn't restrict what another policy lists, but allows
    /// nothing by itself.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub service_accounts: Option<Vec<String>>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub priority_classes: Option<Vec<String>>,
}

impl PodAllowLists {
    /// Returns the patterns for a field, or `None` if it isn't restricted.
    pub fn patterns(&self, key: PodKey) -> Option<&[String]> {
        match key {
            PodKey::Tolerations => self.tolerations.as_deref(),
            // Otherwise an affinity would select the nodes that a selector may not.
            PodKey::NodeSelector | PodKey::NodeAffinity => self.node_selectors.as_deref(),
            PodKey::Labels => self.labels.as_deref(),
            PodKey::Annotations => self.annotations.as_deref(),
            PodKey::ServiceAccount => self.service_accounts.as_deref(),
            PodKey::PriorityClass => self.priority_classes.as_deref(),
            PodKey::Cpu
            | PodKey::Memory
            | PodKey::HeapMb
            | PodKey::AntiAffinity
            | PodKey::LogLevel
            | PodKey::LogFormat
            | PodKey::JvmOptions
            | PodKey::ZoneSpread
            | PodKey::CpuLimit
            | PodKey::LogCollection
            | PodKey::LivenessProbe
            | PodKey::ReadinessProbe
            | PodKey::ImagePullSecrets
            | PodKey::ReadOnlyRoot
            | PodKey::ProbeType => None,
        }
    }

    /// Returns whether a line may be added to a field.
    pub fn allows(&self, field: PodKey, line: &str) -> bool {
        let Some(patterns) = self.patterns(field) else { return true };
        let is_listed = |key: &str, value: Option<&str>| {
            patterns.iter().any(|pattern| matches(pattern, key, value))
        };
        if field.grants_rights() {
            patterns.iter().any(|name| name == line)
        } else if field == PodKey::Tolerations {
            // A toleration without a key tolerates every taint. As the empty key, it only matches
            // `*`.
            Toleration::parse(line).is_some_and(|entry| {
                is_listed(entry.key.as_deref().unwrap_or_default(), entry.value.as_deref())
            })
        } else if field == PodKey::NodeAffinity {
            // Any other operator can select every value but one.
            NodeRule::parse(line).is_some_and(|rule| match rule.operator {
                "In" => rule.values.iter().all(|value| is_listed(&rule.key, Some(value))),
                _ => is_listed(&rule.key, None),
            })
        } else {
            line.split_once('=').is_some_and(|(key, value)| is_listed(key, Some(value)))
        }
    }
}

fn matches(pattern: &str, key: &str, value: Option<&str>) -> bool {
    match (pattern.split_once('='), pattern.strip_suffix('*')) {
        (Some((listed_key, listed_value)), _) => key == listed_key && value == Some(listed_value),
        (None, Some(prefix)) => key.starts_with(prefix),
        (None, None) => key == pattern,
    }
}

/// Returns whether some valid entry of the field could match the pattern.
pub fn is_pattern(field: PodKey, pattern: &str) -> bool {
    match (pattern.split_once('='), pattern.strip_suffix('*')) {
        (Some((key, value)), _) if field == PodKey::Annotations => {
            is_qualified_name(key) && !value.chars().any(char::is_control)
        }
        (Some((key, value)), _) => is_qualified_name(key) && is_label_value(value),
        (None, Some(prefix)) => is_qualified_name(&format!("{prefix}x")),
        (None, None) => is_qualified_name(pattern),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn node_affinity_is_limited_like_a_node_selector() {
        let lists = PodAllowLists {
            node_selectors: Some(vec!["pool=shared".into(), "disk".into()]),
            ..PodAllowLists::default()
        };
        for (line, is_allowed) in [
            ("pool in (shared)", true),
            ("disk notin (hdd)", true),
            ("pool in (shared,gpu)", false),
            ("pool notin (shared)", false),
            ("gpu", false),
        ] {
            assert_eq!(lists.allows(PodKey::NodeAffinity, line), is_allowed, "{line}");
        }
    }
}
