//! Derives the per-minute request budget from the poll intervals.

use std::time::Duration;

use menagerie_model::ensemble::polling::Budget;

use super::ProbeConfig;

/// Allowance for requests that a member only gets occasionally.
const OCCASIONAL_REQUESTS: u32 = 5;
/// Minimum requests per minute allowed for a member that is unhealthy or part of an operation.
const MIN_SUSTAINED_RATE: u32 = 300;
/// Allowance above the sustained rate: one burst, the rest of the poll that exhausts it, and
/// diagnostics.
const SLACK: u32 = 60;

impl ProbeConfig {
    /// Maximum number of back-to-back requests.
    pub const BURST: u32 = 20;

    /// Returns an ensemble's budget. The idle figure includes querying the leader for the voting
    /// view.
    pub fn budget(&self, members: usize) -> Budget {
        let members = u32::try_from(members).unwrap_or(u32::MAX);
        Budget {
            at_rest: self.idle_rate() * members + polls_per_minute(self.mntr_interval_ms),
            max: (self.sustained_rate() + SLACK) * members,
        }
    }

    /// Returns the time that one request consumes of a member's budget.
    pub fn request_gap(&self) -> Duration {
        Duration::from_secs(60) / self.sustained_rate()
    }

    fn idle_rate(&self) -> u32 {
        polls_per_minute(self.srvr_interval_ms)
            + polls_per_minute(self.mntr_interval_ms)
            + OCCASIONAL_REQUESTS
    }

    fn sustained_rate(&self) -> u32 {
        MIN_SUSTAINED_RATE.max(2 * self.idle_rate())
    }
}

/// Returns how many intervals fit in a minute if each is 10 % shorter.
fn polls_per_minute(interval_ms: u64) -> u32 {
    600_000_u64.div_ceil(interval_ms.saturating_mul(9).max(1)) as u32
}
