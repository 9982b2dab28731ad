//! Inspects members that are unwell: reads their logs and, where that is permitted, looks into
//! their containers.
//!
//! A healthy ensemble costs nothing. Each pod is inspected every ten seconds while its cause is
//! sought, and then twice a minute. Serving members are inspected only if they are slow, or if
//! another member's cause stays unknown.

#[cfg(test)]
mod recorded;

use std::{
    collections::HashMap,
    io,
    time::{Duration, Instant},
};

use menagerie_core::observed::Inspection;
use menagerie_kubernetes::{Cluster, LogRequest, READ_LOG};
use menagerie_model::{
    EnsembleName, EnsembleStatus, Member, MemberState, ServerFault, Timestamp, Uid,
    actions::restore::EXEC, ensemble::member::PodFacts, timestamp::MINUTE,
};
use menagerie_service::Services;
use menagerie_zookeeper::{inspection, log::LogScanner};
use tokio::time::{sleep, timeout};
use tokio_util::{sync::CancellationToken, task::AbortOnDropHandle};
use tracing::debug;

/// How often the inspections that are due start.
const POLL_INTERVAL: Duration = Duration::from_secs(3);
const MAX_CONCURRENT_INSPECTIONS: usize = 12;
const INTERVAL: Duration = Duration::from_secs(30);
/// The interval for the first [`SEARCH_MS`]. A log read during the server's startup doesn't show
/// the cause.
const SEARCH_INTERVAL: Duration = Duration::from_secs(10);
const SEARCH_MS: i64 = 2 * MINUTE;
/// The downtime after which a member is inspected. A normal restart takes less.
const MIN_DOWNTIME_MS: i64 = 15_000;
/// A member that serves for seconds between its failures is never out for long. A rolling restart
/// makes it drop out at most twice.
const MIN_DROPOUTS: u8 = 3;
/// The downtime after which the other members are inspected too.
const LONG_DOWNTIME_MS: i64 = 40_000;
/// Leaves room for stack traces, which are long.
const TAIL_LINES: u32 = 1_000;
/// Older lines don't explain the current state. Kubernetes waits up to five minutes between
/// restarts.
const MAX_LOG_AGE_MS: i64 = 10 * MINUTE;
const LOG_TIMEOUT: Duration = Duration::from_secs(15);

/// Inspects members until cancelled.
pub(crate) async fn run(services: Services, stop: CancellationToken) {
    // Both are keyed by pod UID.
    let mut inspected_at: HashMap<Uid, Instant> = HashMap::new();
    let mut running: HashMap<Uid, AbortOnDropHandle<()>> = HashMap::new();
    while stop.run_until_cancelled(sleep(POLL_INTERVAL)).await.is_some() {
        running.retain(|_, task| !task.is_finished());
        let statuses = services.state.statuses.statuses();
        let now = services.clock.now();
        let mut previous = std::mem::take(&mut inspected_at);
        let mut due = Vec::new();
        for status in &statuses {
            for (member, facts) in members_to_inspect(status, now) {
                let last = previous.remove_entry(&facts.uid);
                let at = last.as_ref().map(|(_, at)| *at);
                inspected_at.extend(last);
                if !running.contains_key(&facts.uid)
                    && at.is_none_or(|at| at.elapsed() >= interval(status, member, now))
                {
                    due.push((at, status, member, facts));
                }
            }
        }
        // In an outage of a whole fleet, each gets its turn. A pod that is slow to answer holds up
        // no other.
        due.sort_by_key(|(at, ..)| *at);
        due.truncate(MAX_CONCURRENT_INSPECTIONS - running.len());
        for (_, status, member, facts) in due {
            let uid = facts.uid.clone();
            let (services, status, member, facts) =
                (services.clone(), status.clone(), member.clone(), facts.clone());
            let task =
                tokio::spawn(async move { inspect(&services, &status, &member, &facts).await });
            inspected_at.insert(uid.clone(), Instant::now());
            running.insert(uid, AbortOnDropHandle::new(task));
        }
    }
}

fn interval(status: &EnsembleStatus, member: &Member, now: Timestamp) -> Duration {
    // A cause that only an exit code has given doesn't end the search.
    let is_sought = if member.state.is_serving() {
        member.is_sluggish(now) && status.fault_of(member.myid).is_none()
    } else {
        !member.is_out_for(SEARCH_MS, now)
    };
    if is_sought { SEARCH_INTERVAL } else { INTERVAL }
}

/// Returns the members whose pods may show a cause. Leaves out those whose container never ran.
fn members_to_inspect(
    status: &EnsembleStatus,
    now: Timestamp,
) -> impl Iterator<Item = (&Member, &PodFacts)> {
    let needs_peers = status.members.iter().any(|member| {
        // A peer's log may be the only evidence for these.
        let is_known = status
            .fault_of(member.myid)
            .is_some_and(|fault| !matches!(fault, ServerFault::AddressOutdated { .. }));
        member.state == MemberState::NotServing
            && member.is_out_for(LONG_DOWNTIME_MS, now)
            && !is_known
    });
    status.members.iter().filter_map(move |member| {
        let facts = member.facts.as_deref().filter(|facts| {
            !facts.terminating && (facts.phase != "Pending" || facts.restarts > 0)
        })?;
        let is_failing =
            member.is_out_for(MIN_DOWNTIME_MS, now) || member.diagnostics.dropouts >= MIN_DROPOUTS;
        let is_unwell =
            is_failing || member.is_sluggish(now) || status.fault_of(member.myid).is_some();
        (is_unwell || needs_peers && member.state.is_serving()).then_some((member, facts))
    })
}

