//! The load that clients put on an ensemble.

use menagerie_view::ensemble::client_load::{self as view, ClientOwner};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::client::Client;
use crate::Time;

/// The current load by workload and by top-level path.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "total": {
            "sessions": 0,
            "rate": 0.0,
            "writeRate": null,
            "outstanding": 0,
            "latencyMs": 0.0,
            "watches": 0,
            "ephemerals": 0,
            "reconnects": 0
        },
        "workloads": [],
        "moreWorkloads": 0,
        "paths": [],
        "watches": 0,
        "crowdedMembers": [],
        "watchesCountedAt": null,
        "watchesCountMs": null,
        "unlistedWatches": [],
        "unreachable": [],
        "unasked": [],
        "complete": true,
        "at": "2026-12-21T14:02:17Z"
    })
)]
pub struct ClientLoad {
    /// The listed sessions but Menagerie's own, whatever the filter. See `complete`.
    pub total: ClientFigures,
    /// The 100 busiest, with Menagerie last.
    pub workloads: Vec<ClientWorkload>,
    /// The number of further workloads.
    pub more_workloads: u64,
    /// The 10 busiest top-level znodes; null if no member counts by path.
    pub paths: Option<Vec<PathLoad>>,
    /// The watches of all kinds; null if a member doesn't report its number.
    pub watches: Option<u64>,
    /// The pods of members that list their watches only with `countWatches`.
    pub crowded_members: Vec<String>,
    /// When they last did, if the sessions' numbers are from then.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub watches_counted_at: Option<Time>,
    /// How long the slowest of them took for that.
    pub watches_count_ms: Option<u64>,
    /// The pods of members that couldn't list their watches.
    pub unlisted_watches: Vec<String>,
    /// The pods of members that couldn't list their sessions.
    pub unreachable: Vec<String>,
    /// The pods of members that weren't asked, because the polls don't show that they serve.
    pub unasked: Vec<String>,
    /// Whether every member that may have clients has listed them. If not, `total` is a lower bound.
    pub complete: bool,
    #[schema(value_type = String, format = DateTime)]
    pub at: Time,
}

/// The sums over some sessions. A sum is null if one of its parts is unknown.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "sessions": 3,
        "rate": 42.5,
        "writeRate": null,
        "outstanding": 0,
        "latencyMs": 1.0,
        "watches": 120,
        "ephemerals": 3,
        "reconnects": 0
    })
)]
pub struct ClientFigures {
    pub sessions: u64,
    /// Requests per second, pings included.
    pub rate: Option<f64>,
    /// Writes per second in the last minute whose logs are shipped; null without those, or without
    /// the right to read every znode.
    pub write_rate: Option<f64>,
    /// Queued requests.
    pub outstanding: u64,
    /// The highest average of a session.
    pub latency_ms: f64,
    /// Data watches.
    pub watches: Option<u64>,
    pub ephemerals: Option<u64>,
    pub reconnects: u64,
}

/// The clients of one controller, or of an address without a pod.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "name": "streaming/StatefulSet kafka",
        "own": false,
        "hostCount": 3,
        "hosts": [],
        "figures": {
            "sessions": 3,
            "rate": 42.5,
            "writeRate": null,
            "outstanding": 0,
            "latencyMs": 1.0,
            "watches": 120,
            "ephemerals": 3,
            "reconnects": 0
        }
    })
)]
pub struct ClientWorkload {
    /// `namespace/Kind name`, an address, or `Menagerie`.
    pub name: String,
    /// Whether these are Menagerie's sessions.
    pub own: bool,
    pub figures: ClientFigures,
    /// The number of its pods or addresses.
    pub host_count: u64,
    /// The 20 busiest of them.
    pub hosts: Vec<ClientHost>,
}

/// A pod or an address with clients.
#[derive(Serialize, Deserialize, ToSchema)]
#[schema(
    example = json!({
        "address": "10.20.4.18",
        "pod": "streaming/kafka-2",
        "sessions": [],
        "figures": {
            "sessions": 1,
            "rate": 12.5,
            "writeRate": null,
            "outstanding": 0,
            "latencyMs": 1.0,
            "watches": 40,
            "ephemerals": 1,
            "reconnects": 0
        }
    })
)]
pub struct ClientHost {
    pub address: String,
    /// `namespace/name`; null if Kubernetes knows no pod with that address.
    pub pod: Option<String>,
    pub figures: ClientFigures,
    /// The 10 busiest sessions.
    pub sessions: Vec<Client>,
}

/// The requests per second for a top-level znode and everything below it.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({"path": "/heartbeats", "reads": 0.0, "writes": 9.8, "writtenBytes": 196200.0})
)]
pub struct PathLoad {
    pub path: String,
    pub reads: f64,
    pub writes: f64,
    pub written_bytes: f64,
}

impl From<view::ClientLoad> for ClientLoad {
    fn from(load: view::ClientLoad) -> Self {
        let watches = load.watches;
        Self {
            total: load.total.unwrap_or_default().into(),
            workloads: load.workloads.into_iter().map(ClientWorkload::from).collect(),
            more_workloads: load.more_workloads,
            paths: load.paths.map(|paths| paths.into_iter().map(PathLoad::from).collect()),
            watches: watches.total,
            crowded_members: watches.crowded.into_iter().map(|(pod, _)| pod).collect(),
            watches_counted_at: watches.counted.map(|count| count.at.into()),
            watches_count_ms: watches.counted.map(|count| count.took_ms),
            unlisted_watches: watches.unlisted,
            complete: load.coverage.is_complete(),
            unreachable: load.coverage.silent,
            unasked: load.coverage.unasked,
            at: load.at.into(),
        }
    }
}

impl From<view::LoadFigures> for ClientFigures {
    fn from(
        view::LoadFigures {
            sessions,
            rate,
            write_rate,
            outstanding,
            latency_ms,
            watches,
            ephemerals,
            reconnects,
        }: view::LoadFigures,
    ) -> Self {
        Self {
            sessions,
            rate,
            write_rate,
            outstanding,
            latency_ms,
            watches,
            ephemerals,
            reconnects,
        }
    }
}

impl From<&Client> for ClientFigures {
    fn from(
        &Client {
            rate, write_rate, outstanding, latency_ms, watches, ephemerals, reconnects, ..
        }: &Client,
    ) -> Self {
        Self {
            sessions: 1,
            rate,
            write_rate,
            outstanding,
            latency_ms,
            watches,
            ephemerals,
            reconnects: reconnects.into(),
        }
    }
}

impl From<view::Workload> for ClientWorkload {
    fn from(workload: view::Workload) -> Self {
        Self {
            name: workload.key(),
            own: workload.owner == ClientOwner::Menagerie,
            figures: workload.figures.into(),
            host_count: workload.host_count,
            hosts: workload.hosts.into_iter().map(ClientHost::from).collect(),
        }
    }
}

impl From<view::ClientHost> for ClientHost {
    fn from(host: view::ClientHost) -> Self {
        Self {
            address: host.address,
            pod: host.pod.map(|pod| format!("{}/{}", pod.namespace, pod.name)),
            figures: host.figures.into(),
            sessions: host.sessions.into_iter().map(Client::from).collect(),
        }
    }
}

impl From<view::PathLoad> for PathLoad {
    fn from(view::PathLoad { path, reads, writes, written_bytes }: view::PathLoad) -> Self {
        Self { path: path.into(), reads, writes, written_bytes }
    }
}
