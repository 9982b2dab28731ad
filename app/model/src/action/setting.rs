//! The editable ZooKeeper settings.
//!
//! Defines each setting and where each driver stores it, and turns form input into validated changes.

mod error;
mod form;
mod source;
mod table;
mod value;
pub mod zoo_cfg;

use std::collections::BTreeMap;

pub use error::SettingError;
pub use form::{ConfigureForm, SettingInput};
use serde::{Deserialize, Serialize};
pub use source::{SettingsObject, SettingsSource};
pub use table::{PROMETHEUS_PROVIDER, Setting, SettingKey, SettingUnit};

/// The current values. Unset settings are absent.
pub type SettingValues = BTreeMap<SettingKey, String>;

/// A change to one setting.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SettingChange {
    pub key: SettingKey,
    /// The current value. `None` if unset.
    pub before: Option<String>,
    /// The new value. `None` restores the default.
    pub after: Option<String>,
}

impl SettingChange {
    /// Returns whether `values` already reflect this change.
    pub fn is_applied(&self, values: &SettingValues, source: SettingsSource) -> bool {
        let desired = self.desired_value(source).map(|value| self.key.normalize(value));
        values.get(&self.key).map(|value| self.key.normalize(value)) == desired
    }

    /// Returns whether the value is the same as when the change was planned.
    pub fn is_untouched(&self, values: &SettingValues) -> bool {
        values.get(&self.key) == self.before.as_ref()
    }

    /// Returns the value to write, or `None` to remove the line.
    ///
    /// Operators get the default explicitly, because they keep the old value if a field is removed.
    pub fn desired_value(&self, source: SettingsSource) -> Option<&str> {
        let default = if source == SettingsSource::ConfigMap { None } else { source.default(self.key) };
        self.after.as_deref().or(default)
    }
}

/// A setting and its current value in an ensemble.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CurrentSetting {
    pub key: SettingKey,
    /// `None` if unset.
    pub value: Option<String>,
    /// `None` if members can't start without a value.
    pub default: Option<String>,
    /// The minimum and maximum. `None` for text.
    pub bounds: Option<(u32, u32)>,
    pub effect: SettingEffect,
}

/// How a change to a setting takes effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum SettingEffect {
    /// Members read the setting at startup.
    Restart,
    /// The ensemble's owner doesn't pass the setting on.
    Ignored,
}

impl CurrentSetting {
    /// Returns all settings that apply to `source`, in table order.
    pub fn all(source: SettingsSource, values: &SettingValues) -> Vec<CurrentSetting> {
        let current = |key: SettingKey| CurrentSetting {
            key,
            value: values.get(&key).cloned(),
            default: source.default(key).map(str::to_owned),
            bounds: source.bounds(key),
            effect: if source.field(key).is_some() { SettingEffect::Restart } else { SettingEffect::Ignored },
        };
        SettingKey::ALL.into_iter().filter(|key| source.supports(*key)).map(current).collect()
    }
}

#[cfg(test)]
mod tests;
