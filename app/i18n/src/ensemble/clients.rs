//! Messages about an ensemble's clients and the owners of ephemeral znodes.

use menagerie_model::{Timestamp, ensemble::client::KnownClient};

pub struct ClientMessages {
    pub title: &'static str,
    pub caption: &'static str,
    pub unlisted: fn(&[String]) -> String,
    /// Takes the members that weren't asked, which is none if they aren't known.
    pub unasked: fn(&[String]) -> String,
    pub filter: &'static str,
    pub how_to_connect: &'static str,
    pub no_pod: &'static str,
    pub figures_note: &'static str,
    pub more_znodes: &'static str,
    pub none: &'static str,
    pub none_detail: &'static str,
    pub columns: ClientColumns,
    pub watches: &'static str,
    pub own: &'static str,
    pub pods: fn(u64) -> String,
    /// Takes the number of workloads, pods or sessions that aren't listed.
    pub more: fn(u64) -> String,
    pub pause: &'static str,
    /// Shown while refreshes fail.
    pub stale: &'static str,
    /// Takes the members that have many watches, and their total.
    pub crowded: fn(&[String], u64) -> String,
    pub crowded_advice: &'static str,
    pub crowded_forbidden: &'static str,
    pub count_watches: &'static str,
    /// Takes the time of the count, and its duration in milliseconds.
    pub counted: fn(Timestamp, u64) -> String,
    pub watches_unlisted: fn(&[String]) -> String,
    pub paths: &'static str,
    pub path_columns: PathColumns,
    pub paths_idle: &'static str,
    pub paths_unknown: &'static str,
    /// Takes the number of connections from one address to a member, and its limit.
    pub connections: fn(u64, u32) -> String,
    pub latency: fn(f64) -> String,
    pub znodes: fn(u64) -> String,
    /// The first label in a znode's chain of owners: client, pod, workload.
    pub client: &'static str,
    pub pod: &'static str,
    pub workload: &'static str,
    pub user: &'static str,
    pub last_seen: &'static str,
    /// Names the client behind a session, or says that it was never seen. Takes the session's ID.
    pub known_client: fn(&str, Option<&KnownClient>) -> String,
    pub unknown_client: fn(&str) -> String,
    pub connected_to: fn(&str) -> String,
    pub on_node: fn(&str) -> String,
    pub session_timeout: fn(u32) -> String,
    /// Shown when no client is connected with the owning session.
    pub disconnected: &'static str,
    /// Takes the number of znodes that are deleted if the client stops, and its session timeout in
    /// milliseconds.
    pub expiry_note: fn(u64, u32) -> String,
}

pub struct PathColumns {
    pub path: &'static str,
    pub reads: &'static str,
    pub writes: &'static str,
    pub written_bytes: &'static str,
}

pub struct ClientColumns {
    pub client: &'static str,
    pub sessions: &'static str,
    pub requests: &'static str,
    pub writes: &'static str,
    pub waiting: &'static str,
    pub latency: &'static str,
    pub data_watches: &'static str,
    pub ephemerals: &'static str,
    pub reconnects: &'static str,
}
