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
const POLL_INTERVAL: Duration = Duration::from_secs(5);
const BATCH_SIZE: usize = 8;
const MAX_CONCURRENT_READS: usize = 4;
/// The interval between reads of the same log.
const READ_INTERVAL: Duration = Duration::from_secs(60);
/// The read interval while the cause is unknown and the alert hasn't been sent yet. A log read during the server's startup doesn't show the
/// cause.
const UNEXPLAINED_INTERVAL: Duration = Duration::from_secs(10);
/// The downtime after which a member's log is read. A normal restart takes less.
const MIN_DOWNTIME_MS: i64 = 15_000;
/// The downtime after which the other members' logs are read too.
const LONG_DOWNTIME_MS: i64 = 60_000;

/// Reads logs until cancelled.
pub(crate) async fn run(services: Arc<Services>, stop: CancellationToken) {
    // Keyed by pod UID.
    let mut read_at: HashMap<String, Instant> = HashMap::new();
    loop {
        tokio::select! {
            () = stop.cancelled() => return,
            () = sleep(POLL_INTERVAL) => {}
        }
        read_at.retain(|_, at| at.elapsed() < READ_INTERVAL);
        let statuses = services.state.statuses.statuses();
        let now = services.clock.now();
        let candidates = statuses.iter().flat_map(|status| members_to_read(status, now).map(move |member| (status, member)));
        let is_due = |status: &EnsembleStatus, member: &Member| {
            read_at.get(uid(member)).is_none_or(|at| at.elapsed() >= read_interval(status, member, now))
        };
        let due: Vec<_> = candidates.filter(|(status, member)| is_due(status, member)).take(BATCH_SIZE).collect();
        read_at.extend(due.iter().map(|(_, member)| (uid(member).to_owned(), Instant::now())));
        stream::iter(due).for_each_concurrent(MAX_CONCURRENT_READS, |(status, member)| read_log(&services, status, member)).await;
    }
}

fn uid(member: &Member) -> &str {
    member.facts.as_ref().map_or("", |facts| &facts.uid)
}

fn read_interval(status: &EnsembleStatus, member: &Member, now: Timestamp) -> Duration {
    let is_explained = status.findings.iter().flat_map(Finding::faulty_members).any(|myid| myid == member.myid);
    if !is_explained && !member.state.is_serving() && !is_down_for(member, LONG_DOWNTIME_MS, now) {
        UNEXPLAINED_INTERVAL
    } else {
        READ_INTERVAL
    }
}

/// Returns the members whose logs may explain why a member isn't serving.
fn members_to_read(status: &EnsembleStatus, now: Timestamp) -> impl Iterator<Item = &Member> {
    let down: Vec<&Member> = status.members.iter().filter(|member| is_down_for(member, MIN_DOWNTIME_MS, now)).collect();
    let explained: HashSet<_> = status.findings.iter().flat_map(Finding::faulty_members).collect();
    let is_unexplained = down.iter().any(|member| is_down_for(member, LONG_DOWNTIME_MS, now) && !explained.contains(&member.myid));
    let is_useful_peer = |member: &&Member| is_unexplained && member.facts.is_some() && member.state.is_serving();
    let peers = status.members.iter().filter(is_useful_peer).collect::<Vec<_>>();
    down.into_iter().chain(peers)
}

/// Returns whether the member has been down for more than `ms`. Excludes a member whose container never ran, since it has no log.
fn is_down_for(member: &Member, ms: i64, now: Timestamp) -> bool {
    let is_failing = matches!(member.state, MemberState::Down | MemberState::NotServing | MemberState::Starting);
    let has_run = member.facts.as_ref().is_some_and(|facts| facts.phase != "Pending" || facts.restarts > 0);
    is_failing && has_run && member.since.is_some_and(|since| since.plus_ms(ms) < now)
}

async fn read_log(services: &Services, status: &EnsembleStatus, member: &Member) {
    let (name, Some(facts)) = (&status.name, &member.facts) else { return };
    let cluster = services.clusters.find(&name.cluster).filter(|cluster| cluster.has_permissions(&[READ_LOG], &name.namespace));
    let Some(cluster) = cluster else { return };
    match cluster.log_tail(&name.namespace, &member.pod, facts.image.as_deref()).await {
        Ok(lines) => {
            let crash_log = log::diagnose(&lines);
            let now = services.clock.now();
            services.state.record_probe(name, &member.pod, now, |probe| {
                probe.bind_to_pod(&facts.uid);
                probe.crash_log = Some((now, crash_log));
            });
        }
        Err(error) => debug!(ensemble = %name, pod = member.pod, %error, "could not read the member's log"),
    }
}

#[cfg(test)]
mod tests {
    use menagerie_state::fixtures::ensemble;

    use super::*;

    fn ids_to_read(status: &EnsembleStatus, now: Timestamp) -> Vec<u8> {
        members_to_read(status, now).map(|member| member.myid).collect()
    }

    #[test]
    fn unexplained_log_is_reread_before_alert() {
        let down = ensemble("orders").voters(3).leader(2).not_serving(3).status();
        let interval = |index: usize, ms| read_interval(&down, &down.members[index], down.members[2].since.unwrap().plus_ms(ms));
        assert_eq!([interval(2, 20_000), interval(2, 61_000), interval(0, 61_000)], [UNEXPLAINED_INTERVAL, READ_INTERVAL, READ_INTERVAL]);
    }

    #[test]
    fn down_member_log_is_read_first_then_peer_logs() {
        let down = ensemble("orders").voters(3).leader(2).not_serving(3).status();
        let later = |ms| down.members[2].since.unwrap().plus_ms(ms);
        assert!(ids_to_read(&down, later(10_000)).is_empty());
        assert_eq!(ids_to_read(&down, later(20_000)), [3]);
        assert_eq!(ids_to_read(&down, later(61_000)), [3, 1, 2]);
        let healthy = ensemble("orders").voters(3).leader(2).status();
        assert!(ids_to_read(&healthy, later(61_000)).is_empty());
    }
}
