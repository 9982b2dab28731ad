//! Reads the logs of members that aren't serving to find the cause, such as a full volume, another member's ID or a name that doesn't
//! resolve.
//!
//! Each log is read once a minute during the outage, and more often at first. Logs of serving members are read only if the failed member's
//! log shows no cause.

use std::{
    collections::{HashMap, HashSet},
    sync::Arc,
    time::{Duration, Instant},
};

use futures::{StreamExt, stream};
use menagerie_kubernetes::READ_LOG;
use menagerie_model::{EnsembleStatus, Member, MemberState, Timestamp, ensemble::finding::Finding};
use menagerie_service::Services;
use menagerie_zookeeper::log;
use tokio::time::sleep;
use tokio_util::sync::CancellationToken;
use tracing::debug;

/// How often a batch of due logs is read.
const INTERVAL: Duration = Duration::from_secs(5);
const EACH_TIME: usize = 8;
const AT_ONCE: usize = 4;
/// The interval between reads of the same log.
const AGAIN: Duration = Duration::from_secs(60);
/// The read interval while the cause is unknown and the alert hasn't been sent yet. A log read during the server's startup doesn't show the
/// cause.
const RETRY_UNEXPLAINED: Duration = Duration::from_secs(10);
/// The downtime after which a member's log is read. A normal restart takes less.
const OUT_MS: i64 = 15_000;
/// The downtime after which the other members' logs are read too.
const OUT_LONG_MS: i64 = 60_000;

/// Reads logs until cancelled.
pub(crate) async fn run(services: Arc<Services>, stop: CancellationToken) {
    // Keyed by pod UID.
    let mut read: HashMap<String, Instant> = HashMap::new();
    loop {
        tokio::select! {
            () = stop.cancelled() => return,
            () = sleep(INTERVAL) => {}
        }
        read.retain(|_, at| at.elapsed() < AGAIN);
        let (statuses, now) = (services.present.board.statuses(), services.clock.now());
        let all = statuses.iter().flat_map(|status| telling(status, now).map(move |member| (status, member)));
        let is_due = |status: &EnsembleStatus, member: &Member| {
            read.get(uid(member)).is_none_or(|at| at.elapsed() >= read_interval(status, member, now))
        };
        let due: Vec<_> = all.filter(|(status, member)| is_due(status, member)).take(EACH_TIME).collect();
        read.extend(due.iter().map(|(_, member)| (uid(member).to_owned(), Instant::now())));
        stream::iter(due).for_each_concurrent(AT_ONCE, |(status, member)| learn(&services, status, member)).await;
    }
}

fn uid(member: &Member) -> &str {
    member.facts.as_ref().map_or("", |facts| &facts.uid)
}

fn read_interval(status: &EnsembleStatus, member: &Member, now: Timestamp) -> Duration {
    let is_explained = status.findings.iter().flat_map(Finding::faulty).any(|myid| myid == member.myid);
    if !is_explained && !member.state.serves() && !is_out(member, OUT_LONG_MS, now) { RETRY_UNEXPLAINED } else { AGAIN }
}

/// Returns the members whose logs may explain why a member isn't serving.
fn telling(status: &EnsembleStatus, now: Timestamp) -> impl Iterator<Item = &Member> {
    let out: Vec<&Member> = status.members.iter().filter(|member| is_out(member, OUT_MS, now)).collect();
    let explained: HashSet<_> = status.findings.iter().flat_map(Finding::faulty).collect();
    let puzzles = out.iter().any(|member| is_out(member, OUT_LONG_MS, now) && !explained.contains(&member.myid));
    let serves = |member: &&Member| puzzles && member.facts.is_some() && member.state.serves();
    let others = status.members.iter().filter(serves).collect::<Vec<_>>();
    out.into_iter().chain(others)
}

/// Returns whether the member has been down for more than `ms`. Excludes a member whose container never ran, since it has no log.
fn is_out(member: &Member, ms: i64, now: Timestamp) -> bool {
    let fails = matches!(member.state, MemberState::Down | MemberState::NotServing | MemberState::Starting);
    let has_run = member.facts.as_ref().is_some_and(|facts| facts.phase != "Pending" || facts.restarts > 0);
    fails && has_run && member.since.is_some_and(|since| since.plus_ms(ms) < now)
}

async fn learn(services: &Services, status: &EnsembleStatus, member: &Member) {
    let (name, Some(facts)) = (&status.name, &member.facts) else { return };
    let cluster = services.clusters.find(&name.cluster).filter(|cluster| cluster.gives(&[READ_LOG], &name.namespace));
    let Some(cluster) = cluster else { return };
    match cluster.last_lines(&name.namespace, &member.pod, facts.image.as_deref()).await {
        Ok(lines) => {
            let (words, now) = (log::read(&lines), services.clock.now());
            services.present.probed(name, &member.pod, now, |memory| {
                memory.belong_to(&facts.uid);
                memory.last_words = Some((now, words));
            });
        }
        Err(error) => debug!(ensemble = %name, pod = member.pod, %error, "could not read the member's log"),
    }
}

#[cfg(test)]
mod tests {
    use menagerie_state::ensembles::ensemble;

    use super::*;

    fn asked(status: &EnsembleStatus, now: Timestamp) -> Vec<u8> {
        telling(status, now).map(|member| member.myid).collect()
    }

    #[test]
    fn unexplained_log_is_reread_before_alert() {
        let out = ensemble("orders").voters(3).leader(2).not_serving(3).status();
        let interval = |index: usize, ms| read_interval(&out, &out.members[index], out.members[2].since.unwrap().plus_ms(ms));
        assert_eq!([interval(2, 20_000), interval(2, 61_000), interval(0, 61_000)], [RETRY_UNEXPLAINED, AGAIN, AGAIN]);
    }

    #[test]
    fn down_member_log_is_read_first_then_peer_logs() {
        let out = ensemble("orders").voters(3).leader(2).not_serving(3).status();
        let later = |ms| out.members[2].since.unwrap().plus_ms(ms);
        assert!(asked(&out, later(10_000)).is_empty());
        assert_eq!(asked(&out, later(20_000)), [3]);
        assert_eq!(asked(&out, later(61_000)), [3, 1, 2]);
        let whole = ensemble("orders").voters(3).leader(2).status();
        assert!(asked(&whole, later(61_000)).is_empty());
    }
}
