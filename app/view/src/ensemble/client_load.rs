//! The load that clients put on an ensemble: by workload, pod and session, and by top-level path.

use menagerie_model::{Timestamp, ensemble::client::ClientPod, znodes::ZnodePath};
use serde::{Deserialize, Serialize};

use super::client::{ClientSession, Coverage};

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct LoadQuery {
    /// Words that a session's pod, workload, address, ID or ephemeral znodes must contain.
    pub q: String,
    /// The [`Workload::key`] whose pods and sessions are listed, or [`Self::ALL`].
    pub open: String,
    /// Has members list their watches however many they have. It is the time at which that was
    /// offered, in milliseconds.
    pub count_watches: String,
}

impl LoadQuery {
    pub const ALL: &str = "*";
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ClientLoad {
    /// The listed sessions but Menagerie's own, whatever the filter. `None` without any list.
    pub total: Option<LoadFigures>,
    /// The busiest of those that match the filter, with Menagerie last.
    pub workloads: Vec<Workload>,
    /// The number of further ones.
    pub more_workloads: u64,
    /// The busiest top-level znodes that the viewer can see. `None` if no member counts by path.
    pub paths: Option<Vec<PathLoad>>,
    pub watches: Watches,
    pub coverage: Coverage,
    /// A member's connection limit per address. 0 means unlimited, `None` unknown.
    pub max_per_address: Option<u32>,
    pub at: Timestamp,
}

/// The sums over some sessions. A sum is `None` if one of its parts is unknown.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct LoadFigures {
    pub sessions: u64,
    /// Requests per second.
    pub rate: Option<f64>,
    pub write_rate: Option<f64>,
    pub outstanding: u64,
    /// The highest average of a session.
    pub latency_ms: f64,
    pub watches: Option<u64>,
    pub ephemerals: Option<u64>,
    pub reconnects: u64,
}

impl LoadFigures {
    pub fn sum<'a>(sessions: impl Iterator<Item = &'a ClientSession> + Clone) -> Self {
        Self {
            sessions: sessions.clone().count() as u64,
            rate: sessions.clone().map(|session| session.rate).sum(),
            write_rate: sessions.clone().map(|session| session.write_rate).sum(),
            outstanding: sessions.clone().map(|session| session.outstanding).sum(),
            latency_ms: sessions.clone().map(|session| session.latency_ms).fold(0.0, f64::max),
            watches: sessions.clone().map(|session| session.watches).sum(),
            ephemerals: sessions.clone().map(|session| session.ephemerals).sum(),
            reconnects: sessions.map(|session| u64::from(session.reconnects)).sum(),
        }
    }
}

/// The workload, pod or address that a group of clients runs in.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum ClientOwner {
    /// A controller such as `Deployment api`, or `Pod debug` for a pod without one.
    Controller {
        namespace: String,
        name: String,
    },
    /// An address for which Kubernetes knows no pod.
    Address(String),
    Menagerie,
}

impl ClientOwner {
    pub fn of(session: &ClientSession) -> Self {
        match &session.pod {
            _ if session.is_own => Self::Menagerie,
            Some(pod) => Self::Controller {
                namespace: pod.namespace.clone(),
                name: pod.workload.clone().unwrap_or_else(|| format!("Pod {}", pod.name)),
            },
            None => Self::Address(session.host().to_owned()),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Workload {
    pub owner: ClientOwner,
    pub figures: LoadFigures,
    /// The number of its pods or addresses.
    pub host_count: u64,
    /// The most connections that one of them has to one member.
    pub most_on_member: u64,
    /// The busiest of them. Empty unless the workload is open.
    pub hosts: Vec<ClientHost>,
}

impl Workload {
    /// Returns the name that identifies it among the ensemble's clients.
    pub fn key(&self) -> String {
        match &self.owner {
            ClientOwner::Controller { namespace, name } => format!("{namespace}/{name}"),
            ClientOwner::Address(address) => address.clone(),
            ClientOwner::Menagerie => "Menagerie".to_owned(),
        }
    }
}

/// A pod or an address with clients.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ClientHost {
    pub address: String,
    pub pod: Option<ClientPod>,
    pub figures: LoadFigures,
    /// The most connections that it has to one member, which is what `maxClientCnxns` limits.
    pub most_on_member: u64,
    /// The busiest sessions.
    pub sessions: Vec<ClientSession>,
}

/// The requests per second for a top-level znode and everything below it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct PathLoad {
    pub path: ZnodePath,
    pub reads: f64,
    pub writes: f64,
    pub written_bytes: f64,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Watches {
    /// The watches of all kinds and sessions. `None` if a member doesn't report its number.
    pub total: Option<u64>,
    /// Members that have too many watches to be asked for their holders, each with that number.
    pub crowded: Vec<(String, u64)>,
    /// Members that couldn't list their watches.
    pub unlisted: Vec<String>,
    /// Whether the viewer may have the crowded members list them anyway.
    pub can_count: bool,
    /// When they last did, if the sessions' numbers are from then.
    pub counted: Option<WatchCount>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct WatchCount {
    pub at: Timestamp,
    /// How long the slowest member took to list them. It fired no watch for a part of that time.
    pub took_ms: u64,
}
