//! An ensemble's ZooKeeper settings.

use menagerie_model::actions::settings::{SettingEffect, SettingUnit};
use menagerie_view::actions::{pages::ConfigurePage, settings::CurrentSetting};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::Time;

/// An ensemble's current settings.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "object": "ConfigMap zk-orders-start",
        "items": [{
            "key": "syncLimit",
            "value": "10",
            "default": null,
            "unit": "ticks",
            "least": 1,
            "most": 1000,
            "changeable": true
        }],
        "readAt": "2026-11-25T14:02:17Z"
    })
)]
pub struct Settings {
    /// The object that holds the settings. If Menagerie cannot change them for this kind of
    /// ensemble, this is `null` and `items` is empty.
    #[schema(example = "ConfigMap zk-orders-start")]
    pub object: Option<String>,
    pub items: Vec<Setting>,
    #[schema(value_type = String, format = DateTime)]
    pub read_at: Time,
}

/// A ZooKeeper setting.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "key": "syncLimit",
        "value": "10",
        "default": null,
        "unit": "ticks",
        "least": 1,
        "most": 1000,
        "changeable": true
    })
)]
pub struct Setting {
    /// The key in `zoo.cfg`.
    #[schema(example = "syncLimit")]
    pub key: String,
    /// The value; `null` if unset.
    pub value: Option<String>,
    /// The value that applies if unset; `null` if members cannot start without the setting.
    pub default: Option<String>,
    /// The value's unit.
    #[schema(value_type = String, example = "ticks")]
    pub unit: SettingUnit,
    /// The minimum value; `null` for text.
    pub least: Option<u32>,
    /// The maximum value; `null` for text.
    pub most: Option<u32>,
    /// Whether the setting can be changed; members read it at startup. False if the ensemble's
    /// owner does not pass it on to them.
    pub changeable: bool,
}

impl From<ConfigurePage> for Settings {
    fn from(page: ConfigurePage) -> Self {
        let items = page.settings.into_iter().map(Setting::from).collect();
        Self { object: page.object, items, read_at: page.read_at.into() }
    }
}

impl From<CurrentSetting> for Setting {
    fn from(setting: CurrentSetting) -> Self {
        Self {
            key: setting.key.key().into(),
            value: setting.value,
            default: setting.default,
            unit: setting.key.setting().unit,
            least: setting.bounds.map(|(min, _)| min),
            most: setting.bounds.map(|(_, max)| max),
            changeable: setting.effect == SettingEffect::Restart,
        }
    }
}
