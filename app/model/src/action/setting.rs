//! The editable ZooKeeper settings.
//!
//! Defines each setting and where each driver stores it, and turns form input into validated changes.

mod fault;
mod form;
mod home;
mod table;
mod value;
pub mod zoo_cfg;

use std::collections::BTreeMap;

pub use fault::SettingFault;
pub use form::{ConfigureForm, TypedSetting};
pub use home::{SettingsHome, SettingsObject};
use serde::{Deserialize, Serialize};
pub use table::{Setting, SettingKey, SettingUnit};

/// The current values. Unset settings are absent.
pub type Values = BTreeMap<SettingKey, String>;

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
    pub fn is_in(&self, values: &Values, home: SettingsHome) -> bool {
        let wanted = self.wanted(home).map(|value| self.key.tidy(value));
        values.get(&self.key).map(|value| self.key.tidy(value)) == wanted
    }

    /// Returns whether the value is the same as when the change was planned.
    pub fn is_untouched(&self, values: &Values) -> bool {
        values.get(&self.key) == self.before.as_ref()
    }

    /// Returns the value to write, or `None` to remove the line.
    ///
    /// Operators get the default explicitly, because they keep the old value if a field is removed.
    pub fn wanted(&self, home: SettingsHome) -> Option<&str> {
        let default = if home == SettingsHome::ConfigMap { None } else { home.default(self.key) };
        self.after.as_deref().or(default)
    }
}

/// A setting and its current value in an ensemble.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PresentSetting {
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

impl PresentSetting {
    /// Returns all settings that apply to `source`, in table order.
    pub fn all(home: SettingsHome, values: &Values) -> Vec<PresentSetting> {
        let present = |key: SettingKey| PresentSetting {
            key,
            value: values.get(&key).cloned(),
            default: home.default(key).map(str::to_owned),
            bounds: home.bounds(key),
            effect: if home.field(key).is_some() { SettingEffect::Restart } else { SettingEffect::Ignored },
        };
        SettingKey::ALL.into_iter().filter(|key| home.has(*key)).map(present).collect()
    }
}

#[cfg(test)]
mod tests;
