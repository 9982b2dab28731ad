//! The rehearsal of a restore. It writes no znode of its ensemble, and so locks none.

use serde::{Deserialize, Serialize};

use crate::EnsembleName;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RehearsalIntent {
    /// The temporary ensemble.
    pub target: EnsembleName,
}

/// Each starts an operation on the temporary ensemble, and waits for it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum RehearsalStep {
    Create,
    Restore,
    Remove,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum RehearsalFact {
    /// The temporary ensemble, and the account that its operations run as.
    Copy { target: EnsembleName, account: String },
}
