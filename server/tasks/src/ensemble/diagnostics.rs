//! Periodically collects the data that forecasts need: each member's clock, its certificate, and
//! how close one client address is to its connection limit.

use std::{
    collections::HashMap,
    sync::Arc,
    time::{Duration, Instant},
};

use futures::{StreamExt, stream};
use menagerie_core::error::LogError;
use menagerie_kubernetes::PodPort;
use menagerie_model::{
    EnsembleName, Member, Timestamp, Uid, ensemble::diagnostics::ConnectionUsage,
};
use menagerie_service::Services;
use menagerie_zookeeper::{admin_server, clients::Connection, validity};
use tokio::time::sleep;
use tokio_util::sync::CancellationToken;

use super::probe::meter::Meter;

/// How often a member is polled while it may be near its connection limit.
const POLL_INTERVAL: Duration = Duration::from_secs(15);
const REQUEST_TIMEOUT: Duration = Duration::from_secs(3);
const MAX_CONCURRENT_POLLS: usize = 8;
/// How often a certificate is read. Each read leaves a line in the server's log.
const CERTIFICATE_INTERVAL: Duration = Duration::from_secs(6 * 3_600);

/// The times at which a pod was last polled and its certificate last read.
#[derive(Clone, Copy)]
struct LastPoll {
    at: Instant,
    certificate_at: Instant,
}

/// Collects diagnostics until cancelled.
pub(crate) async fn run(services: Services, stop: CancellationToken) {
    let interval = Duration::from_secs(services.config.probe.survey_interval_s);
    let mut last_polls: HashMap<Uid, LastPoll> = HashMap::new();
    while !interval.is_zero()
        && stop.run_until_cancelled(sleep(POLL_INTERVAL.min(interval))).await.is_some()
    {
        let previous = std::mem::take(&mut last_polls);
        let mut due = Vec::new();
        for status in services.state.statuses.statuses() {
            let name = Arc::new(status.name.clone());
            for member in &status.members {
                let Some(uid) = member.facts.as_ref().map(|facts| facts.uid.clone()) else {
                    continue;
                };
                let last_poll = previous.get(&uid).copied();
                if let Some(last_poll) = last_poll {
                    last_polls.insert(uid.clone(), last_poll);
                }
                // A TLS-only member without an AdminServer is never seen serving, but its
                // certificate still expires.
                let is_reachable = member.state.is_serving()
                    || services.state.is_tls_only(&status.name, &member.pod, &uid);
                let is_due = last_poll.is_none_or(|last_poll| {
                    last_poll.at.elapsed() >= interval || may_be_near_limit(member)
                });
                if is_reachable && is_due {
                    due.push((name.clone(), uid, last_poll));
                }
            }
        }
        // A whole fleet is due at once. A future and a status for each waiting member would take
        // megabytes.
        let services = &services;
        let polls = stream::iter(due).map(|(name, uid, last_poll)| async move {
            poll_member(services, &name, &uid, last_poll).await
        });
        let results = polls.buffer_unordered(MAX_CONCURRENT_POLLS).collect::<Vec<_>>();
        last_polls.extend(stop.run_until_cancelled(results).await.into_iter().flatten().flatten());
    }
}

/// Returns whether one address would exceed three quarters of the limit if it had opened all
/// connections added since the last poll.
fn may_be_near_limit(member: &Member) -> bool {
    let (Some(counts), Some(current)) = (member.diagnostics.connections, member.clients()) else {
        return false;
    };
    let busiest = counts.busiest + current.saturating_sub(counts.total);
    u64::from(busiest) * 4 > u64::from(counts.limit) * 3
}

