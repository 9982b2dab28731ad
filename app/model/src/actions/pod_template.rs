//! The editable fields of an ensemble's pod template: resources, the JVM, placement, probes,
//! labels, annotations and the log.
//!
//! Defines where each driver stores them, and turns form input into validated changes.
//!
//! # Invariants
//!
//! - Fields that the operator ignores are rejected, and so are labels that select the members.

mod error;
pub mod jvm_options;
pub mod pairs;
pub mod probe;
mod requirements;
mod source;
pub mod value;

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use crate::ensemble::driver::DriverKind;

pub use error::PodFieldError;

pub use jvm_options::is_tuning;
pub use pairs::{is_reserved, pairs};
pub use probe::PROBE_TIMINGS;
pub use source::{PodObject, PodTemplateSource, ReadOnlyReason};

pub use crate::kubernetes::pod::{
    AntiAffinity, LOG_LEVELS, NodeRule, PodKey, PodValueFormat, Toleration, TolerationEffect,
};

/// The account of pods that name none. It counts as unset.
pub const DEFAULT_SERVICE_ACCOUNT: &str = "default";

/// The current values, normalised. Unset fields are absent.
pub type PodValues = BTreeMap<PodKey, String>;

/// A change to one pod template field.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PodChange {
    pub key: PodKey,
    /// The current value. `None` if unset.
    pub before: Option<String>,
    /// The new value. `None` clears the field.
    pub after: Option<String>,
}

impl PodChange {
    /// Returns the removed lines and the added lines. A single-line value yields one of each.
    pub fn line_diff(&self) -> (Vec<&str>, Vec<&str>) {
        let before: Vec<&str> = self.before.iter().flat_map(|text| text.lines()).collect();
        let after: Vec<&str> = self.after.iter().flat_map(|text| text.lines()).collect();
        let removed = before.iter().copied().filter(|line| !after.contains(line)).collect();
        let added = after.iter().copied().filter(|line| !before.contains(line)).collect();
        (removed, added)
    }

    /// Returns whether `values` already reflect this change.
    ///
    /// Only the changed lines of a multi-line field count, because Kubernetes adds its own
    /// tolerations to each pod.
    pub fn is_applied(&self, values: &PodValues) -> bool {
        let current = values.get(&self.key).map(String::as_str).unwrap_or_default();
        if !self.key.is_multiline() {
            return self.key.is_equivalent(current, self.after.as_deref().unwrap_or_default());
        }
        let (removed, added) = self.line_diff();
        let current_lines: BTreeSet<&str> = current.lines().collect();
        added.iter().all(|line| current_lines.contains(line))
            && !removed.iter().any(|line| current_lines.contains(line))
    }

    /// Like [`Self::is_applied`], for a pod that was created from the changed template. A
    /// LimitRange, for example, fills in an unset limit.
    pub fn is_met_by_new_pod(&self, values: &PodValues) -> bool {
        self.is_applied(values) || self.after.is_none() && self.key.is_defaulted_by_admission()
    }

    /// Returns whether the value is the same as when the change was planned.
    pub fn is_untouched(&self, values: &PodValues) -> bool {
        values.get(&self.key) == self.before.as_ref()
    }
}

/// A fact about a change of the pod template.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum PodTemplateFact {
    /// The object that holds the pod template, or `None` if Menagerie can't change it for this kind
    /// of ensemble.
    #[serde(rename = "PodTemplateKept")]
    PodTemplateSource { driver: DriverKind, object: Option<String> },
    /// The number of pod template fields that would change.
    PodTemplateChanged { count: u16 },
    /// The data would take more than a third of the lowered heap, both in MiB.
    #[serde(rename = "HeapCrowded")]
    HeapPressure { data_mb: u32, heap_mb: u32 },
    /// A required spread over zones would have to move members, whose volumes may be bound to their
    /// zones.
    ZonesUneven,
}
