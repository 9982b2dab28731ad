//! One reading of the members' connections. Rates and reconnects follow from the one before.

use std::collections::HashMap;

use futures::future::join_all;
use menagerie_model::{
    EnsembleStatus, Health, MemberState, Timestamp, ensemble::client::format_session_id,
};
use menagerie_view::ensemble::client::{ClientSession, Coverage};
use menagerie_zookeeper::clients::Connection;
use tokio::time::Instant;

use super::source::MemberSource;
use crate::boxed;

pub struct Reading {
    /// By ID. They lack their pods, and what depends on the viewer.
    pub sessions: HashMap<i64, ClientSession>,
    pub coverage: Coverage,
    pub max_per_address: Option<u32>,
    pub at: Timestamp,
    pub is_first: bool,
    /// When each member answered, by pod.
    answered_at: HashMap<String, Instant>,
}

impl Reading {
    #[boxed]
    pub async fn take(
        status: Option<&EnsembleStatus>,
        sources: &[MemberSource],
        previous: Option<&Self>,
        now: Timestamp,
    ) -> Self {
        let read =
            async |source: &MemberSource| Some((source.connections().await?, Instant::now()));
        let mut reading = Self::empty(previous, now);
        for (source, answer) in sources.iter().zip(join_all(sources.iter().map(read)).await) {
            let Some((connections, answered_at)) = answer else {
                reading.coverage.silent.push(source.pod().to_owned());
                continue;
            };
            reading.add(source.pod(), connections, answered_at, previous);
        }
        reading.coverage.listed = reading.answered_at.len();
        if let Some(status) = status {
            let may_serve = status.members.iter().filter(|member| {
                let is_asked = sources.iter().any(|source| source.pod() == member.pod);
                !is_asked
                    && (member.state.is_serving()
                        || matches!(member.state, MemberState::Unknown | MemberState::ReadOnly))
            });
            reading.coverage.unasked = may_serve.map(|member| member.pod.clone()).collect();
            reading.coverage.knows_members = status.health != Health::Unknown;
        }
        if let Some(source) =
            sources.iter().find(|source| reading.answered_at.contains_key(source.pod()))
        {
            reading.max_per_address = source.max_per_address().await;
        }
        reading
    }

    fn empty(previous: Option<&Self>, at: Timestamp) -> Self {
        let is_first = previous.is_none();
        Self {
            sessions: HashMap::new(),
            coverage: Coverage::default(),
            max_per_address: None,
            at,
            is_first,
            answered_at: HashMap::new(),
        }
    }

    fn add(
        &mut self,
        member: &str,
        connections: Vec<Connection>,
        answered_at: Instant,
        previous: Option<&Self>,
    ) {
        self.answered_at.insert(member.to_owned(), answered_at);
        let elapsed = previous
            .and_then(|previous| previous.answered_at.get(member))
            .map(|before| answered_at.duration_since(*before));
        for connection in connections {
            let id = connection.session;
            let mut session = to_session(member, connection);
            let mut new_requests = session.requests;
            if let Some(before) = previous.and_then(|previous| previous.sessions.get(&id)) {
                let is_same_connection = (&before.member, &before.address, before.since)
                    == (&session.member, &session.address, session.since);
                session.reconnects = before.reconnects + u32::from(!is_same_connection);
                if is_same_connection {
                    // `crst` resets the counter.
                    new_requests =
                        session.requests.checked_sub(before.requests).unwrap_or(session.requests);
                }
            }
            session.rate = elapsed
                .filter(|elapsed| !elapsed.is_zero())
                .map(|elapsed| new_requests as f64 / elapsed.as_secs_f64());
            // A member may still list a connection that its client has given up.
            if self.sessions.get(&id).is_none_or(|other| other.since < session.since) {
                self.sessions.insert(id, session);
            }
        }
    }
}

fn to_session(member: &str, connection: Connection) -> ClientSession {
    ClientSession {
        session: format_session_id(connection.session),
        member: member.to_owned(),
        address: connection.address,
        timeout_ms: connection.timeout_ms,
        since: (connection.since_ms > 0).then(|| Timestamp::from_ms(connection.since_ms)),
        requests: connection.requests,
        rate: None,
        write_rate: None,
        reconnects: 0,
        is_own: false,
        user: None,
        outstanding: connection.outstanding,
        latency_ms: connection.latency_ms,
        ephemerals: None,
        znodes: Vec::new(),
        watches: None,
        pod: None,
        uses_tls: connection.is_secure,
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;

    fn connection(session: i64, port: u16, requests: u64) -> Connection {
        Connection {
            session,
            address: format!("10.0.0.7:{port}"),
            requests,
            ..Connection::default()
        }
    }

    #[test]
    fn rate_counts_only_the_requests_since_the_previous_reading() {
        let start = Instant::now();
        let mut first = Reading::empty(None, Timestamp::from_ms(0));
        first.add(
            "zk-0",
            vec![connection(1, 1, 6_000), connection(2, 2, 10), connection(3, 3, 500)],
            start,
            None,
        );
        assert!(first.sessions.values().all(|session| session.rate.is_none()));

        let later = start + Duration::from_secs(2);
        let mut second = Reading::empty(Some(&first), Timestamp::from_ms(2_000));
        let connections = vec![
            connection(1, 1, 6_000),
            connection(2, 2, 50),
            connection(3, 33, 4),
            connection(4, 4, 8),
        ];
        second.add("zk-0", connections, later, Some(&first));
        second.add("zk-1", vec![connection(5, 5, 9_000)], later, Some(&first));
        let figures =
            [1, 2, 3, 4, 5].map(|id| (second.sessions[&id].rate, second.sessions[&id].reconnects));
        assert_eq!(
            figures,
            [(Some(0.0), 0), (Some(20.0), 0), (Some(2.0), 1), (Some(4.0), 0), (None, 0)]
        );
    }
}
