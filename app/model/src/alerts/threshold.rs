//! Overrides of a rule's limit and duration for part of the fleet.

use serde::{Deserialize, Serialize};

use super::Rule;
use crate::{
    access::Scope,
    kubernetes::selector::{Labels, Selector},
};

/// The parameters that a rule is evaluated with.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RuleSettings {
    /// `None` if the rule has no metric.
    pub limit: Option<u32>,
    /// Seconds that the condition must hold.
    pub for_s: u32,
    /// Whether the rule is disabled.
    pub is_off: bool,
}

/// A user's override of a rule's settings.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Threshold {
    /// IDs sort by creation time.
    pub id: String,
    #[serde(rename = "on")]
    pub scope: Scope,
    /// Limits the override to ensembles with these labels.
    pub labels: Selector,
    pub rule: Rule,
    #[serde(rename = "set")]
    pub settings: RuleSettings,
    /// The user who set the threshold.
    pub by: String,
}

impl Rule {
    /// Returns the settings that apply in `scope`. The narrowest scope wins, then a threshold with
    /// labels, then the newest.
    pub fn effective_settings(
        self,
        thresholds: &[Threshold],
        scope: &Scope,
        labels: &Labels,
    ) -> RuleSettings {
        let matching = thresholds.iter().filter(|threshold| {
            threshold.rule == self
                && threshold.scope.contains(scope)
                && threshold.labels.selects(labels)
        });
        let narrowest = matching.max_by_key(|threshold| {
            (
                threshold.scope.parts().iter().flatten().count(),
                !threshold.labels.is_empty(),
                &threshold.id,
            )
        });
        narrowest.map_or(
            RuleSettings { limit: self.limit(), for_s: self.for_s(), is_off: false },
            |threshold| threshold.settings,
        )
    }
}
