//! Who is connected to an ensemble, and who holds a znode.

/// Their words.
pub struct ClientsWords {
    pub title: &'static str,
    pub caption: &'static str,
    /// Clients and sessions.
    pub count: fn(u64, u64) -> String,
    pub silent: fn(&[String]) -> String,
    pub none: &'static str,
    pub none_why: &'static str,
    /// Client, workload, connections, requests, waiting, latency, znodes.
    pub columns: [&'static str; 8],
    /// Connections to a member, of how many that it takes from one address.
    pub of: fn(u64, Option<u32>) -> String,
    pub latency: fn(f64) -> String,
    pub znodes: fn(u64) -> String,
    /// The chain of who holds a znode.
    pub client: &'static str,
    pub pod: &'static str,
    pub workload: &'static str,
    pub via: fn(&str) -> String,
    pub on_node: fn(&str) -> String,
    pub lasts: fn(u32) -> String,
    /// Nobody is connected with that session.
    pub gone: &'static str,
    /// What goes with the client: so many znodes after so many milliseconds.
    pub vanish: fn(u64, u32) -> String,
}
