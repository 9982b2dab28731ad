//! The editable ZooKeeper settings.
//!
//! Defines each setting and where each driver stores it, and turns form input into validated
//! changes.

mod error;
mod source;
pub mod table;
mod value;
pub mod zoo_cfg;

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::ensemble::driver::DriverKind;

pub use error::SettingError;

pub use source::{SettingsObject, SettingsSource, start_config_map};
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
        let default =
            if source == SettingsSource::ConfigMap { None } else { source.default(self.key) };
        self.after.as_deref().or(default)
    }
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

/// A consequence of changing a setting.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum SettingRisk {
    /// The shortest session timeout would exceed the longest, so no member would start.
    SessionTimeoutsCross { min_ms: u32, max_ms: u32 },
    /// Clients that asked for a longer session timeout get this one when they reconnect.
    SessionsShortened { max_ms: u32 },
    /// Without extended types, a server takes TTL znodes for ephemeral ones of dead sessions, and
    /// drops them with their children when it loads its data (seen on 3.9.4).
    TtlZnodesDeleted,
    /// Members that haven't restarted yet can't handle what the new value allows.
    NeedsAllMembers { key: SettingKey },
    /// A member can't start from files with a larger transaction. Their files differ, so the first
    /// member proves nothing about the others.
    MaxBufferLowered,
    /// The start script sets `jute.maxbuffer` itself, or starts the server in an unknown way.
    StartScriptUnknown,
}

/// A fact about a change of settings.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum SettingsFact {
    /// The object that holds the settings, or `None` if Menagerie can't change them for this kind
    /// of ensemble.
    #[serde(rename = "SettingsKept")]
    SettingsSource { driver: DriverKind, object: Option<String> },
    /// The number of settings that would change.
    SettingsChanged { count: u16 },
    /// The underlying operator writes its own value for this setting, whatever is declared.
    SettingOverridden { object: String, key: SettingKey },
    /// Session timeouts and all limits measured in ticks change with `tickTime`.
    TickTimeChanges,
    /// Like `TickTimeChanges`, but the operator has written fixed session timeout limits, which
    /// don't follow `tickTime`.
    SessionLimitsStay,
    /// Members keep the old values until they restart.
    OldUntilRestart,
    /// Followers with the new tick would time out between two pings of a leader with the old one.
    /// `min` is the smallest safe tick.
    #[serde(rename = "TickFallsOut")]
    TickTooShort {
        from: u32,
        to: u32,
        #[serde(rename = "least")]
        min: u32,
    },
    /// A starting member has less time to sync than it needs on a slow disk.
    InitLimitShort { given_s: u32, needed_s: u32 },
}

#[cfg(test)]
mod tests;
