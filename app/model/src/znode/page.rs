//! The data of the pages for browsing and changing znodes.

use serde::{Deserialize, Serialize};

use crate::{
    EnsembleName, Timestamp,
    ensemble::client::ClientSession,
    znode::{
        Acl, ChildrenPage, DataView, Stat, ZnodePath,
        change::{Below, Conflict, Keeper, NoUndo, Quota, ZnodeChanged, ZnodeDeed, ZnodeForm},
    },
};

/// The data of the znode page: the tree expanded along the path, and the selected znode.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ZnodePage {
    pub ensemble: EnsembleName,
    /// The selected znode.
    pub path: ZnodePath,
    /// A page of children for each znode from the root to the selected one. The selected znode has the requested page, and each ancestor
    /// has the page that contains the next path segment.
    pub levels: Vec<ChildrenPage>,
    pub stat: Stat,
    /// `None` without the READ permission.
    pub data: Option<DataView>,
    /// `None` without the READ or ADMIN permission.
    pub acl: Option<Vec<Acl>>,
    /// Whether the members are known to skip ACL checks, so that the ACL has no effect.
    #[serde(default)]
    pub acl_skipped: bool,
    /// The actions that the viewer's roles allow.
    pub deeds: Vec<ZnodeDeed>,
    /// The latest changes made through Menagerie in this subtree. `None` if the database is unavailable.
    pub changes: Option<Vec<ZnodeChanged>>,
    pub held: Held,
    /// The quota that applies, which may be set on an ancestor.
    #[serde(default)]
    pub quota: Option<Quota>,
    /// The waiting clients, if the znode is a lock or an election.
    pub queue: Option<Queue>,
    /// The viewer's bookmarks. `None` if the database is unavailable.
    pub bookmarks: Option<Vec<ZnodePath>>,
    /// The member through which this was read.
    pub member: Option<String>,
    /// The identities with which Menagerie was authenticated for this read.
    pub known_as: Vec<String>,
    pub read_at: Timestamp,
}

/// The owner of an ephemeral znode.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Held {
    /// The members don't report the owner, or the znode isn't ephemeral.
    Unknown,
    /// No client is connected with the owning session.
    ByNobody,
    /// A client, and the number of ephemeral znodes across all its sessions.
    By { client: Box<ClientSession>, znodes: u64 },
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
    pub places: Vec<QueuePlace>,
    /// The length of the whole queue.
    pub total: u64,
}

/// One client's entry in a queue.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct QueuePlace {
    /// The ephemeral znode that represents the entry.
    pub path: ZnodePath,
    pub since: Timestamp,
    /// The owning session.
    pub session: String,
    /// The session's client, if a member reports it.
    pub client: Option<ClientSession>,
}

/// The data of the page for changing a znode.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ZnodeChangePage {
    pub ensemble: EnsembleName,
    pub deed: ZnodeDeed,
    pub path: ZnodePath,
    pub stat: Stat,
    /// The form, filled with the user's input or the current values.
    pub form: ZnodeForm,
    /// Set if the change also affects descendants.
    pub below: Option<Below>,
    /// The znode's owner, in which case the user must type its name to confirm.
    pub kept_by: Option<Keeper>,
    /// The reason why the change couldn't be undone, if any.
    pub no_undo: Option<NoUndo>,
    /// Parents whose sequence counters are too large to be carried over.
    pub counters_behind: Vec<ZnodePath>,
    /// Whether the entered ACL may lock Menagerie out.
    pub locks_out: bool,
    /// A concurrent write, if there was one.
    pub conflict: Option<Conflict>,
    pub read_at: Timestamp,
}
