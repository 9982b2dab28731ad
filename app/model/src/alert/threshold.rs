//! Other limits and durations for a part of the fleet.

use serde::{Deserialize, Serialize};

use super::Rule;
use crate::{
    access::Scope,
    kubernetes::selector::{Labels, Selector},
};

/// A rule as it is applied.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct InForce {
    /// Where the rule has a number.
    pub limit: Option<u32>,
    /// Seconds for which it must hold.
    pub for_s: u32,
    /// Whether it never fires.
    pub is_off: bool,
}

/// What somebody set.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Threshold {
    /// Its id; they sort by age.
    pub id: String,
    /// Where.
    pub on: Scope,
    /// For ensembles with these labels.
    pub labels: Selector,
    /// Of which rule.
    pub rule: Rule,
    /// What counts there.
    pub set: InForce,
    /// Who set it.
    pub by: String,
}

impl Rule {
    /// How it is applied somewhere. The narrowest scope decides, of equals one with labels, then the newest.
    pub fn in_force(self, thresholds: &[Threshold], on: &Scope, labels: &Labels) -> InForce {
        let meant = thresholds.iter().filter(|one| one.rule == self && one.on.contains(on) && one.labels.selects(labels));
        let narrowest = meant.max_by_key(|one| (one.on.parts().iter().flatten().count(), !one.labels.is_empty(), &one.id));
        narrowest.map_or(InForce { limit: self.limit(), for_s: self.for_s(), is_off: false }, |one| one.set)
    }
}

/// What is typed for one.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct ThresholdForm {
    /// Where.
    pub scope: String,
    /// A selector.
    pub labels: String,
    /// A rule's word.
    pub rule: String,
    /// Empty for the rule's own.
    pub limit: String,
    /// The same.
    pub seconds: String,
    /// Anything turns the rule off.
    pub off: String,
}
