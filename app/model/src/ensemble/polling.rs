//! The load that Menagerie's polls put on an ensemble.

use serde::{Deserialize, Serialize};

/// The traffic caused by polling.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Traffic {
    pub requests: u32,
    /// Number of requests that had to open a new connection.
    pub connections: u32,
    /// Total bytes in both directions.
    pub bytes: u64,
}

/// The maximum number of requests per minute.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Budget {
    /// The limit while all members are serving and no operation is running.
    pub at_rest: u32,
    /// The limit in any state.
    #[serde(rename = "ever")]
    pub max: u32,
}

/// One replica's polling traffic per minute, and its budget.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Polling {
    /// The traffic in the last full minute.
    pub used: Traffic,
    pub budget: Budget,
}
