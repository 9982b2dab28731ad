//! The settings that the pod template of a deployed ensemble leads to.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use strum::IntoEnumIterator;

use super::{
    GuardFact, GuardOutcome,
    setting_risk::{check as check_risk, endangers_data},
    setting_timing::check_timing,
};
use crate::actions::settings::{SettingChange, SettingKey, SettingValues, SettingsSource};

pub const SOURCE: SettingsSource = SettingsSource::Deployer;

/// The settings that a pod template gives its server.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct DeployedSettings {
    /// Normalized, with the defaults of the image and of ZooKeeper filled in.
    pub values: SettingValues,
    /// For each file or variable that holds many entries, a hash of those that aren't among
    /// `values`.
    pub others: BTreeMap<String, String>,
}

impl DeployedSettings {
    /// Returns the changes that these settings lack, as `key=value`.
    pub fn pending(&self, changes: &[SettingChange]) -> Vec<String> {
        let pending = changes.iter().filter(|change| !change.is_applied(&self.values, SOURCE));
        pending
            .map(|change| SOURCE.line(change.key, change.desired_value(SOURCE).unwrap_or_default()))
            .collect()
    }

    /// Names the settings, files and variables in which `deployed` differs beyond the plan.
    pub fn unplanned(&self, deployed: &Self, planned: &[SettingChange]) -> Vec<String> {
        let keys = self
            .changes_to(deployed)
            .into_iter()
            .map(|change| change.key)
            .filter(|key| planned.iter().all(|change| change.key != *key));
        let names = self
            .others
            .keys()
            .chain(deployed.others.keys().filter(|name| !self.others.contains_key(*name)));
        let changed = names.filter(|name| self.others.get(*name) != deployed.others.get(*name));
        keys.map(|key| key.key().to_owned()).chain(changed.cloned()).collect()
    }

    /// Returns why restarting the members with `deployed` could cost data or the quorum, whether or
    /// not it was planned.
    pub fn blockers(&self, deployed: &Self) -> Vec<GuardFact> {
        let changes = self.changes_to(deployed);
        let guards = changes.iter().filter_map(check_risk).chain(check_timing(
            SOURCE,
            &self.values,
            &changes,
            None,
        ));
        guards
            .filter(|guard| guard.outcome == GuardOutcome::Blocks)
            .map(|guard| guard.fact)
            .collect()
    }

    /// Takes over the values with which a member with `other` may have written data that these
    /// settings couldn't load.
    #[must_use]
    pub fn allowing_data_of(mut self, other: Self) -> Self {
        let lowered = other.changes_to(&self).into_iter().filter(endangers_data);
        self.values.extend(lowered.filter_map(|change| Some((change.key, change.before?))));
        self
    }

    fn changes_to(&self, deployed: &Self) -> Vec<SettingChange> {
        let change = |key| SettingChange {
            key,
            before: self.values.get(&key).cloned(),
            after: deployed.values.get(&key).cloned(),
        };
        SettingKey::iter().map(change).filter(|change| change.before != change.after).collect()
    }
}
