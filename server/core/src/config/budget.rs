//! How many requests of a minute the intervals allow.

use std::time::Duration;

use menagerie_model::ensemble::polling::Budget;

use super::ProbeConfig;

/// What is asked of a member only now and then.
const SELDOM: u32 = 5;
/// A member in trouble, or of an operation, gets so many at least.
const HURRIED: u32 = 300;
/// Beyond the steady rate: a burst, the rest of the visit that ends it, and the survey.
const SLACK: u32 = 60;

impl ProbeConfig {
    /// So many requests may follow each other at once.
    pub const BURST: u32 = 20;

    /// Of an ensemble. At rest its leader is also asked for the voting view.
    pub fn budget(&self, members: usize) -> Budget {
        let members = u32::try_from(members).unwrap_or(u32::MAX);
        Budget { at_rest: self.at_rest() * members + within(self.mntr_interval_ms), ever: (self.steady() + SLACK) * members }
    }

    /// The time that one request uses up of a member's budget.
    pub fn request_gap(&self) -> Duration {
        Duration::from_secs(60) / self.steady()
    }

    fn at_rest(&self) -> u32 {
        within(self.srvr_interval_ms) + within(self.mntr_interval_ms) + SELDOM
    }

    fn steady(&self) -> u32 {
        HURRIED.max(2 * self.at_rest())
    }
}

/// Intervals in a minute, each a tenth short.
fn within(interval_ms: u64) -> u32 {
    600_000_u64.div_ceil(interval_ms.saturating_mul(9).max(1)) as u32
}
