//! Decides when members are polled more often than usual.

use menagerie_model::{EnsembleStatus, Health, Timestamp};

/// How long a problem counts as recent. After that, polling returns to the usual interval.
const RECENT_MS: i64 = 120_000;

/// Returns whether the ensemble has recently lost its leader, or the member has recently stopped serving.
pub fn has_recent_problem(status: &EnsembleStatus, pod: &str, now: Timestamp) -> bool {
    let is_recent = |since: Timestamp| since.plus_ms(RECENT_MS) > now;
    let leaderless = status.leader.is_none() && status.health != Health::Stopped && is_recent(status.since);
    let member = status.members.iter().find(|member| member.pod == pod);
    leaderless || member.is_some_and(|member| !member.state.is_serving() && member.since.is_some_and(is_recent))
}
