//! ZooKeeper's settings as their form shows them.

pub mod form;

use menagerie_model::{
    IntoEnumIterator,
    actions::settings::{SettingEffect, SettingKey, SettingValues, SettingsSource},
};
use serde::{Deserialize, Serialize};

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

impl CurrentSetting {
    /// Returns all settings that apply to `source`, in table order.
    pub fn all(source: SettingsSource, values: &SettingValues) -> Vec<CurrentSetting> {
        let current = |key: SettingKey| CurrentSetting {
            key,
            value: values.get(&key).cloned(),
            default: source.default(key).map(str::to_owned),
            bounds: source.bounds(key),
            effect: if source.field(key).is_some() {
                SettingEffect::Restart
            } else {
                SettingEffect::Ignored
            },
        };
        SettingKey::iter().filter(|key| source.supports(*key)).map(current).collect()
    }
}
