//! How much the branches below a znode hold, beside what they held on an earlier day.

use serde::{Deserialize, Serialize};

use crate::{
    EnsembleName,
    znode::usage::{Measure, Usage},
};

/// What the address asks for.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct UsageQuery {
    /// Below which znode; empty for the root.
    pub path: String,
    /// The key of a measure; empty for bytes.
    pub by: String,
}

impl UsageQuery {
    /// The measure that is meant.
    pub fn measure(&self) -> Measure {
        Measure::ALL.into_iter().find(|measure| measure.key() == self.by).unwrap_or(Measure::Bytes)
    }
}

/// The page.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct UsagePage {
    /// The ensemble.
    pub ensemble: EnsembleName,
    /// As just measured.
    pub now: Usage,
    /// The newest measurement of an earlier day.
    pub earlier: Option<Usage>,
    /// Whether the parent may be read, too.
    pub can_go_up: bool,
}
