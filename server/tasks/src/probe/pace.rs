//! Decides when members are polled more often than usual.

use menagerie_model::{EnsembleStatus, Health, Timestamp};

/// How long a problem counts as recent. After that, polling returns to the usual interval.
const NEWS_MS: i64 = 120_000;

/// Returns whether the ensemble has recently lost its leader, or the member has recently stopped serving.
pub fn troubled(status: &EnsembleStatus, pod: &str, now: Timestamp) -> bool {
    let news = |since: Timestamp| since.plus_ms(NEWS_MS) > now;
    let leaderless = status.leader.is_none() && status.health != Health::Stopped && news(status.since);
    let member = status.members.iter().find(|member| member.pod == pod);
    leaderless || member.is_some_and(|member| !member.state.serves() && member.since.is_some_and(news))
}
