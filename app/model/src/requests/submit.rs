//! The options with which a change is submitted, and its two outcomes.

use serde::{Deserialize, Serialize};

use crate::{
    Timestamp,
    timestamp::{DAY, HOUR},
};

/// How far ahead a change can be scheduled.
pub const MAX_DAYS_AHEAD: u16 = 90;
/// How long a request waits for its approval.
const APPROVAL_WAIT_MS: i64 = 7 * DAY;
/// How long an emergency waits for its approval. It must not outlive its incident.
const EMERGENCY_WAIT_MS: i64 = 4 * HOUR;
/// How long an approved request waits for a chance to start. One that misses a weekly window gets
/// the next.
const START_WAIT_MS: i64 = 8 * DAY;
/// How late a change may start after its chosen time. One that was meant for the night must not run
/// at noon.
const MAX_DELAY_MS: i64 = HOUR;

/// How to treat a change that can't or shouldn't start at once. By default it is refused.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SubmitOptions {
    /// Whether the caller can handle a request in place of a started change. A later `start`
    /// implies it.
    pub allow_request: bool,
    pub start: StartTime,
    /// The reason to skip windows and freezes. Approval, bans and ceilings still apply.
    pub emergency: Option<String>,
}

impl SubmitOptions {
    pub fn accepts_request(&self) -> bool {
        self.allow_request || self.start != StartTime::Now
    }

    /// Returns when a request that was filed at `filed_at` expires without an approval.
    pub fn approval_deadline(&self, filed_at: Timestamp) -> Timestamp {
        let wait_ms = if self.emergency.is_some() { EMERGENCY_WAIT_MS } else { APPROVAL_WAIT_MS };
        self.start.start_deadline(filed_at).min(filed_at.plus_ms(wait_ms))
    }
}

/// When a change should start.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum StartTime {
    /// As soon as the policies allow.
    #[default]
    Now,
    At(Timestamp),
    /// In the first maintenance window that the change fits into, which may be the current one.
    NextWindow,
}

impl StartTime {
    /// Returns the chosen time, if there is one.
    pub const fn time(self) -> Option<Timestamp> {
        if let Self::At(at) = self { Some(at) } else { None }
    }

    /// Returns when an approved request expires, if its first chance to start is at `opening`.
    pub const fn start_deadline(self, opening: Timestamp) -> Timestamp {
        match self {
            Self::At(at) => at.plus_ms(MAX_DELAY_MS),
            Self::Now | Self::NextWindow => opening.plus_ms(START_WAIT_MS),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn deadlines_follow_start_time() {
        let at = Timestamp::from_ms;
        for (start, approval, latest_start) in [
            (StartTime::Now, 7 * DAY, 28 * DAY),
            (StartTime::NextWindow, 7 * DAY, 28 * DAY),
            (StartTime::At(at(DAY)), DAY + HOUR, DAY + HOUR),
            (StartTime::At(at(30 * DAY)), 7 * DAY, 30 * DAY + HOUR),
        ] {
            assert_eq!(
                SubmitOptions { start, ..SubmitOptions::default() }.approval_deadline(at(0)),
                at(approval),
                "{start:?}"
            );
            assert_eq!(start.start_deadline(at(20 * DAY)), at(latest_start), "{start:?}");
        }
    }

    #[test]
    fn pending_emergency_expires_within_hours() {
        let options = SubmitOptions { emergency: Some("INC-1".into()), ..SubmitOptions::default() };
        assert_eq!(options.approval_deadline(Timestamp::from_ms(0)), Timestamp::from_ms(4 * HOUR));
    }
}
