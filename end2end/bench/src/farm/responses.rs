//! Responses of simulated members. The long ones were recorded from real servers, and only a few
//! values are substituted.

use std::{collections::HashMap, time::Instant};

use crate::fleet::{CLIENT_PORT, Ensemble, Member, Role};

macro_rules! recorded {
    ($name:literal) => {
        include_str!(concat!("../../../../server/zookeeper/src/fixtures/", $name))
    };
}

const NOT_SERVING: &str = "This ZooKeeper instance is not currently serving requests\n";
/// The write rate of every ensemble, so that its counters keep changing.
const TRANSACTIONS_PER_S: u64 = 20;
/// The number of transactions by which a lagging member is behind.
const LAG: u64 = 5_000;

pub struct Responses {
    started: Instant,
    /// The responses to `mntr` and `monitor`, keyed by whether the member is the leader and by
    /// ensemble size.
    metrics: HashMap<(bool, u8), (String, String)>,
}

/// The values that `srvr` and `server_stats` report.
struct Counters {
    version: &'static str,
    mode: &'static str,
    zxid: u64,
    connections: u64,
    znodes: u64,
}

impl Responses {
    pub fn new() -> Self {
        let kinds = Ensemble::all()
            .take(3)
            .flat_map(|ensemble| [(true, ensemble.size()), (false, ensemble.size())]);
        let build_metrics =
            |(is_leader, size)| (mntr(is_leader, size), monitor(&mntr(is_leader, size)));
        Self {
            started: Instant::now(),
            metrics: kinds.map(|kind| (kind, build_metrics(kind))).collect(),
        }
    }

    /// Returns the response to a four-letter command.
    pub fn four_letter(&self, member: Member, command: &[u8; 4]) -> String {
        let Counters { version, mode, zxid, connections, znodes } = self.counters(member);
        match command {
            _ if member.role() == Role::NotServing => NOT_SERVING.into(),
            b"srvr" => format!(
                "Zookeeper version: {version}-7246445ec281f3dbf53dc54e970c914f39713903, built on \
                 2025-08-19 19:53 UTC\nLatency min/avg/max: 0/0.8574/206\nReceived: 422924\nSent: \
                 438112\nConnections: {connections}\nOutstanding: 0\nZxid: {zxid:#x}\nMode: \
                 {mode}\nNode count: {znodes}\n"
            ),
            b"mntr" => self.metrics(member).0.clone(),
            b"conf" => recorded!("3.8.0-leader.conf.txt").into(),
            _ => String::new(),
        }
    }

    /// Returns the response to an AdminServer command.
    pub fn admin(&self, member: Member, command: &str) -> String {
        let Counters { version, mode, zxid, connections, znodes } = self.counters(member);
        match command {
            _ if member.role() == Role::NotServing => {
                recorded!("not-serving.server_stats.json").into()
            }
            "server_stats" => recorded!("3.9.4-follower.server_stats.json")
                .replace("3.9.4", version)
                .replace("follower", mode)
                .replace("4295167344", &zxid.to_string())
                .replace("connections\" : 1", &format!("connections\" : {connections}"))
                .replace("200020", &znodes.to_string()),
            "monitor" => self.metrics(member).1.clone(),
            "configuration" => recorded!("3.8.0-leader.configuration.json").into(),
            "voting_view" => {
                let server = |id| {
                    format!(
                        r#""{id}" : {{ "server_addresses" : [ "zk-{id}:2888" ], "learner_type" : "participant" }}"#
                    )
                };
                let servers: Vec<String> = (1..=member.ensemble.size()).map(server).collect();
                format!(
                    r#"{{ "current_config" : {{ {} }}, "command" : "voting_view", "error" : null }}"#,
                    servers.join(", ")
                )
            }
            _ => {
                format!(r#"{{ "command" : "{command}", "error" : "Unknown command: {command}" }}"#)
            }
        }
    }

    fn metrics(&self, member: Member) -> &(String, String) {
        &self.metrics[&(member.role() == Role::Leader, member.ensemble.size())]
    }

    fn counters(&self, member: Member) -> Counters {
        let number = u64::from(member.ensemble.0);
        let seconds = self.started.elapsed().as_secs();
        Counters {
            version: member.ensemble.version(),
            mode: if member.role() == Role::Leader { "leader" } else { "follower" },
            zxid: (3 << 32) + 100_000 + seconds * TRANSACTIONS_PER_S
                - if member.role() == Role::Lagging { LAG } else { 0 },
            connections: 4 + (number + u64::from(member.ordinal) + seconds / 7) % 5,
            znodes: 1_000 + number * 37,
        }
    }
}

/// Returns the text of `/zookeeper/config`.
pub fn config(ensemble: Ensemble) -> String {
    let name = ensemble.name();
    let namespace = ensemble.namespace();
    let server = |ordinal: u8| {
        let host = if ensemble.is_by_address() {
            format!("{}.{ordinal}", ensemble.network())
        } else {
            format!("{name}-{ordinal}.{name}.{namespace}.svc.cluster.local")
        };
        format!("server.{}={host}:2888:3888:participant;0.0.0.0:{CLIENT_PORT}\n", ordinal + 1)
    };
    (0..ensemble.size()).map(server).chain(["version=100000000".into()]).collect()
}

fn mntr(is_leader: bool, size: u8) -> String {
    let text = if is_leader {
        recorded!("3.8.0-leader.mntr.txt")
    } else {
        recorded!("3.8.0-follower.mntr.txt")
    };
    text.replace("zk_quorum_size\t3", &format!("zk_quorum_size\t{size}"))
        .replace("zk_synced_followers\t2", &format!("zk_synced_followers\t{}", size - 1))
}

/// Converts `mntr` output to JSON, formatted as Jackson does it.
fn monitor(mntr: &str) -> String {
    let pairs = mntr.lines().filter_map(|line| line.strip_prefix("zk_")?.split_once('\t'));
    let line = |(key, value): (&str, &str)| match value.parse::<f64>() {
        Ok(number) if number.is_finite() => format!("  {key:?} : {value},\n"),
        _ => format!("  {key:?} : {value:?},\n"),
    };
    format!(
        "{{\n{}  \"command\" : \"monitor\",\n  \"error\" : null\n}}",
        pairs.map(line).collect::<String>()
    )
}
