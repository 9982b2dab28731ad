//! A znode as an exact backup and the shipped logs have it.

use serde::{Deserialize, Serialize};

use crate::{Timestamp, Zxid};

/// Writes of one session that follow each other closely, as those of a recursive delete do.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChangeSeries {
    /// In hex.
    pub session: String,
    /// The last transaction before the first of them.
    pub before: Zxid,
    /// On the leader's clock.
    pub began_at: Timestamp,
    pub ended_at: Timestamp,
    pub changes: u64,
    /// How many of the changes are deletions.
    pub deletes: u64,
}
