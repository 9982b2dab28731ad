//! The page that compares a subtree's branch sizes with those of an earlier day.

use menagerie_model::{
    EnsembleName, IntoEnumIterator,
    znodes::usage::{Measure, Usage, UsageDetail},
};
use serde::{Deserialize, Serialize};

/// The query parameters of the usage page.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct UsageQuery {
    /// The subtree to measure. Empty for the root.
    pub path: String,
    /// The key of a measure; empty for bytes.
    pub by: String,
}

impl UsageQuery {
    /// Returns the selected measure, which defaults to bytes.
    pub fn measure(&self) -> Measure {
        Measure::iter().find(|measure| measure.into_str() == self.by).unwrap_or(Measure::Bytes)
    }
}

/// The data of the usage page.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct UsagePage {
    pub ensemble: EnsembleName,
    /// The current measurement.
    pub now: Usage,
    pub detail: UsageDetail,
    /// The newest measurement of an earlier day.
    pub earlier: Option<Usage>,
    /// Whether the viewer may also read the parent.
    pub can_go_up: bool,
}
