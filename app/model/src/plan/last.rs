//! How the same deed went the last time: nothing tells better how long it takes here.

use serde::{Deserialize, Serialize};

use crate::Timestamp;

/// The last operation of the same kind on the same ensemble that succeeded.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LastTime {
    /// When it ended.
    pub ended_at: Timestamp,
    /// For how many seconds it ran.
    pub took_s: u32,
    /// The longest time without a leader while it ran, in milliseconds, where that was measured.
    pub longest_leaderless_ms: Option<u64>,
}
