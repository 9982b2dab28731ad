//! What a change to one setting can cost clients or data.

use std::cmp::Ordering;

use serde::{Deserialize, Serialize};

use crate::{
    action::setting::{SettingChange, SettingKey},
    plan::{Guard, GuardFact},
};

/// A consequence of changing a setting.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum SettingRisk {
    /// The shortest session timeout would exceed the longest, so no member would start.
    SessionTimeoutsCross { min_ms: u32, max_ms: u32 },
    /// Clients that asked for a longer session timeout get this one when they reconnect.
    SessionsShortened { max_ms: u32 },
    /// Without extended types, a server takes TTL znodes for ephemeral ones of dead sessions, and drops them with their children when it
    /// loads its data (seen on 3.9.4).
    TtlZnodesDeleted,
    /// Members that haven't restarted yet can't handle what the new value allows.
    NeedsAllMembers { key: SettingKey },
    /// A member can't start from files with a larger transaction. Their files differ, so the first member proves nothing about the others.
    MaxBufferLowered,
    /// The start script sets `jute.maxbuffer` itself, or starts the server in an unknown way.
    StartScriptUnknown,
}

/// Checks a change to a setting that determines which data members can load. Such a setting may only allow more.
pub fn check(change: &SettingChange) -> Option<Guard> {
    let (before, after) = (change.before.as_deref(), change.after.as_deref());
    let (direction, loss) = match change.key {
        SettingKey::ExtendedTypes => (is_true(after).cmp(&is_true(before)), SettingRisk::TtlZnodesDeleted),
        SettingKey::MaxBuffer => (max_buffer(after).cmp(&max_buffer(before)), SettingRisk::MaxBufferLowered),
        _ => return None,
    };
    match direction {
        Ordering::Less => Some(Guard::blocks(GuardFact::Setting(loss))),
        Ordering::Equal => None,
        Ordering::Greater => Some(Guard::warns(GuardFact::Setting(SettingRisk::NeedsAllMembers { key: change.key }))),
    }
}

fn is_true(value: Option<&str>) -> bool {
    value.is_some_and(|value| value.eq_ignore_ascii_case("true"))
}

/// Reads the value as ZooKeeper does: decimal or hexadecimal, and otherwise the default.
fn max_buffer(value: Option<&str>) -> Option<u32> {
    let parse =
        |text: &str| text.to_ascii_lowercase().strip_prefix("0x").map_or_else(|| text.parse(), |hex| u32::from_str_radix(hex, 16)).ok();
    value.and_then(parse).or_else(|| parse(SettingKey::MaxBuffer.setting().default?))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::plan::example::ensemble;

    /// Returns the risks in the plan for a change. An empty value is an unset one.
    fn risks(key: SettingKey, before: &str, after: &str) -> Vec<Guard> {
        let value = |text: &str| (!text.is_empty()).then(|| text.to_owned());
        let plan = ensemble(3).configure(&[SettingChange { key, before: value(before), after: value(after) }], false);
        plan.guards.into_iter().filter(|guard| matches!(guard.fact, GuardFact::Setting(_))).collect()
    }

    #[test]
    fn max_buffer_can_be_raised_but_not_lowered() {
        let key = SettingKey::MaxBuffer;
        let raised = || vec![Guard::warns(GuardFact::Setting(SettingRisk::NeedsAllMembers { key }))];
        let lowered = || vec![Guard::blocks(GuardFact::Setting(SettingRisk::MaxBufferLowered))];
        for (before, after, expected) in [
            ("", "4194304", raised()),
            ("0x200000", "4194304", raised()),
            ("8M", "4194304", raised()),
            ("8388608", "4194304", lowered()),
            ("4194304", "", lowered()),
            ("0x9fffff", "4194304", lowered()),
            ("", "1048575", vec![]),
        ] {
            assert_eq!(risks(key, before, after), expected, "{before} to {after}");
        }
    }

    #[test]
    fn extended_types_can_be_turned_on_but_not_off() {
        let key = SettingKey::ExtendedTypes;
        assert_eq!(risks(key, "", "true"), [Guard::warns(GuardFact::Setting(SettingRisk::NeedsAllMembers { key }))]);
        for (before, after) in [("true", "false"), ("true", ""), ("TRUE", "false")] {
            assert_eq!(risks(key, before, after), [Guard::blocks(GuardFact::Setting(SettingRisk::TtlZnodesDeleted))], "{before}");
        }
        for (before, after) in [("", "false"), ("false", ""), ("True", "true")] {
            assert_eq!(risks(key, before, after), [], "{before}");
        }
    }
}
