//! Groups sessions by workload and pod, the busiest first.

use std::{cmp::Ordering, collections::BTreeMap};

use menagerie_routes::ListQuery;
use menagerie_view::ensemble::{
    client::ClientSession,
    client_load::{ClientHost, ClientOwner, LoadFigures, LoadQuery, Workload},
};

const MAX_WORKLOADS: usize = 100;
const MAX_HOSTS: usize = 20;
const MAX_SESSIONS: usize = 10;
const MAX_ZNODES: usize = 20;
/// The number of workloads that a filter opens.
const MAX_OPENED_BY_FILTER: usize = 5;

/// Returns the first workloads that have matching sessions, and the number of the others.
pub fn group(mut sessions: Vec<ClientSession>, query: &LoadQuery) -> (Vec<Workload>, u64) {
    let filter = ListQuery { q: query.q.clone(), ..ListQuery::default() };
    let has_filter = !filter.q.trim().is_empty();
    if has_filter {
        sessions.retain(|session| is_match(session, &filter));
    }
    let mut owners: BTreeMap<ClientOwner, Vec<ClientSession>> = BTreeMap::new();
    for mut session in sessions {
        if has_filter {
            session.znodes.sort_by_key(|path| !filter.matches(&[path.as_str()]));
        }
        session.znodes.truncate(MAX_ZNODES);
        owners.entry(ClientOwner::of(&session)).or_default().push(session);
    }
    let mut workloads: Vec<Workload> =
        owners.into_iter().map(|(owner, sessions)| to_workload(owner, sessions)).collect();
    workloads.sort_by(|a, b| {
        is_own(a).cmp(&is_own(b)).then_with(|| busiest_first(&a.figures, &b.figures))
    });
    let more = workloads.len().saturating_sub(MAX_WORKLOADS) as u64;
    workloads.truncate(MAX_WORKLOADS);
    let opens_all =
        query.open == LoadQuery::ALL || (has_filter && workloads.len() <= MAX_OPENED_BY_FILTER);
    for workload in &mut workloads {
        if !opens_all && workload.key() != query.open {
            workload.hosts.clear();
        }
    }
    (workloads, more)
}

fn is_match(session: &ClientSession, filter: &ListQuery) -> bool {
    let pod = session.pod.as_ref().map(|pod| {
        let details =
            [pod.workload.as_deref(), pod.node.as_deref()].map(Option::unwrap_or_default).join(" ");
        format!("{}/{} {details}", pod.namespace, pod.name)
    });
    let own = if session.is_own { "Menagerie" } else { "" };
    filter.matches(&[&pod.unwrap_or_default(), own, &session.address, &session.session])
        || session.znodes.iter().any(|path| filter.matches(&[path.as_str()]))
}

fn to_workload(owner: ClientOwner, sessions: Vec<ClientSession>) -> Workload {
    let figures = LoadFigures::sum(sessions.iter());
    let mut addresses: BTreeMap<String, Vec<ClientSession>> = BTreeMap::new();
    for session in sessions {
        addresses.entry(session.host().to_owned()).or_default().push(session);
    }
    let mut hosts: Vec<ClientHost> =
        addresses.into_iter().map(|(address, sessions)| to_host(address, sessions)).collect();
    hosts.sort_by(|a, b| busiest_first(&a.figures, &b.figures));
    let host_count = hosts.len() as u64;
    let most_on_member = hosts.iter().map(|host| host.most_on_member).max().unwrap_or_default();
    hosts.truncate(MAX_HOSTS);
    Workload { owner, figures, host_count, most_on_member, hosts }
}

fn to_host(address: String, mut sessions: Vec<ClientSession>) -> ClientHost {
    let mut by_member: BTreeMap<&str, u64> = BTreeMap::new();
    for session in &sessions {
        *by_member.entry(&session.member).or_default() += 1;
    }
    let most_on_member = by_member.into_values().max().unwrap_or_default();
    let figures = LoadFigures::sum(sessions.iter());
    sessions.sort_by(|a, b| {
        busiest_first(&LoadFigures::sum([a].into_iter()), &LoadFigures::sum([b].into_iter()))
    });
    sessions.truncate(MAX_SESSIONS);
    ClientHost {
        address,
        pod: sessions.first().and_then(|session| session.pod.clone()),
        figures,
        most_on_member,
        sessions,
    }
}

