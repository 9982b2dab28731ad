//! The editable fields of an ensemble's pod template: resources, heap, placement, labels, annotations and log level.
//!
//! Defines where each driver stores them, and turns form input into validated changes.

mod asks;
mod fault;
mod form;
mod home;
mod pairs;
mod taints;
mod value;

use std::collections::{BTreeMap, BTreeSet};

pub use fault::PodFault;
pub use form::{PodForm, TypedPod};
pub use home::{PodHome, PodObject, Refusal};
pub use pairs::{is_reserved, pairs};
use serde::{Deserialize, Serialize};

pub use crate::kubernetes::pod::{AntiAffinity, LOG_LEVELS, PodKey, PodShape, Toleration, TolerationEffect};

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
    pub fn lines(&self) -> (Vec<&str>, Vec<&str>) {
        let before: Vec<&str> = self.before.iter().flat_map(|text| text.lines()).collect();
        let after: Vec<&str> = self.after.iter().flat_map(|text| text.lines()).collect();
        let gone = before.iter().copied().filter(|line| !after.contains(line)).collect();
        let come = after.iter().copied().filter(|line| !before.contains(line)).collect();
        (gone, come)
    }

    /// Returns whether `values` already reflect this change.
    ///
    /// Only the changed lines of a multi-line field count, because Kubernetes adds its own tolerations to each pod.
    pub fn is_in(&self, values: &PodValues) -> bool {
        let now = values.get(&self.key).map(String::as_str).unwrap_or_default();
        if !self.key.has_lines() {
            return self.key.same(now, self.after.as_deref().unwrap_or_default());
        }
        let (gone, come) = self.lines();
        let there: BTreeSet<&str> = now.lines().collect();
        come.iter().all(|line| there.contains(line)) && !gone.iter().any(|line| there.contains(line))
    }

    /// Returns whether the value is the same as when the change was planned.
    pub fn is_untouched(&self, values: &PodValues) -> bool {
        values.get(&self.key) == self.before.as_ref()
    }
}

/// A pod template field and its current value.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PresentPod {
    pub key: PodKey,
    /// `None` if unset.
    pub value: Option<String>,
    /// The reason that the field is read-only, if it is.
    pub refused: Option<Refusal>,
}

/// The volume properties, which can't be changed once the volumes exist.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PresentVolume {
    /// The size of each volume if all are equal, such as `10Gi`.
    pub size: Option<String>,
    pub storage_class: Option<String>,
}

impl PresentPod {
    /// Returns all fields in form order. `refused` lists the fields that are read-only for this particular ensemble.
    pub fn all(home: PodHome, values: &PodValues, refused: &[(PodKey, Refusal)]) -> Vec<PresentPod> {
        let present = |key: PodKey| PresentPod {
            key,
            value: values.get(&key).cloned(),
            refused: home.path(key).err().or_else(|| refused.iter().find(|(refused, _)| *refused == key).map(|(_, why)| *why)),
        };
        PodKey::ALL.into_iter().map(present).collect()
    }
}

#[cfg(test)]
mod tests;
