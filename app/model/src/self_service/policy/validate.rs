//! Normalises and validates a policy. The server also checks its time zone.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use strum::{EnumIter, IntoEnumIterator, IntoStaticStr};

use super::{PodAllowLists, Policy, Rule, defaults};
use crate::{actions::create::Preset, kubernetes::pod::PodKey};

/// The maximum number of entries in each list of a policy.
pub const MAX_ENTRIES: u16 = 50;
const EXCERPT_CHARS: usize = 80;

/// A field of a policy, other than its scope.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, IntoStaticStr, EnumIter,
)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum PolicyField {
    Team,
    Contact,
    Presets,
    Versions,
    MaxEnsembles,
    MaxMembers,
    MaxCpu,
    MaxMemory,
    MaxStorage,
    Tolerations,
    NodeSelectors,
    Labels,
    Annotations,
    ServiceAccounts,
    PriorityClasses,
    PodDefaults,
    Rules,
    TimeZone,
    Windows,
    Freezes,
    Backups,
    ZnodeReasons,
}

impl PolicyField {
    /// Returns the pod template field that this field restricts.
    pub const fn pod_key(self) -> Option<PodKey> {
        match self {
            Self::Tolerations => Some(PodKey::Tolerations),
            Self::NodeSelectors => Some(PodKey::NodeSelector),
            Self::Labels => Some(PodKey::Labels),
            Self::Annotations => Some(PodKey::Annotations),
            Self::ServiceAccounts => Some(PodKey::ServiceAccount),
            Self::PriorityClasses => Some(PodKey::PriorityClass),
            _ => None,
        }
    }
}

/// The reason that a value of a policy is invalid. The messages are in the catalogue.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[serde(rename_all = "snake_case")]
#[error("{self:?}")]
pub enum PolicyError {
    NotAVersion {
        value: String,
    },
    NotAPattern {
        value: String,
    },
    /// Not `field=value` for a field that can have a default, or that field's second value.
    NotADefault {
        value: String,
    },
    NotAWindow {
        value: String,
    },
    NotAFreeze {
        value: String,
    },
    /// A window or a freeze doesn't end after it starts.
    EmptyPeriod {
        value: String,
    },
    UnknownTimeZone {
        value: String,
    },
    ControlCharacter,
    /// A list has more than [`MAX_ENTRIES`].
    TooManyEntries,
}

impl Policy {
    /// Returns the form in which the policy is stored, so that saving the same rules again changes
    /// nothing.
    #[must_use]
    pub fn normalized(self) -> Self {
        let time_zone = self.time_zone.trim();
        Self {
            team: self.team.trim().to_owned(),
            contact: self.contact.trim().to_owned(),
            presets: Preset::iter().filter(|preset| self.presets.contains(preset)).collect(),
            versions: normalize_list(self.versions),
            pods: PodAllowLists {
                tolerations: self.pods.tolerations.map(normalize_list),
                node_selectors: self.pods.node_selectors.map(normalize_list),
                labels: self.pods.labels.map(normalize_list),
                annotations: self.pods.annotations.map(normalize_list),
                service_accounts: self.pods.service_accounts.map(normalize_list),
                priority_classes: self.pods.priority_classes.map(normalize_list),
            },
            pod_defaults: defaults::normalize(self.pod_defaults),
            rules: self.rules.into_iter().filter(|(_, rule)| *rule != Rule::Free).collect(),
            time_zone: if time_zone.is_empty() { "UTC" } else { time_zone }.to_owned(),
            ..self
        }
    }
}

/// Trims the entries and drops repeated ones. A blank entry stays and is invalid, because an empty
/// list may allow everything.
fn normalize_list(entries: Vec<String>) -> Vec<String> {
    let mut seen = BTreeSet::new();
    entries
        .into_iter()
        .map(|entry| entry.trim().to_owned())
        .filter(|entry| seen.insert(entry.clone()))
        .collect()
}

/// Shortens invalid input for an error message.
pub fn excerpt(text: &str) -> String {
    text.trim().chars().take(EXCERPT_CHARS).collect()
}
