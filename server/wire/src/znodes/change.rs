//! The results and history of znode changes.

use menagerie_model::{
    audit::{AuditAction, AuditResult, znode_change::ZnodeChangeRecord},
    znodes::change::NoUndo,
};
use menagerie_view::znodes::{
    change::{
        clear::{ClearOutcome, ClearPreview},
        summary::SubtreeSummary,
    },
    page::ZnodeChangePage,
};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{Problem, Time, actions::plan::PolicyDecision};

/// A planned or applied znode change.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "number": 4711,
        "path": "/config/orders",
        "below": null,
        "noUndo": null,
        "locksOut": false,
        "countersBehind": [],
        "cleared": null
    })
)]
#[schema(as = ZnodeChangeMade)]
pub struct ZnodeChangeResult {
    /// The change's number in the audit log, used to undo it; null in a dry run.
    #[schema(example = 4711)]
    pub number: Option<i64>,
    /// The znode's path, including the suffix of a sequential znode.
    #[schema(example = "/config/orders")]
    pub path: String,
    /// A summary of the subtree; null if there is none, or once the change has been applied.
    pub below: Option<Subtree>,
    /// In a dry run of an ACL change, why it could not be applied to the subtree. `below` is then
    /// null.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub below_refused: Option<Problem>,
    /// Why the change cannot be undone: `too_large`, `secret`, `unreadable`, `ephemeral` or
    /// `nothing_deleted`. Null if it can.
    #[schema(value_type = Option<String>)]
    pub no_undo: Option<NoUndo>,
    /// In a dry run of an ACL change, whether Menagerie could lose READ or ADMIN and so be unable
    /// to undo it.
    pub locks_out: bool,
    /// Parents whose sequence counters are not carried over, so new sequential children would reuse
    /// numbers.
    pub counters_behind: Vec<String>,
    /// The result of `clearZnode`.
    pub cleared: Option<ChildrenCleared>,
    /// In a dry run of `clearZnode`, all children that match.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub to_clear: Option<ChildrenToClear>,
    /// What the policies say, in a dry run. Absent without a policy.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub policy: Option<PolicyDecision>,
}

/// The result of deleting children.
#[derive(Default, Serialize, Deserialize, ToSchema)]
#[schema(example = json!({"deleted": 50000, "skipped": 2, "remaining": 949998}))]
pub struct ChildrenCleared {
    pub deleted: u64,
    /// The number of children skipped: newer ones, those that the filter leaves out, and subtrees
    /// with ephemeral or unreadable znodes.
    pub skipped: u64,
    /// The number of children that were not examined, because `batch` was reached.
    pub remaining: u64,
    /// The name of the last child that was examined, unless none remains. Send it back as `after`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub last: Option<String>,
}

/// The children that a filter selects.
#[derive(Serialize, Deserialize, ToSchema)]
#[schema(
    example = json!({
        "children": 2999,
        "znodes": 2999,
        "bytes": 0,
        "skipped": 2,
        "first": ["/locks/run-0-0"],
        "partial": false
    })
)]
pub struct ChildrenToClear {
    pub children: u64,
    /// The number of those children and their descendants.
    pub znodes: u64,
    /// Their total data size.
    pub bytes: u64,
    /// The number of children that stay.
    pub skipped: u64,
    /// The first 20 paths.
    pub first: Vec<String>,
    /// Whether counting stopped after 15 seconds, so that more children may match.
    pub partial: bool,
}

/// A summary of a znode and its descendants.
#[derive(Serialize, Deserialize, ToSchema)]
#[schema(
    example = json!({
        "count": 2,
        "bytes": 18,
        "ephemeral": 0,
        "first": ["/config/orders", "/config/orders/eu"],
        "newest": "0x100000042"
    })
)]
#[schema(as = ZnodesBelow)]
pub struct Subtree {
    /// The number of znodes, including the subtree's root.
    pub count: u64,
    /// The total data size.
    pub bytes: u64,
    /// The number of ephemeral znodes.
    pub ephemeral: u64,
    /// The first 20 paths.
    pub first: Vec<String>,
    /// The highest `czxid` in the subtree. Send it back as `newest`.
    pub newest: Option<String>,
    /// Whether reading ran out of time. Only `count` then covers the whole subtree, and `newest` is
    /// null.
    #[serde(default, skip_serializing_if = "crate::is_default")]
    #[schema(nullable = false)]
    pub partial: bool,
}

/// An entry in a znode's change history.
#[derive(Serialize, Deserialize, ToSchema)]
#[schema(
    example = json!({
        "number": 4711,
        "at": "2026-12-21T14:02:17Z",
        "actor": "mei",
        "action": "write_znode",
        "path": "/config/orders",
        "result": "done",
        "undoable": true,
        "undone": false
    })
)]
pub struct ZnodeChangeRow {
    pub number: i64,
    #[schema(value_type = String, format = DateTime)]
    pub at: Time,
    /// The account that made the change.
    pub actor: String,
    /// The action, as named in the audit log.
    #[schema(value_type = String, example = "write_znode")]
    pub action: AuditAction,
    pub path: String,
    /// `started`, `done`, `refused` or `failed`.
    #[schema(value_type = String, example = "done")]
    pub result: AuditResult,
    /// Whether the change can be undone, provided that the znodes have not been modified since.
    pub undoable: bool,
    pub undone: bool,
}

impl ZnodeChangeResult {
    pub fn from_plan(page: ZnodeChangePage) -> Self {
        Self {
            number: None,
            path: page.path.to_string(),
            below: page.subtree.map(Subtree::from),
            below_refused: page.subtree_refusal.as_deref().map(Problem::new),
            no_undo: page.no_undo,
            locks_out: page.locks_out,
            counters_behind: page.counters_behind.into_iter().map(String::from).collect(),
            cleared: None,
            to_clear: page.clear.map(ChildrenToClear::from),
            policy: page.policy.map(PolicyDecision::from),
        }
    }
}

impl From<ClearOutcome> for ChildrenCleared {
    fn from(ClearOutcome { deleted, skipped, remaining, last }: ClearOutcome) -> Self {
        Self { deleted, skipped, remaining, last }
    }
}

impl From<ClearPreview> for ChildrenToClear {
    fn from(
        ClearPreview { children, znodes, bytes, skipped, samples, is_partial }: ClearPreview,
    ) -> Self {
        Self {
            children,
            znodes,
            bytes,
            skipped,
            first: samples.into_iter().map(String::from).collect(),
            partial: is_partial,
        }
    }
}

impl From<SubtreeSummary> for Subtree {
    fn from(subtree: SubtreeSummary) -> Self {
        let first = subtree.first.iter().map(ToString::to_string).collect();
        Self {
            count: subtree.count,
            bytes: subtree.bytes,
            ephemeral: subtree.ephemeral,
            first,
            newest: subtree.newest.map(|zxid| zxid.to_string()),
            partial: subtree.is_partial,
        }
    }
}

impl From<ZnodeChangeRecord> for ZnodeChangeRow {
    fn from(change: ZnodeChangeRecord) -> Self {
        Self {
            number: change.number,
            at: change.at.into(),
            actor: change.actor,
            action: change.action,
            path: change.path.to_string(),
            result: change.result,
            undoable: change.undoable,
            undone: change.undone,
        }
    }
}