async fn poll_member(
    services: &Services,
    name: &EnsembleName,
    uid: &Uid,
    last_poll: Option<LastPoll>,
) -> Option<(Uid, LastPoll)> {
    let status = services.state.statuses.find(name)?.status;
    let member = status
        .members
        .iter()
        .find(|member| member.facts.as_ref().is_some_and(|facts| facts.uid == *uid))?;
    let route = services.clusters.route(&name.cluster)?;
    let observed = services.state.observed(name)?;
    let facts = member.facts.as_deref()?;
    let meter = Meter::default();
    let open = async |port: Option<u16>| {
        let target = PodPort {
            namespace: name.namespace.clone(),
            pod: member.pod.clone(),
            ip: facts.ip.clone(),
            port: port?,
        };
        let stream = route.open_stream_within(&target, REQUEST_TIMEOUT).await;
        Some(meter.track_new(stream.ok_or_debug("could not connect to a member")?))
    };
    let mut diagnostics = member.diagnostics;
    let mut certificate_at =
        last_poll.map_or_else(Instant::now, |last_poll| last_poll.certificate_at);
    let before = services.clock.now();
    if let Some(stream) = open(observed.admin_port).await
        && let Some((limit, remote_time)) =
            admin_server::max_client_connections_and_time(stream, REQUEST_TIMEOUT)
                .await
                .ok_or_debug("could not read the limit of connections")
    {
        diagnostics.clock_offset_s = remote_time
            .map(|remote_time| clock_offset_s(before, remote_time, services.clock.now()));
        let total = member.clients().unwrap_or_default();
        let busiest = if limit == 0 || total <= limit / 2 {
            Some(total)
        } else if let Some(stream) = open(observed.admin_port).await {
            let connections = admin_server::connections(stream, REQUEST_TIMEOUT)
                .await
                .ok_or_debug("could not list the connections");
            connections.map(|connections| max_per_host(&connections))
        } else {
            None
        };
        diagnostics.connections = if limit > 0 {
            busiest.map(|busiest| ConnectionUsage { total, busiest, limit })
        } else {
            None
        };
    }
    let is_overdue =
        diagnostics.certificate.is_some_and(|certificate| certificate.is_overdue(before));
    let is_tls_only = services.state.is_tls_only(name, &member.pod, &facts.uid);
    // Skip certificates that an operator rotates itself by replacing the pods.
    let found_port = services.state.tls_port(name, &member.pod, &facts.uid);
    let port = if facts.replaced_at.is_none() {
        found_port
            .or(observed.startup.secure_port)
            .or(is_tls_only.then_some(observed.client_port_of(&member.pod)))
    } else {
        None
    };
    let is_read_due = diagnostics.certificate.is_none()
        || is_overdue
        || certificate_at.elapsed() > CERTIFICATE_INTERVAL;
    if is_read_due && let Some(stream) = open(port).await {
        diagnostics.certificate =
            validity::fetch(stream, REQUEST_TIMEOUT).await.or(diagnostics.certificate);
        certificate_at = Instant::now();
    }
    services.state.costs.add(name, meter.read(), services.clock.now());
    services.state.record_probe(name, &member.pod, services.clock.now(), |probe| {
        if probe.pod_uid.as_ref() == Some(&facts.uid) {
            diagnostics.usage = probe.diagnostics.usage;
            probe.diagnostics = diagnostics;
        }
    });
    Some((facts.uid.clone(), LastPoll { at: Instant::now(), certificate_at }))
}

/// Returns the offset of a member's clock. It was read between `before` and `after` and truncated
/// to the second, so only the part outside that range counts.
fn clock_offset_s(before: Timestamp, remote_time: Timestamp, after: Timestamp) -> i32 {
    let seconds = after.seconds_until(remote_time) - remote_time.plus_ms(999).seconds_until(before);
    seconds.clamp((-i32::MAX).into(), i32::MAX.into()) as i32
}

fn max_per_host(connections: &[Connection]) -> u32 {
    let mut hosts: HashMap<&str, u32> = HashMap::new();
    for connection in connections {
        let address = connection.address.as_str();
        let host = address.rsplit_once(':').map_or(address, |(host, _)| host);
        *hosts.entry(host).or_default() += 1;
    }
    hosts.into_values().max().unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn slow_response_is_not_clock_skew() {
        let at = Timestamp::from_ms;
        let offset = |remote_time| clock_offset_s(at(100_900), at(remote_time), at(103_500));
        assert_eq!([90_000, 100_000, 103_000, 110_000].map(offset), [-9, 0, 0, 6]);
    }
}
