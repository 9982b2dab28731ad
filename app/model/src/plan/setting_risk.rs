//! The risks of a change to one setting, for clients or data.

use std::cmp::Ordering;

use super::GuardOutcome;
use crate::{
    actions::settings::{SettingChange, SettingKey, SettingRisk},
    plan::{Guard, GuardFact},
};

/// Checks a change to a setting that determines which data members can load. Such a setting may
/// only allow more.
pub fn check(change: &SettingChange) -> Option<Guard> {
    let (before, after) = (change.before.as_deref(), change.after.as_deref());
    let (direction, loss) = match change.key {
        SettingKey::ExtendedTypes => {
            (is_true(after).cmp(&is_true(before)), SettingRisk::TtlZnodesDeleted)
        }
        SettingKey::MaxBuffer => {
            (max_buffer(after).cmp(&max_buffer(before)), SettingRisk::MaxBufferLowered)
        }
        _ => return None,
    };
    match direction {
        Ordering::Less => Some(Guard::blocks(GuardFact::Setting(loss))),
        Ordering::Equal => None,
        Ordering::Greater => {
            Some(Guard::warns(GuardFact::Setting(SettingRisk::NeedsAllMembers { key: change.key })))
        }
    }
}

fn is_true(value: Option<&str>) -> bool {
    value.is_some_and(|value| value.eq_ignore_ascii_case("true"))
}

/// Reads the value as ZooKeeper does: decimal or hexadecimal, and otherwise the default.
fn max_buffer(value: Option<&str>) -> Option<u32> {
    value.and_then(parse_number).or_else(|| parse_number(SettingKey::MaxBuffer.setting().default?))
}

fn parse_number(text: &str) -> Option<u32> {
    match text.to_ascii_lowercase().strip_prefix("0x") {
        Some(hex) => u32::from_str_radix(hex, 16).ok(),
        None => text.parse().ok(),
    }
}

/// Returns whether members could lose data through this change, or fail to load it.
pub fn endangers_data(change: &SettingChange) -> bool {
    check(change).is_some_and(|guard| guard.outcome == GuardOutcome::Blocks)
}
