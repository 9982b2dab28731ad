//! Clients of an ensemble: who is connected, from which pod, and which znodes would go with them.

use serde::{Deserialize, Serialize};

use crate::{Timestamp, znode::ZnodePath};

/// A session of a client, as the member tells it that it is connected to.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ClientSession {
    /// Its id, as hex.
    pub session: String,
    /// The pod of the member.
    pub member: String,
    /// Address and port that the connection comes from.
    pub address: String,
    /// How long the session outlives its client.
    pub timeout_ms: u32,
    /// Since when it is connected; nothing where the member does not tell.
    pub since: Option<Timestamp>,
    /// Requests since then.
    pub requests: u64,
    /// Requests that wait.
    pub outstanding: u64,
    /// Average time of an answer.
    pub latency_ms: f64,
    /// Watches on data, as far as their znodes may be seen; nothing where the member does not tell, or has too many to list.
    pub watches: Option<u64>,
    /// Ephemeral znodes, as far as they may be seen.
    pub znodes: Vec<ZnodePath>,
    /// The pod that has the address; nothing where Kubernetes knows none, as behind a proxy or on the network of a node.
    pub pod: Option<ClientPod>,
}

/// A pod that a client runs in.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClientPod {
    /// Its namespace.
    pub namespace: String,
    /// Its name.
    pub name: String,
    /// Where it runs.
    pub node: Option<String>,
    /// What makes it anew, like `StatefulSet kafka`.
    pub workload: Option<String>,
}

impl ClientSession {
    /// The address without its port.
    pub fn host(&self) -> &str {
        self.address.rsplit_once(':').map_or(self.address.as_str(), |(host, _)| host.trim_matches(['[', ']']))
    }
}

/// Everybody who is connected to an ensemble.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Clients {
    /// Those with most requests first.
    pub sessions: Vec<ClientSession>,
    /// Members that did not tell theirs.
    pub silent: Vec<String>,
    /// Connections that a member takes from one address; 0 is no limit, and nothing is not known.
    pub most_per_address: Option<u32>,
    /// When they were asked.
    pub at: Timestamp,
}
