//! The sizes of subtrees.

use menagerie_model::znodes::usage::{Branch, HighCounter, WideParent};
use menagerie_view::znodes::usage::UsagePage;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::Time;

/// A breakdown of a subtree's size.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "total": {
            "path": "/config",
            "bytes": 21,
            "znodes": 1,
            "children": 0,
            "estimated": false,
            "earlierBytes": 21,
            "earlierZnodes": 1
        },
        "branches": [],
        "wide": [],
        "counters": [],
        "read": 1,
        "partial": false,
        "earlierAt": "2026-12-22T00:04:10Z"
    })
)]
pub struct ZnodeUsage {
    pub total: ZnodeBranch,
    /// Up to 90 of its children: the largest by bytes, by znodes and by children.
    pub branches: Vec<ZnodeBranch>,
    /// Up to five parents whose list of children takes more than half of the default
    /// `jute.maxbuffer`.
    pub wide: Vec<WideZnode>,
    /// Up to five znodes that have used more than half of their sequence counter or their version.
    pub counters: Vec<ZnodeCounters>,
    /// The number of znodes read.
    pub read: u64,
    /// Whether the result is incomplete because of ACLs or the time limit.
    pub partial: bool,
    /// When the earlier figures were measured.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub earlier_at: Option<Time>,
}

/// The size of a znode and its descendants.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "path": "/brokers",
        "bytes": 918000,
        "znodes": 7210,
        "children": 3,
        "estimated": false,
        "earlierBytes": 902000,
        "earlierZnodes": 7090
    })
)]
pub struct ZnodeBranch {
    pub path: String,
    /// The total size of paths and data.
    pub bytes: u64,
    pub znodes: u64,
    /// The number of direct children.
    pub children: u64,
    /// Whether `bytes` and `znodes` come from a sample.
    pub estimated: bool,
    /// The size at the earlier measurement; null if unknown.
    pub earlier_bytes: Option<u64>,
    pub earlier_znodes: Option<u64>,
}

/// A znode with very many children.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(example = json!({"path": "/overseer/queue", "children": 50000, "listBytes": 850020}))]
pub struct WideZnode {
    pub path: String,
    pub children: u64,
    /// The size of the response that lists the children.
    pub list_bytes: u64,
}

/// A znode's counters. Both end at 2,147,483,647.
#[derive(Serialize, Deserialize, ToSchema)]
#[schema(example = json!({"path": "/election", "sequence": 2147483601, "version": 0}))]
pub struct ZnodeCounters {
    pub path: String,
    /// The number of its next sequential child.
    pub sequence: u32,
    /// The number of writes to its data.
    pub version: u32,
}

impl From<WideParent> for WideZnode {
    fn from(WideParent { path, children, list_bytes }: WideParent) -> Self {
        Self { path: path.into(), children, list_bytes }
    }
}

impl From<HighCounter> for ZnodeCounters {
    fn from(HighCounter { path, sequence, version }: HighCounter) -> Self {
        Self { path: path.into(), sequence, version }
    }
}

impl From<UsagePage> for ZnodeUsage {
    fn from(UsagePage { now: current, earlier, .. }: UsagePage) -> Self {
        let branch = |Branch { path, bytes, znodes, children, is_estimate }| {
            let (earlier_bytes, earlier_znodes) = earlier
                .as_ref()
                .and_then(|earlier| earlier.branch(&path))
                .map(|previous| (previous.bytes, previous.znodes))
                .unzip();
            ZnodeBranch {
                path: path.into(),
                bytes,
                znodes,
                children,
                estimated: is_estimate,
                earlier_bytes,
                earlier_znodes,
            }
        };
        Self {
            total: branch(current.total),
            branches: current.branches.into_iter().map(branch).collect(),
            wide: current.wide.into_iter().map(WideZnode::from).collect(),
            counters: current.counters.into_iter().map(ZnodeCounters::from).collect(),
            read: current.read,
            partial: current.is_partial,
            earlier_at: earlier.map(|earlier| earlier.at.into()),
        }
    }
}
