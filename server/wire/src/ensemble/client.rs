//! The clients connected to an ensemble.

use menagerie_model::ensemble::client::KnownClient;
use menagerie_view::ensemble::client::ClientSession;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::Time;

/// A ZooKeeper client session.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "session": "0x300004f1a2b0007",
        "member": "zk-orders-2",
        "address": "10.20.4.18:51522",
        "timeoutMs": 18000,
        "since": "2026-12-21T14:02:17Z",
        "requests": 51234,
        "rate": 12.5,
        "writeRate": 0.5,
        "reconnects": 0,
        "own": false,
        "user": null,
        "ephemerals": 1,
        "outstanding": 0,
        "latencyMs": 0.6,
        "watches": 12,
        "pod": "streaming/kafka-broker-2",
        "workload": "StatefulSet kafka-broker",
        "node": "eu-w-06",
        "znodes": ["/brokers/ids/2"]
    })
)]
pub struct Client {
    pub session: String,
    /// The pod of the member that it is connected to.
    pub member: String,
    /// The client's address.
    pub address: String,
    /// The session timeout.
    pub timeout_ms: u32,
    #[schema(value_type = Option<String>, format = DateTime)]
    pub since: Option<Time>,
    /// The number of requests since the client connected.
    pub requests: u64,
    /// Requests per second between the last two readings, pings included.
    pub rate: Option<f64>,
    /// Writes per second in the last minute whose logs are shipped; null without those, or without
    /// the right to read every znode.
    pub write_rate: Option<f64>,
    /// How often the session has moved to another connection while the list was being read.
    pub reconnects: u32,
    /// Whether Menagerie opened the session.
    pub own: bool,
    /// The names that it has logged in with; null unless a member has logged them.
    pub user: Option<String>,
    /// The number of queued requests.
    pub outstanding: u64,
    /// The average response time.
    pub latency_ms: f64,
    /// The number of data watches; null if the member doesn't list them, or has more than 20,000
    /// and wasn't asked to.
    pub watches: Option<u64>,
    /// The pod with the client's address, as `namespace/name`; null if Kubernetes knows none.
    pub pod: Option<String>,
    /// The workload that owns the client's pod.
    pub workload: Option<String>,
    pub node: Option<String>,
    /// The number of the session's ephemeral znodes; null if they couldn't be counted.
    pub ephemerals: Option<u64>,
    /// Up to 1,000 of them, or 20 within a load.
    pub znodes: Vec<String>,
}

impl From<ClientSession> for Client {
    fn from(session: ClientSession) -> Self {
        let (pod, workload, node) = session.pod.map_or((None, None, None), |pod| {
            (Some(format!("{}/{}", pod.namespace, pod.name)), pod.workload, pod.node)
        });
        Self {
            session: session.session,
            member: session.member,
            address: session.address,
            timeout_ms: session.timeout_ms,
            since: session.since.map(Time::from),
            requests: session.requests,
            rate: session.rate,
            write_rate: session.write_rate,
            reconnects: session.reconnects,
            own: session.is_own,
            user: session.user,
            ephemerals: session.ephemerals,
            outstanding: session.outstanding,
            latency_ms: session.latency_ms,
            watches: session.watches,
            pod,
            workload,
            node,
            znodes: session.znodes.iter().map(ToString::to_string).collect(),
        }
    }
}

/// What Menagerie has seen of the client behind a session.
#[derive(Serialize, Deserialize, ToSchema)]
#[schema(
    example = json!({
        "name": "shop/api-7d9f8b6c5-x2x4z",
        "address": "10.20.4.18",
        "pod": "shop/api-7d9f8b6c5-x2x4z",
        "workload": "Deployment api",
        "user": "api",
        "own": false
    })
)]
pub struct SessionClient {
    /// `Menagerie`, or the first that is known of pod, address and user.
    pub name: String,
    pub address: Option<String>,
    /// `namespace/name`.
    pub pod: Option<String>,
    pub workload: Option<String>,
    /// The names that it has logged in with.
    pub user: Option<String>,
    /// Whether Menagerie opened the session.
    pub own: bool,
}

impl From<KnownClient> for SessionClient {
    fn from(client: KnownClient) -> Self {
        Self {
            name: client.name(),
            address: client.address,
            pod: client.pod.as_ref().map(|pod| format!("{}/{}", pod.namespace, pod.name)),
            workload: client.pod.and_then(|pod| pod.workload),
            user: client.user,
            own: client.is_own,
        }
    }
}
