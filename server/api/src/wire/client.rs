use menagerie_model::ensemble::client::ClientSession;
use serde::Serialize;
use utoipa::ToSchema;

/// A session of a client.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(example = json!({"session": "0x300004f1a2b0007", "member": "zk-orders-2", "address": "10.20.4.18:51522", "timeoutMs": 18000, "since": "2026-12-21T14:02:17Z",
    "requests": 51234, "outstanding": 0, "latencyMs": 0.6, "watches": 12, "pod": "streaming/kafka-broker-2", "workload": "StatefulSet kafka-broker", "node": "eu-w-06",
    "znodes": ["/brokers/ids/2"]}))]
pub struct Client {
    pub session: String,
    /// The pod of the member that it is connected to.
    pub member: String,
    /// Where the connection comes from.
    pub address: String,
    /// How long the session outlives its client.
    pub timeout_ms: u32,
    #[schema(format = DateTime)]
    pub since: Option<String>,
    /// Requests since then.
    pub requests: u64,
    /// Requests that wait.
    pub outstanding: u64,
    /// Average time of an answer.
    pub latency_ms: f64,
    /// Watches on data; null without an AdminServer, or where the member has more than 20,000.
    pub watches: Option<u64>,
    /// Namespace and name of the pod with that address; null where Kubernetes knows none.
    pub pod: Option<String>,
    /// What makes that pod anew.
    pub workload: Option<String>,
    pub node: Option<String>,
    /// Its ephemeral znodes.
    pub znodes: Vec<String>,
}

impl From<ClientSession> for Client {
    fn from(told: ClientSession) -> Self {
        let (pod, workload, node) =
            told.pod.map_or((None, None, None), |pod| (Some(format!("{}/{}", pod.namespace, pod.name)), pod.workload, pod.node));
        Self {
            session: told.session,
            member: told.member,
            address: told.address,
            timeout_ms: told.timeout_ms,
            since: told.since.map(|since| since.rfc3339()),
            requests: told.requests,
            outstanding: told.outstanding,
            latency_ms: told.latency_ms,
            watches: told.watches,
            pod,
            workload,
            node,
            znodes: told.znodes.iter().map(ToString::to_string).collect(),
        }
    }
}
