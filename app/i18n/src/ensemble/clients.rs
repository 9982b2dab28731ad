//! Messages about an ensemble's clients and the owners of ephemeral znodes.

pub struct ClientMessages {
    pub title: &'static str,
    pub caption: &'static str,
    pub unlisted: fn(&[String]) -> String,
    pub filter: &'static str,
    pub how_to_connect: &'static str,
    pub no_pod: &'static str,
    pub limit_note: &'static str,
    pub more_znodes: &'static str,
    pub none: &'static str,
    pub none_detail: &'static str,
    /// The headings: client, sessions, most on one member, data watches, requests, waiting, latency, ephemeral znodes.
    pub columns: [&'static str; 8],
    /// Takes the number of connections to a member and its limit per client address.
    pub connections: fn(u64, Option<u32>) -> String,
    pub latency: fn(f64) -> String,
    pub znodes: fn(u64) -> String,
    /// The first label in a znode's chain of owners: client, pod, workload.
    pub client: &'static str,
    pub pod: &'static str,
    pub workload: &'static str,
    pub connected_to: fn(&str) -> String,
    pub on_node: fn(&str) -> String,
    pub session_timeout: fn(u32) -> String,
    /// Shown when no client is connected with the owning session.
    pub disconnected: &'static str,
    /// Takes the number of znodes that are deleted if the client stops, and its session timeout in milliseconds.
    pub expiry_note: fn(u64, u32) -> String,
}

/// Interprets `maxClientCnxns`, where 0 means no limit.
pub(crate) fn connection_limit(max: Option<u32>) -> Option<u32> {
    max.filter(|max| *max > 0)
}