async fn inspect(services: &Services, status: &EnsembleStatus, member: &Member, facts: &PodFacts) {
    let name = &status.name;
    let Some(cluster) = services.clusters.find(&name.cluster) else { return };
    let (mut inspection, recovered_at) =
        services.state.inspection_of(name, &member.pod, &facts.uid);
    if cluster.has_permissions(&[READ_LOG], &name.namespace) {
        let now = services.clock.now();
        let since = recovered_at
            .map(|at| at.plus_ms(-Inspection::CLOCK_SLACK_MS))
            .max(inspection.log_until)
            .max(Some(now.plus_ms(-MAX_LOG_AGE_MS)));
        let request = LogRequest {
            pod: &member.pod,
            image: facts.image.as_deref(),
            previous: false,
            tail: TAIL_LINES,
            since,
        };
        match read_logs(&cluster, &name.namespace, request, facts.restarts, &inspection).await {
            Ok(read) => {
                inspection = Inspection { log_read_at: Some(now), restarts: facts.restarts, ..read }
            }
            Err(error) => {
                debug!(
                    ensemble = %name,
                    pod = member.pod,
                    %error,
                    "could not read the member's log"
                )
            }
        }
    }
    // Planned work stops members all the time, but briefly.
    let is_planned =
        status.maintenance.is_some() && !member.is_out_for(LONG_DOWNTIME_MS, services.clock.now());
    let may_enter = !is_planned
        && (member.state != MemberState::Down
            || facts.phase == "Running" && facts.started_at.is_some())
        && cluster.has_permissions(&[EXEC], &name.namespace);
    let mut files = Vec::new();
    if may_enter {
        // Entering a pod that is starved takes long.
        record(services, name, member, facts, inspection.clone());
        match cluster
            .container(&name.namespace, &member.pod, facts.image.as_deref())
            .inspect()
            .await
        {
            Ok(report) => files = inspection::parse(&report, services.clock.now()),
            Err(error) => {
                debug!(
                    ensemble = %name,
                    pod = member.pod,
                    %error,
                    "could not inspect the member's container"
                )
            }
        }
    }
    inspection.set_files(files);
    record(services, name, member, facts, inspection);
}

fn record(
    services: &Services,
    name: &EnsembleName,
    member: &Member,
    facts: &PodFacts,
    inspection: Inspection,
) {
    if services
        .state
        .update_probe_of(name, &member.pod, &facts.uid, |probe| {
            probe.inspection = Some(Box::new(inspection))
        })
        .is_some()
    {
        services.state.refresh(name, services.clock.now());
    }
}

/// Adds the new lines of the container's log. If it has restarted, they follow those of its
/// predecessor, which has the cause of a crash.
async fn read_logs(
    cluster: &Cluster,
    namespace: &str,
    request: LogRequest<'_>,
    restarts: u32,
    known: &Inspection,
) -> io::Result<Inspection> {
    let mut scanner = LogScanner::new(known.clone());
    if restarts > known.restarts {
        // Kubernetes garbage-collects terminated containers.
        if let Err(error) =
            scan(cluster, namespace, &LogRequest { previous: true, ..request }, &mut scanner).await
        {
            debug!(pod = request.pod, %error, "could not read the log of the previous container");
        }
    }
    scan(cluster, namespace, &request, &mut scanner).await?;
    Ok(scanner.finish())
}

async fn scan(
    cluster: &Cluster,
    namespace: &str,
    request: &LogRequest<'_>,
    scanner: &mut LogScanner,
) -> io::Result<()> {
    timeout(LOG_TIMEOUT, cluster.visit_log_lines(namespace, request, |line| scanner.push(line)))
        .await?
}

#[cfg(test)]
mod tests {
    use menagerie_state::projection::fixtures::{EnsembleFixture, ensemble};

    use super::*;

    fn ids_to_inspect(status: &EnsembleStatus, now: Timestamp) -> Vec<u16> {
        members_to_inspect(status, now).map(|(member, _)| member.myid).collect()
    }

    #[test]
    fn member_without_a_cause_is_inspected_more_often_at_first() {
        let down = ensemble("orders").voters(3).leader(2).not_serving(3).status();
        let interval = |index: usize, ms| {
            interval(&down, &down.members[index], down.members[2].since.unwrap().plus_ms(ms))
        };
        assert_eq!(
            [interval(2, 20_000), interval(2, 121_000), interval(0, 61_000)],
            [SEARCH_INTERVAL, INTERVAL, INTERVAL]
        );
    }

    #[test]
    fn member_that_keeps_dropping_out_is_inspected_until_it_has_served_for_a_while() {
        let serve =
            |fixture: EnsembleFixture, ms| fixture.later(ms).leader(2).follower(1).follower(3);
        let drop_out = |fixture: EnsembleFixture| serve(fixture.later(2_000).not_serving(3), 2_000);
        let inspected =
            |fixture: &EnsembleFixture| ids_to_inspect(&fixture.status(), fixture.time());
        let twice = drop_out(drop_out(ensemble("orders").voters(3).leader(2)));
        assert!(inspected(&twice).is_empty());
        let thrice = drop_out(twice);
        assert_eq!(inspected(&thrice), [3]);
        assert!(inspected(&serve(thrice, 20_000)).is_empty());
    }

    #[test]
    fn peers_are_inspected_later_and_a_healthy_ensemble_never() {
        let down = ensemble("orders").voters(3).leader(2).not_serving(3).status();
        let later = |ms| down.members[2].since.unwrap().plus_ms(ms);
        assert!(ids_to_inspect(&down, later(10_000)).is_empty());
        assert_eq!(ids_to_inspect(&down, later(20_000)), [3]);
        assert_eq!(ids_to_inspect(&down, later(61_000)), [1, 2, 3]);
        let healthy = ensemble("orders").voters(3).leader(2).status();
        assert!(ids_to_inspect(&healthy, later(61_000)).is_empty());
    }
}
