//! Parses a server's clients and their ephemeral znodes, from the AdminServer (`connections`,
//! `dump`) or four-letter commands (`cons`, `dump`).

mod paths;

use std::collections::HashMap;

use menagerie_model::ensemble::client::parse_session_id;
use serde::Deserialize;

pub use self::paths::{PathsBySession, SessionPaths};

/// A connection with a session.
#[derive(Clone, Debug, Default, PartialEq, Deserialize)]
pub struct Connection {
    #[serde(rename = "remote_socket_address")]
    pub address: String,
    #[serde(rename = "session_id")]
    pub session: i64,
    #[serde(rename = "session_timeout")]
    pub timeout_ms: u32,
    /// Milliseconds since the epoch; 0 if not reported.
    #[serde(rename = "established")]
    pub since_ms: i64,
    #[serde(rename = "packets_received")]
    pub requests: u64,
    #[serde(rename = "outstanding_requests")]
    pub outstanding: u64,
    #[serde(rename = "avg_latency")]
    pub latency_ms: f64,
    /// Whether it is on the secure client port. Only the AdminServer tells.
    #[serde(skip)]
    pub is_secure: Option<bool>,
}

/// The AdminServer's `connections`.
#[derive(Deserialize)]
pub struct Connections {
    connections: Vec<Connection>,
    #[serde(default)]
    secure_connections: Vec<Connection>,
}

impl Connections {
    pub fn into_sessions(self) -> Vec<Connection> {
        let mark = |list: Vec<Connection>, is_secure| {
            list.into_iter()
                .map(move |connection| Connection { is_secure: Some(is_secure), ..connection })
        };
        mark(self.connections, false)
            .chain(mark(self.secure_connections, true))
            .filter(|connection| connection.session != 0)
            .collect()
    }
}

/// The AdminServer's `watch_summary`.
#[derive(Deserialize)]
pub struct WatchSummary {
    pub num_total_watches: u64,
}

/// Parses the output of `cons`. Skips connections without a session, such as those of four-letter
/// commands.
pub fn parse_cons(text: &str) -> Vec<Connection> {
    text.lines().filter_map(parse_connection).collect()
}

fn parse_connection(line: &str) -> Option<Connection> {
    // An IPv6 address may have its own brackets.
    let (from, fields) = line.trim().strip_prefix('/')?.split_once('(')?;
    let (address, _) = from.rsplit_once('[')?;
    let fields: HashMap<&str, &str> =
        fields.trim_end_matches(')').split(',').filter_map(|pair| pair.split_once('=')).collect();
    let number =
        |key: &str| fields.get(key).and_then(|value| value.parse::<i64>().ok()).unwrap_or_default();
    Some(Connection {
        address: address.to_owned(),
        session: parse_session_id(fields.get("sid")?).filter(|id| *id != 0)?,
        timeout_ms: number("to") as u32,
        since_ms: number("est"),
        requests: number("recved").unsigned_abs(),
        outstanding: number("queued").unsigned_abs(),
        latency_ms: number("avglat") as f64,
        is_secure: None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cons_matches_admin_server() {
        let admin: Connections =
            serde_json::from_str(include_str!("fixtures/3.8.0-follower.connections.json")).unwrap();
        let parsed = parse_cons(include_str!("fixtures/3.8.0-follower.cons.txt"));
        let admin = admin.into_sessions();
        assert_eq!(
            Vec::from_iter(
                parsed
                    .into_iter()
                    .map(|connection| Connection { is_secure: Some(false), ..connection })
            ),
            admin
        );
        assert_eq!(
            (admin[0].address.as_str(), admin[0].session, admin[0].timeout_ms),
            ("127.0.0.1:47776", 0x0100_002d_52c2_0001, 30_000)
        );
    }

    #[test]
    fn cons_parses_ipv6_and_skips_other_text() {
        let address = |from: &str| {
            parse_cons(&format!(" /{from}[1](queued=0,recved=17,sent=17,sid=0x1,to=30000)"))[0]
                .address
                .clone()
        };
        assert_eq!(
            (address("[::1]:47776").as_str(), address("0:0:0:0:0:0:0:1:47776").as_str()),
            ("[::1]:47776", "0:0:0:0:0:0:0:1:47776")
        );
        assert!(parse_cons("cons is not executed because it is not in the whitelist.").is_empty());
    }
}
