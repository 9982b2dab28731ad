//! Periodically collects the data that forecasts need: each member's clock, its certificate, and how close one client address is to its
//! connection limit.

use std::{
    collections::HashMap,
    sync::Arc,
    time::{Duration, Instant},
};

use futures::{StreamExt, stream};
use menagerie_kubernetes::Place;
use menagerie_model::{EnsembleName, Member, Timestamp, ensemble::survey::Crowd};
use menagerie_service::Services;
use menagerie_zookeeper::{admin_server, clients::Connection, validity};
use tokio::time::{sleep, timeout};
use tokio_util::sync::CancellationToken;

use super::probe::meter::Meter;

/// How often a member is polled while it may be near its connection limit.
const LOOK: Duration = Duration::from_secs(15);
const LIMIT: Duration = Duration::from_secs(3);
const AT_ONCE: usize = 8;
/// How often a certificate is read. Each read leaves a line in the server's log.
const CERTIFICATE_AGAIN: Duration = Duration::from_secs(6 * 3_600);

/// The times at which a pod was last polled and its certificate last read.
#[derive(Clone, Copy)]
struct Asked {
    at: Instant,
    for_certificate: Instant,
}

/// Collects diagnostics until cancelled.
pub(crate) async fn run(services: Arc<Services>, stop: CancellationToken) {
    let every = Duration::from_secs(services.config.probe.survey_interval_s);
    let mut known: HashMap<String, Asked> = HashMap::new();
    while !every.is_zero() && stop.run_until_cancelled(sleep(LOOK.min(every))).await.is_some() {
        let (before, mut visits) = (std::mem::take(&mut known), Vec::new());
        for status in services.present.board.statuses() {
            for (index, member) in status.members.iter().enumerate() {
                let Some(uid) = member.facts.as_ref().map(|facts| facts.uid.clone()) else { continue };
                let asked = before.get(&uid).copied();
                known.extend(asked.map(|asked| (uid.clone(), asked)));
                // A TLS-only member without an AdminServer is never seen serving, but its certificate still expires.
                let is_there = member.state.serves() || services.present.is_tls_only(&status.name, &member.pod, &uid);
                if is_there && asked.is_none_or(|asked| asked.at.elapsed() >= every || may_be_crowded(member)) {
                    let (services, status) = (services.clone(), status.clone());
                    visits.push(async move { visit(&services, &status.name, &status.members[index], asked).await });
                }
            }
        }
        let visited = stream::iter(visits).buffer_unordered(AT_ONCE).collect::<Vec<_>>();
        known.extend(stop.run_until_cancelled(visited).await.into_iter().flatten().flatten());
    }
}

/// Returns whether one address would exceed three quarters of the limit if it had opened all connections added since the last poll.
fn may_be_crowded(member: &Member) -> bool {
    let is_near = |(crowd, now): (Crowd, u32)| u64::from(crowd.busiest + now.saturating_sub(crowd.all)) * 4 > u64::from(crowd.limit) * 3;
    member.survey.crowd.zip(member.clients()).is_some_and(is_near)
}

async fn visit(services: &Services, name: &EnsembleName, member: &Member, asked: Option<Asked>) -> Option<(String, Asked)> {
    let (cluster, observed, facts) = (services.clusters.find(&name.cluster)?, services.present.observed(name)?, member.facts.as_ref()?);
    let meter = Meter::default();
    let open = async |port: Option<u16>| {
        let place = Place { namespace: name.namespace.clone(), pod: member.pod.clone(), ip: facts.ip.clone(), port: port? };
        Some(meter.on(timeout(LIMIT, cluster.open(&place)).await.ok()?.ok()?))
    };
    let (mut found, mut for_certificate) = (member.survey, asked.map_or_else(Instant::now, |asked| asked.for_certificate));
    let before = services.clock.now();
    if let Some(stream) = open(observed.admin_port).await
        && let Ok((limit, theirs)) = admin_server::limit_and_time(stream, LIMIT).await
    {
        found.clock_offset_s = theirs.map(|theirs| offset_s(before, theirs, services.clock.now()));
        let all = member.clients().unwrap_or_default();
        let busiest = match limit > 0 && all > limit / 2 {
            true => async { Some(busiest(&admin_server::connections(open(observed.admin_port).await?, LIMIT).await.ok()?)) }.await,
            false => Some(all),
        };
        found.crowd = busiest.filter(|_| limit > 0).map(|busiest| Crowd { all, busiest, limit });
    }
    let is_overdue = found.certificate.is_some_and(|one| one.is_overdue(before));
    let is_tls_only = services.present.is_tls_only(name, &member.pod, &facts.uid);
    // Skip certificates that an operator rotates itself by replacing the pods.
    let found_port = services.present.tls_port(name, &member.pod, &facts.uid);
    let port =
        found_port.or(observed.startup.secure_port).or(is_tls_only.then_some(observed.client_port)).filter(|_| facts.replaced_at.is_none());
    if (found.certificate.is_none() || is_overdue || for_certificate.elapsed() > CERTIFICATE_AGAIN)
        && let Some(stream) = open(port).await
    {
        (found.certificate, for_certificate) = (validity::shown(stream, LIMIT).await.or(found.certificate), Instant::now());
    }
    services.present.costs.add(name, meter.read(), services.clock.now());
    services.present.probed(name, &member.pod, services.clock.now(), |memory| {
        if memory.pod_uid.as_ref() == Some(&facts.uid) {
            found.usage = memory.survey.usage;
            memory.survey = found;
        }
    });
    Some((facts.uid.clone(), Asked { at: Instant::now(), for_certificate }))
}

/// Returns the offset of a member's clock. It was read between `before` and `after` and truncated to the second, so only the part outside
/// that range counts.
fn offset_s(before: Timestamp, theirs: Timestamp, after: Timestamp) -> i32 {
    let seconds = after.seconds_until(theirs) - theirs.plus_ms(999).seconds_until(before);
    seconds.clamp((-i32::MAX).into(), i32::MAX.into()) as i32
}

fn busiest(connections: &[Connection]) -> u32 {
    let mut hosts: HashMap<&str, u32> = HashMap::new();
    for connection in connections {
        *hosts.entry(connection.address.rsplit_once(':').map_or(&connection.address, |(host, _)| host)).or_default() += 1;
    }
    hosts.into_values().max().unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn slow_response_is_not_clock_skew() {
        let at = Timestamp::from_ms;
        let offset = |theirs| offset_s(at(100_900), at(theirs), at(103_500));
        assert_eq!([90_000, 100_000, 103_000, 110_000].map(offset), [-9, 0, 0, 6]);
    }
}
