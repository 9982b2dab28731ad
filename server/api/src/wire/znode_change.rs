use menagerie_model::znode::{
    change,
    change::{Cleared, NoUndo, ZnodeChanged},
    page::ZnodeChangePage,
};
use menagerie_service::znode::Changed;
use serde::Serialize;
use utoipa::ToSchema;

/// A change that was made, or that was only planned.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(example = json!({"number": 4711, "path": "/config/orders", "below": null, "noUndo": null, "locksOut": false, "countersBehind": [], "cleared": null}))]
pub struct ZnodeChangeMade {
    /// Its number in the audit, by which it can be undone; null for a plan.
    #[schema(example = 4711)]
    pub number: Option<i64>,
    /// The znode; of a sequential one with its number.
    #[schema(example = "/config/orders")]
    pub path: String,
    /// What stands at and below it; null where nothing does, and once the change is made.
    pub below: Option<ZnodesBelow>,
    /// Why no undo is kept: `too_large`, `secret`, `unreadable`, `ephemeral` or `nothing_deleted`. Null if one is.
    pub no_undo: Option<&'static str>,
    /// In the dry run of an ACL: whether it may leave Menagerie without READ or ADMIN, and so unable to undo it.
    pub locks_out: bool,
    /// Parents whose sequence counters are not carried over, so that their sequential children would get numbers again.
    pub counters_behind: Vec<String>,
    /// After `clearZnode`, what became of the children.
    pub cleared: Option<ChildrenCleared>,
}

/// The children of a parent, after a batch of them was deleted.
#[derive(Serialize, ToSchema)]
#[schema(example = json!({"deleted": 50000, "skipped": 2, "remaining": 949998}))]
pub struct ChildrenCleared {
    pub deleted: u64,
    /// Those that stay: newer ones, and those with ephemeral, unreadable or more than 100,000 znodes.
    pub skipped: u64,
    /// Those that wait for the next batch.
    pub remaining: u64,
}

/// A znode with everything below it.
#[derive(Serialize, ToSchema)]
#[schema(example = json!({"count": 2, "bytes": 18, "ephemeral": 0, "first": ["/config/orders", "/config/orders/eu"], "newest": "0x100000042"}))]
pub struct ZnodesBelow {
    /// Znodes, with itself.
    pub count: u64,
    /// Bytes of data.
    pub bytes: u64,
    /// Those that are ephemeral.
    pub ephemeral: u64,
    /// The first 20 paths.
    pub first: Vec<String>,
    /// The highest `czxid` among them, to be sent back as `newest`.
    pub newest: Option<String>,
}

/// A change in the list.
#[derive(Serialize, ToSchema)]
#[schema(example = json!({"number": 4711, "at": "2026-12-21T14:02:17Z", "actor": "mei", "action": "write_znode", "path": "/config/orders", "result": "done",
    "undoable": true, "undone": false}))]
pub struct ZnodeChangeRow {
    pub number: i64,
    #[schema(format = DateTime)]
    pub at: String,
    /// Who made it.
    pub actor: String,
    /// As in the audit.
    #[schema(example = "write_znode")]
    pub action: &'static str,
    pub path: String,
    /// `started`, `done`, `refused` or `failed`.
    #[schema(example = "done")]
    pub result: &'static str,
    /// Whether it can be undone, as long as nobody wrote since.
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
    /// What would be changed.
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