/// Orders by whole requests per second, so that pings don't shuffle idle clients. Among those, the
/// one that holds the most comes first.
fn busiest_first(a: &LoadFigures, b: &LoadFigures) -> Ordering {
    load_rank(b).cmp(&load_rank(a))
}

fn load_rank(figures: &LoadFigures) -> impl Ord {
    let held = figures.watches.unwrap_or_default() + figures.ephemerals.unwrap_or_default();
    (figures.rate.unwrap_or_default() as u64, held, figures.sessions)
}

fn is_own(workload: &Workload) -> bool {
    workload.owner == ClientOwner::Menagerie
}

#[cfg(test)]
mod tests {
    use menagerie_model::ensemble::client::ClientPod;

    use super::*;

    fn session(address: &str, workload: Option<&str>, rate: f64) -> ClientSession {
        let pod = |workload: &str| ClientPod {
            namespace: "shop".into(),
            name: format!("pod-{address}"),
            node: None,
            workload: Some(workload.into()),
            created_at: None,
        };
        ClientSession {
            session: "0x1".into(),
            member: "zk-0".into(),
            address: format!("{address}:4000"),
            timeout_ms: 30_000,
            since: None,
            requests: 0,
            rate: Some(rate),
            write_rate: None,
            reconnects: 0,
            is_own: false,
            user: None,
            outstanding: 0,
            latency_ms: 0.0,
            watches: Some(0),
            ephemerals: Some(0),
            znodes: Vec::new(),
            pod: workload.map(pod),
            uses_tls: None,
        }
    }

    fn sessions() -> Vec<ClientSession> {
        vec![
            ClientSession { is_own: true, ..session("10.0.0.9", None, 900.0) },
            session("10.0.0.1", Some("Job import"), 30.0),
            session("10.0.0.2", Some("Deployment api"), 25.0),
            ClientSession { watches: None, ..session("10.0.0.3", Some("Deployment api"), 20.0) },
            session("192.0.2.1", None, 0.2),
            ClientSession { watches: Some(25_000), ..session("192.0.2.2", None, 0.1) },
        ]
    }

    #[test]
    fn workloads_are_ordered_by_the_sum_of_their_pods() {
        let (workloads, more) = group(
            sessions(),
            &LoadQuery { open: "shop/Deployment api".into(), ..LoadQuery::default() },
        );
        let rows: Vec<_> =
            workloads.iter().map(|workload| (workload.key(), workload.hosts.len())).collect();
        let expected = [
            ("shop/Deployment api", 2),
            ("shop/Job import", 0),
            ("192.0.2.2", 0),
            ("192.0.2.1", 0),
            ("Menagerie", 0),
        ];
        assert_eq!(
            (rows, more),
            (expected.map(|(key, hosts)| (key.to_owned(), hosts)).to_vec(), 0)
        );
        assert_eq!((workloads[0].figures.rate, workloads[0].figures.watches), (Some(45.0), None));
    }

    #[test]
    fn filter_opens_the_workloads_that_match() {
        let (workloads, _) =
            group(sessions(), &LoadQuery { q: "API 10.0.0.3".into(), ..LoadQuery::default() });
        let [Workload { hosts, .. }] = &workloads[..] else { panic!("{workloads:?}") };
        assert_eq!(
            hosts.iter().map(|host| host.address.as_str()).collect::<Vec<_>>(),
            ["10.0.0.3"]
        );
    }

    #[test]
    fn long_lists_are_cut_but_counted() {
        let addresses = (0..150).map(|n| session(&format!("192.0.2.{n}"), None, 0.0));
        let pods = (0..30).map(|n| session(&format!("10.0.0.{n}"), Some("Deployment api"), 1.0));
        let (workloads, more) = group(
            addresses.chain(pods).collect(),
            &LoadQuery { open: LoadQuery::ALL.into(), ..LoadQuery::default() },
        );
        assert_eq!(
            (workloads.len(), more, workloads[0].hosts.len(), workloads[0].host_count),
            (100, 51, 20, 30)
        );
    }
}
