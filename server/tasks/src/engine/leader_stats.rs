//! Tracks the longest leaderless period and the number of elections during an operation. Combines the probes' measurements with those of
//! previous engines.

use menagerie_core::clock::Clock;
use menagerie_model::{EnsembleName, Operation, Timestamp};
use menagerie_state::FleetState;
use menagerie_store::Progress;

/// The measurements of previous engines, and the time at which this engine started measuring.
pub(super) struct LeaderStats {
    name: EnsembleName,
    since: Timestamp,
    longest_before_ms: Option<u64>,
    elections_before: u16,
}

impl LeaderStats {
    /// Continues from the operation's stored measurements.
    pub fn resume(operation: &Operation, since: Timestamp) -> Self {
        Self {
            name: operation.row.ensemble.clone(),
            since,
            longest_before_ms: operation.longest_leaderless_ms,
            elections_before: operation.elections,
        }
    }

    /// Writes the current measurements to `progress`.
    pub fn update(&self, state: &FleetState, clock: Clock, progress: &mut Progress) {
        let measured = state.leaders.stats_since(&self.name, self.since, clock.now());
        progress.longest_leaderless_ms = self.longest_before_ms.max(Some(measured.longest_ms));
        progress.elections = self.elections_before.saturating_add(measured.elections);
    }
}
