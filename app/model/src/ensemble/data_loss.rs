//! Data that an ensemble had, and lacks since it serves again. These types are stored as JSON.

use serde::{Deserialize, Serialize};

use crate::{Timestamp, Zxid};

/// The key of the finding and of its alert rule.
pub const KIND: &str = "data_vanished";
/// The count of a new server.
const BUILT_IN_ZNODES: u64 = 5;

/// The tree at one poll of the leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TreeSample {
    pub at: Timestamp,
    pub zxid: Zxid,
    pub znodes: u64,
    /// Those that aren't ephemeral. Only `mntr` tells.
    pub persistent: Option<u64>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DataLoss {
    pub before: TreeSample,
    pub after: TreeSample,
    pub backup: LastBackup,
}

/// The last moment before a loss that can be restored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum LastBackup {
    /// Postgres hasn't answered yet.
    Unknown,
    None,
    At(Timestamp),
}

impl TreeSample {
    /// Returns the number of clients' znodes, without those that are known to be ephemeral.
    pub fn client_znodes(&self) -> u64 {
        self.persistent.unwrap_or(self.znodes).saturating_sub(BUILT_IN_ZNODES)
    }
}

impl DataLoss {
    pub const fn has_older_zxid(&self) -> bool {
        !self.after.zxid.has_reached(self.before.zxid)
    }
}
