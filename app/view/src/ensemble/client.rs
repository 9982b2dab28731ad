//! The sessions of an ensemble's clients.

use menagerie_model::{Timestamp, ensemble::client::ClientPod, znodes::ZnodePath};
use serde::{Deserialize, Serialize};

/// A client session, as reported by the member that it is connected to.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ClientSession {
    /// The session ID in hex.
    pub session: String,
    /// The pod of the member.
    pub member: String,
    /// Address and port that the connection comes from.
    pub address: String,
    /// How long the session outlives its client.
    pub timeout_ms: u32,
    /// When the client connected. `None` if the member doesn't report it.
    pub since: Option<Timestamp>,
    /// Number of requests on this connection.
    pub requests: u64,
    /// Requests per second between the last two readings, pings included. `None` without an earlier
    /// reading of its member.
    pub rate: Option<f64>,
    /// Writes per second in the last minute whose logs are shipped. `None` without those, or if the
    /// viewer may not read every znode.
    pub write_rate: Option<f64>,
    /// How often the session has moved to another connection while the list was being read.
    pub reconnects: u32,
    /// Whether Menagerie opened the session.
    pub is_own: bool,
    /// The names that it has logged in with, if a member has logged them.
    pub user: Option<String>,
    /// Number of queued requests.
    pub outstanding: u64,
    /// Average response time.
    pub latency_ms: f64,
    /// Number of data watches on znodes that the viewer can see. `None` if the member doesn't
    /// report watches or has too many to list.
    pub watches: Option<u64>,
    /// The number of its ephemeral znodes that the viewer can see. `None` if they couldn't be
    /// counted.
    pub ephemerals: Option<u64>,
    /// The first of those znodes.
    pub znodes: Vec<ZnodePath>,
    /// The pod with the client's address. `None` if there is none, as with a proxy or the host
    /// network.
    pub pod: Option<ClientPod>,
    /// Whether it is connected to a separate TLS port. `None` if the member doesn't report that.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub uses_tls: Option<bool>,
}

impl ClientSession {
    /// Returns the address without its port.
    pub fn host(&self) -> &str {
        self.address
            .rsplit_once(':')
            .map_or(self.address.as_str(), |(host, _)| host.trim_matches(['[', ']']))
    }
}

/// All client sessions of an ensemble.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Clients {
    /// Sorted by number of requests, descending.
    pub sessions: Vec<ClientSession>,
    pub coverage: Coverage,
    /// A member's connection limit per address. 0 means unlimited, `None` unknown.
    pub max_per_address: Option<u32>,
    /// When the members were queried.
    pub at: Timestamp,
}

/// Which members a list of sessions is from. One that doesn't serve has none.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Coverage {
    /// The number of members that have listed theirs.
    pub listed: usize,
    /// The pods of those that were asked, and didn't.
    pub silent: Vec<String>,
    /// The pods of those that may serve, but weren't asked, because the polls don't show that.
    pub unasked: Vec<String>,
    /// Whether the ensemble is known to have no further members.
    pub knows_members: bool,
}

impl Coverage {
    /// Returns whether a session that the list lacks isn't connected.
    pub const fn is_complete(&self) -> bool {
        self.knows_members && self.silent.is_empty() && self.unasked.is_empty()
    }

    /// Returns whether the list has all clients. While no member serves, they may only be waiting.
    pub const fn has_all_clients(&self) -> bool {
        self.is_complete() && self.listed > 0
    }

    /// Returns whether nothing is known about the clients.
    pub const fn is_empty(&self) -> bool {
        self.listed == 0 && !self.is_complete()
    }
}

/// The clients of an ensemble, without Menagerie.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Connected {
    pub clients: Vec<ConnectedClient>,
    /// Whether every member has listed its sessions, and all clients fit into the list.
    pub is_complete: bool,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ConnectedClient {
    /// A workload as `namespace/name`, or an IP address.
    pub name: String,
    pub sessions: u64,
    pub ephemerals: Option<u64>,
}
