//! The data of the pages for browsing and changing znodes.

use menagerie_model::{
    EnsembleName, Timestamp,
    audit::znode_change::ZnodeChangeRecord,
    ensemble::client::KnownClient,
    error::AppError,
    self_service::policy::PolicyDecision,
    znodes::{
        Acl, Stat, ZnodePath,
        change::{NoUndo, Quota, ZnodeOwner},
    },
};
use serde::{Deserialize, Serialize};

use crate::znodes::reason::ReasonPrompt;
use crate::{
    ensemble::client::ClientSession,
    znodes::{
        ChildrenPage, DataView,
        change::{
            action::ZnodeAction, clear::ClearPreview, conflict::Conflict, form::ZnodeForm,
            summary::SubtreeSummary,
        },
    },
};

/// The data of the znode page: the tree expanded along the path, and the selected znode.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ZnodePage {
    pub ensemble: EnsembleName,
    /// The selected znode.
    pub path: ZnodePath,
    /// A page of children for each znode from the root to the selected one. The selected znode has
    /// the requested page, and each ancestor has the page that contains the next path segment.
    pub levels: Vec<ChildrenPage>,
    pub stat: Stat,
    /// `None` without the READ permission.
    pub data: Option<DataView>,
    /// `None` without the READ or ADMIN permission.
    pub acl: Option<Vec<Acl>>,
    /// Whether the members are known to skip ACL checks, so that the ACL has no effect.
    pub acl_skipped: bool,
    /// The actions that the viewer's roles allow.
    pub actions: Vec<ZnodeAction>,
    /// The latest changes made through Menagerie in this subtree. `None` if the database is
    /// unavailable.
    pub changes: Option<Vec<ZnodeChangeRecord>>,
    pub ephemeral_owner: SessionOwner,
    /// The quota that applies, which may be set on an ancestor.
    pub quota: Option<Quota>,
    /// The waiting clients, if the znode is a lock or an election.
    pub queue: Option<Queue>,
    /// The viewer's bookmarks. `None` if the database is unavailable.
    pub bookmarks: Option<Vec<ZnodePath>>,
    /// The member through which this was read.
    pub member: Option<String>,
    /// The identities with which Menagerie was authenticated for this read.
    pub identities: Vec<String>,
    pub read_at: Timestamp,
}

/// The owner of an ephemeral znode.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum SessionOwner {
    /// The members couldn't be asked, or the znode isn't ephemeral.
    Unknown,
    /// No member lists the owning session.
    Unlisted {
        /// Whether every member has listed its sessions.
        is_disconnected: bool,
        last_seen: Option<Box<KnownClient>>,
    },
    /// A client, and the number of ephemeral znodes across all its sessions.
    Client { client: Box<ClientSession>, znodes: u64 },
}

/// The recipe for which clients queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum QueueKind {
    Lock,
    Election,
}

/// The clients queued below a znode.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Queue {
    pub kind: QueueKind,
    /// The head of the queue. The first entry holds the lock or is the leader.
    pub entries: Vec<QueueEntry>,
    /// The length of the whole queue.
    pub total: u64,
}

/// One client's entry in a queue.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct QueueEntry {
    /// The ephemeral znode that represents the entry.
    pub path: ZnodePath,
    pub since: Timestamp,
    /// The owning session.
    pub session: String,
    pub client: Option<KnownClient>,
    /// Whether neither the members' lists nor the records have the session. It is false if they
    /// couldn't be read.
    pub is_unseen: bool,
}

/// The data of the page for changing a znode.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ZnodeChangePage {
    pub ensemble: EnsembleName,
    pub action: ZnodeAction,
    pub path: ZnodePath,
    pub stat: Stat,
    /// The form, filled with the user's input or the current values.
    pub form: ZnodeForm,
    /// Set if the change also affects descendants.
    pub subtree: Option<SubtreeSummary>,
    /// Set if the change deletes children, and its filter is valid.
    pub clear: Option<ClearPreview>,
    /// Why an ACL can only be set for this znode, although it has descendants.
    pub subtree_refusal: Option<Box<AppError>>,
    /// The znode's owner, in which case the user must type its name to confirm.
    pub owner: Option<ZnodeOwner>,
    /// The reason why the change couldn't be undone, if any.
    pub no_undo: Option<NoUndo>,
    /// Parents whose sequence counters are too large to be carried over.
    pub counters_behind: Vec<ZnodePath>,
    /// Whether the entered ACL may lock Menagerie out.
    pub locks_out: bool,
    /// A concurrent write, if there was one.
    pub conflict: Option<Conflict>,
    pub reason_prompt: ReasonPrompt,
    /// `None` without a policy.
    pub policy: Option<PolicyDecision>,
    pub read_at: Timestamp,
}
