//! The forms that mute an alert and change a rule.

use crate::checkbox;
use serde::{Deserialize, Serialize};

/// The form that creates a mute.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct MuteForm {
    pub scope: String,
    /// The key of a rule. Empty for all rules.
    pub rule: String,
    pub hours: String,
    pub reason: String,
}

/// The form that creates a threshold.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct ThresholdForm {
    pub scope: String,
    /// A label selector.
    pub labels: String,
    /// The key of a rule.
    pub rule: String,
    /// Empty for the rule's default.
    pub limit: String,
    /// Empty for the rule's default.
    pub seconds: String,
    /// Whether the rule is disabled.
    #[serde(with = "checkbox")]
    pub off: bool,
}
