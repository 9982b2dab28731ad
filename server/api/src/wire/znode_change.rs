use menagerie_model::znode::{
    change,
    change::{Cleared, NoUndo, ZnodeChanged},
    page::ZnodeChangePage,
};
use menagerie_service::znode::Changed;
use serde::Serialize;
use utoipa::ToSchema;

/// A planned or applied znode change.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(example = json!({"number": 4711, "path": "/config/orders", "below": null, "noUndo": null, "locksOut": false, "countersBehind": [], "cleared": null}))]
pub struct ZnodeChangeMade {
    /// The change's number in the audit log, used to undo it; null in a dry run.
    #[schema(example = 4711)]
    pub number: Option<i64>,
    /// The znode's path, including the suffix of a sequential znode.
    #[schema(example = "/config/orders")]
    pub path: String,
    /// A summary of the subtree; null if there is none, or once the change has been applied.
    pub below: Option<ZnodesBelow>,
    /// Why the change cannot be undone: `too_large`, `secret`, `unreadable`, `ephemeral` or `nothing_deleted`. Null if it can.
    pub no_undo: Option<&'static str>,
    /// In a dry run of an ACL change, whether Menagerie could lose READ or ADMIN and so be unable to undo it.
    pub locks_out: bool,
    /// Parents whose sequence counters are not carried over, so new sequential children would reuse numbers.
    pub counters_behind: Vec<String>,
    /// The result of `clearZnode`.
    pub cleared: Option<ChildrenCleared>,
}

/// The result of deleting a batch of children.
#[derive(Serialize, ToSchema)]
#[schema(example = json!({"deleted": 50000, "skipped": 2, "remaining": 949998}))]
pub struct ChildrenCleared {
    pub deleted: u64,
    /// The number of children skipped: newer ones, and subtrees with ephemeral, unreadable or more than 100,000 znodes.
    pub skipped: u64,
    /// The number of children left for later batches.
    pub remaining: u64,
}

/// A summary of a znode and its descendants.
#[derive(Serialize, ToSchema)]
#[schema(example = json!({"count": 2, "bytes": 18, "ephemeral": 0, "first": ["/config/orders", "/config/orders/eu"], "newest": "0x100000042"}))]
pub struct ZnodesBelow {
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
}

/// An entry in a znode's change history.
#[derive(Serialize, ToSchema)]
#[schema(example = json!({"number": 4711, "at": "2026-12-21T14:02:17Z", "actor": "mei", "action": "write_znode", "path": "/config/orders", "result": "done",
    "undoable": true, "undone": false}))]
pub struct ZnodeChangeRow {
    pub number: i64,
    #[schema(format = DateTime)]
    pub at: String,
    /// The account that made the change.
    pub actor: String,
    /// The action, as named in the audit log.
    #[schema(example = "write_znode")]
    pub action: &'static str,
    pub path: String,
    /// `started`, `done`, `refused` or `failed`.
    #[schema(example = "done")]
    pub result: &'static str,
    /// Whether the change can be undone, provided that the znodes have not been modified since.
    pub undoable: bool,
    pub undone: bool,
}

impl From<Changed> for ZnodeChangeMade {
    fn from(changed: Changed) -> Self {
        Self {
            number: Some(changed.number),
            path: changed.path.to_string(),
            below: None,
            no_undo: changed.no_undo.map(NoUndo::key),
            locks_out: false,
            counters_behind: changed.counters_behind.into_iter().map(String::from).collect(),
            cleared: changed.cleared.map(|Cleared { deleted, skipped, remaining }| ChildrenCleared { deleted, skipped, remaining }),
        }
    }
}

impl ZnodeChangeMade {
    pub fn planned(page: ZnodeChangePage) -> Self {
        Self {
            number: None,
            path: page.path.to_string(),
            below: page.below.map(ZnodesBelow::from),
            no_undo: page.no_undo.map(NoUndo::key),
            locks_out: page.locks_out,
            counters_behind: page.counters_behind.into_iter().map(String::from).collect(),
            cleared: None,
        }
    }
}

impl From<change::Below> for ZnodesBelow {
    fn from(below: change::Below) -> Self {
        let first = below.first.iter().map(ToString::to_string).collect();
        Self {
            count: below.count,
            bytes: below.bytes,
            ephemeral: below.ephemeral,
            first,
            newest: below.newest.map(|zxid| zxid.to_string()),
        }
    }
}

impl From<ZnodeChanged> for ZnodeChangeRow {
    fn from(change: ZnodeChanged) -> Self {
        Self {
            number: change.number,
            at: change.at.rfc3339(),
            actor: change.actor,
            action: change.action.key(),
            path: change.path.to_string(),
            result: change.result.key(),
            undoable: change.undoable,
            undone: change.undone,
        }
    }
}
