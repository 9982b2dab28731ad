//! The members of an ensemble.

use menagerie_model::ensemble::member::{MemberState, PeerType, Source};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::Time;

/// A ZooKeeper server in an ensemble. The values it reported are as of `askedAt`.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "myid": 1,
        "pod": "zk-orders-0",
        "votes": true,
        "state": "follower",
        "behind": 0,
        "zxid": "0x100000042",
        "latencyAvgMs": 0.4,
        "connections": 4,
        "outstanding": 0,
        "version": "3.9.4",
        "askedAt": "2026-11-25T14:02:17Z",
        "askedBy": "srvr",
        "node": "worker-1",
        "ready": true,
        "restarts": 0,
        "volume": "data-zk-orders-0",
        "dataOutlivesPod": true
    })
)]
pub struct Member {
    /// The server's ID, from its file `myid`.
    pub myid: u16,
    #[schema(example = "zk-orders-0")]
    pub pod: String,
    /// Whether it votes; observers do not.
    pub votes: bool,
    /// `leader`, `follower`, `observer`, `standalone`, `read_only`, `not_serving`, `starting`,
    /// `down`, `unknown` or `stopped`.
    #[schema(value_type = String, example = "follower")]
    pub state: MemberState,
    /// The number of transactions behind the leader; null if the epochs differ, because the
    /// difference is then meaningless.
    pub behind: Option<u32>,
    #[schema(example = "0x100000042")]
    pub zxid: Option<String>,
    /// The average request latency in milliseconds.
    pub latency_avg_ms: Option<f64>,
    pub connections: Option<u32>,
    pub outstanding: Option<u64>,
    pub version: Option<String>,
    /// When the member last responded to a poll.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub asked_at: Option<Time>,
    /// How the member was polled: `srvr`, `mntr` or `admin_server`.
    #[schema(value_type = Option<String>)]
    pub asked_by: Option<Source>,
    pub node: Option<String>,
    /// The pod's Ready condition. It does not imply that the member is serving.
    pub ready: Option<bool>,
    pub restarts: Option<u32>,
    /// The PersistentVolumeClaim of the data volume.
    pub volume: Option<String>,
    /// Whether the data and transaction log survive a pod replacement; null if unknown.
    pub data_outlives_pod: Option<bool>,
}

impl From<menagerie_model::Member> for Member {
    fn from(member: menagerie_model::Member) -> Self {
        let srvr = member.srvr.as_ref();
        let facts = member.pod_facts();
        let stats = srvr.map(|sample| &sample.value);
        Self {
            myid: member.myid,
            votes: member.peer_type == PeerType::Participant,
            state: member.state,
            behind: member.behind,
            zxid: stats.map(|srvr| srvr.zxid.to_string()),
            latency_avg_ms: stats.map(|srvr| srvr.latency_avg_ms),
            connections: stats.map(|srvr| srvr.connections),
            outstanding: stats.map(|srvr| srvr.outstanding),
            version: stats.map(|srvr| srvr.version.clone()),
            asked_at: srvr.map(|sample| sample.at.into()),
            asked_by: srvr.map(|sample| sample.from),
            node: facts.and_then(|facts| facts.node.clone()),
            ready: facts.map(|facts| facts.ready),
            restarts: facts.map(|facts| facts.restarts),
            data_outlives_pod: member.storage.is_durable(),
            volume: member.volume.map(|volume| volume.claim),
            pod: member.pod,
        }
    }
}
