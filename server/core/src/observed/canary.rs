//! What the canary has seen of one member. The canary is a short session that opens, syncs and
//! reads, as a client would.

use std::time::Duration;

use menagerie_model::{Timestamp, ensemble::activity::Activity, timestamp::MINUTE};

/// The failures in a row after which a member counts as not serving.
const MIN_FAILURES: u8 = 3;
/// Without another attempt, failures say nothing about the present after this long.
const FAILURE_EXPIRY_MS: i64 = 5 * MINUTE;
/// Limits what is left out for sessions that never reached the member.
const MAX_PENDING_SESSIONS: u64 = 4;
const READS_PER_SESSION: u64 = 2;

/// The request at which a session failed, and how.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CanaryFault {
    pub request: &'static str,
    pub is_timeout: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CanaryOutcome {
    Served(Duration),
    /// The member said on the same route that it serves.
    Failed(CanaryFault),
    /// The member may want a login that Menagerie lacks.
    Denied,
    Unreachable,
}

/// Failed sessions in a row.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CanaryFailures {
    first_at: Timestamp,
    pub last_at: Timestamp,
    pub last: CanaryFault,
    count: u8,
}

impl CanaryFailures {
    pub const fn is_lasting(self) -> bool {
        self.count >= MIN_FAILURES
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct CanaryState {
    /// In tenths of a millisecond, with the time until which it stands for the member.
    latency: Option<(u32, Timestamp)>,
    failures: Option<CanaryFailures>,
    /// When the member last served a session that had no credentials.
    pub open_at: Option<Timestamp>,
    connects: OwnShare,
    reads: OwnShare,
}

impl CanaryState {
    /// Announces a session, so that [`Self::leave_out`] can tell it from those of clients.
    pub fn begin(&mut self) {
        self.connects.announce(1);
        self.reads.announce(READS_PER_SESSION);
    }

    /// `next_at` is when the member's next session is due at the latest.
    pub fn record(
        &mut self,
        outcome: CanaryOutcome,
        serving_since: Option<Timestamp>,
        now: Timestamp,
        next_at: Timestamp,
    ) {
        self.latency = None;
        match outcome {
            CanaryOutcome::Served(took) => {
                self.latency = Some((
                    u32::try_from(took.as_micros().div_ceil(100)).unwrap_or(u32::MAX),
                    next_at,
                ));
                self.failures = None;
            }
            CanaryOutcome::Failed(last) => {
                let (first_at, count) = self
                    .failures(serving_since, now)
                    .map_or((now, 0), |earlier| (earlier.first_at, earlier.count));
                self.failures = Some(CanaryFailures {
                    first_at,
                    last_at: now,
                    last,
                    count: count.saturating_add(1),
                });
            }
            CanaryOutcome::Denied => self.failures = None,
            CanaryOutcome::Unreachable => {}
        }
    }

    pub fn latency(&self, now: Timestamp) -> Option<u32> {
        self.latency.filter(|(_, until)| now <= *until).map(|(latency, _)| latency)
    }

    /// Returns the recent failures of a member that has said all along that it serves. An election
    /// or a restart explains the others.
    pub fn failures(
        &self,
        serving_since: Option<Timestamp>,
        now: Timestamp,
    ) -> Option<CanaryFailures> {
        let since = serving_since?;
        self.failures.filter(|failures| {
            since <= failures.first_at && now <= failures.last_at.plus_ms(FAILURE_EXPIRY_MS)
        })
    }

    /// Subtracts the canary's requests from a member's counters. Call it once for each response.
    pub fn leave_out(&mut self, total: Activity) -> Activity {
        Activity {
            connects: self.connects.leave_out(total.connects),
            reads: self.reads.leave_out(total.reads),
            ..total
        }
    }
}

/// The canary's share of one counter. It is subtracted only once the counter has risen, so that the
/// difference never falls.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct OwnShare {
    pending: u64,
    counted: u64,
    last_total: u64,
}

impl OwnShare {
    fn announce(&mut self, count: u64) {
        self.pending = (self.pending + count).min(MAX_PENDING_SESSIONS * count);
    }

    fn leave_out(&mut self, total: u64) -> u64 {
        if total < self.last_total {
            // The server has restarted.
            *self = Self::default();
        }
        let own = self.pending.min(total - self.last_total);
        *self =
            Self { pending: self.pending - own, counted: self.counted + own, last_total: total };
        total - self.counted
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const FAILED: CanaryOutcome =
        CanaryOutcome::Failed(CanaryFault { request: "sync", is_timeout: true });
    const SERVED: CanaryOutcome = CanaryOutcome::Served(Duration::from_millis(3));

    #[test]
    fn only_three_recent_failures_in_a_row_are_lasting() {
        use CanaryOutcome::{Denied, Unreachable};
        let at = |second: usize| Timestamp::from_ms(second as i64 * 1_000);
        for (outcomes, serving_since, now, is_lasting) in [
            (&[FAILED, FAILED][..], 0, 9, false),
            (&[FAILED, FAILED, FAILED], 0, 9, true),
            (&[FAILED, Unreachable, FAILED, FAILED], 0, 9, true),
            (&[FAILED, SERVED, FAILED, FAILED], 0, 9, false),
            (&[FAILED, FAILED, FAILED, Denied], 0, 9, false),
            (&[Unreachable, Unreachable, Unreachable], 0, 9, false),
            (&[FAILED, FAILED, FAILED], 1, 9, false),
            (&[FAILED, FAILED, FAILED], 0, 400, false),
        ] {
            let mut state = CanaryState::default();
            outcomes.iter().enumerate().for_each(|(second, outcome)| {
                state.record(*outcome, Some(at(0)), at(second), at(60))
            });
            let failures = state.failures(Some(at(serving_since)), at(now));
            assert_eq!(
                failures.is_some_and(CanaryFailures::is_lasting),
                is_lasting,
                "{outcomes:?} {serving_since} {now}"
            );
        }
    }

    #[test]
    fn own_sessions_are_left_out_once_the_member_has_counted_them() {
        let mut state = CanaryState::default();
        let mut connects = Vec::new();
        for (has_begun, total) in [(false, 10), (true, 10), (false, 11), (true, 15), (false, 2)] {
            if has_begun {
                state.begin();
            }
            connects.push(
                state.leave_out(Activity { connects: total, ..Activity::default() }).connects,
            );
        }
        assert_eq!(connects, [10, 10, 10, 13, 2]);
    }
}
