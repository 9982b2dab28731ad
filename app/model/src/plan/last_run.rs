//! The previous run of an action, which is the best estimate of its duration.

use serde::{Deserialize, Serialize};

use crate::Timestamp;

/// The last successful operation of the same kind on the same ensemble.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LastRun {
    pub ended_at: Timestamp,
    pub took_s: u32,
    /// The longest period without a leader during the run, if measured.
    pub longest_leaderless_ms: Option<u64>,
}
