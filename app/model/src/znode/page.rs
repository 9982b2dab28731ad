//! Znodes of an ensemble.

use serde::{Deserialize, Serialize};

use crate::{
    EnsembleName, Timestamp,
    ensemble::client::ClientSession,
    znode::{
        Acl, ChildrenPage, DataView, Stat, ZnodePath,
        change::{Below, Conflict, Keeper, NoUndo, Quota, ZnodeChanged, ZnodeDeed, ZnodeForm},
    },
};

/// All that the znode page shows: the tree opened along the path, and the selected znode.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ZnodePage {
    /// The ensemble.
    pub ensemble: EnsembleName,
    /// The selected znode.
    pub path: ZnodePath,
    /// A page of children for each znode from the root to the selected one: for the selected one the page asked for, for those above it the
    /// page with the child that the path goes through.
    pub levels: Vec<ChildrenPage>,
    /// Its stat.
    pub stat: Stat,
    /// Its data; `None` where READ is missing.
    pub data: Option<DataView>,
    /// Its ACL; `None` where neither READ nor ADMIN is given.
    pub acl: Option<Vec<Acl>>,
    /// Whether members are known to check no ACL: then this one keeps nobody out.
    #[serde(default)]
    pub acl_skipped: bool,
    /// What the roles let whoever looks do to it.
    pub deeds: Vec<ZnodeDeed>,
    /// The newest changes that were made from here, at and below it; nothing where the database does not answer.
    pub changes: Option<Vec<ZnodeChanged>>,
    /// Who holds it, where it is ephemeral.
    pub held: Held,
    /// The quota that counts for it: its own, or that of a znode above.
    #[serde(default)]
    pub quota: Option<Quota>,
    /// Who queues up below it, where it is a lock or an election.
    pub queue: Option<Queue>,
    /// The bookmarks of whoever looks; nothing where the database does not answer.
    pub bookmarks: Option<Vec<ZnodePath>>,
    /// The member through which this was read.
    pub member: Option<String>,
    /// The names by which the ensemble knew Menagerie then.
    pub known_as: Vec<String>,
    /// When it was read.
    pub read_at: Timestamp,
}

/// Who holds an ephemeral znode.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Held {
    /// The members do not tell, or it lasts.
    Unknown,
    /// Nobody is connected with its session.
    ByNobody,
    /// A client, with so many ephemeral znodes in all its sessions.
    By { client: Box<ClientSession>, znodes: u64 },
}

/// What clients queue up for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum QueueKind {
    /// To hold a lock.
    Lock,
    /// To lead.
    Election,
}

/// Clients that queue up below a znode.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Queue {
    /// What for.
    pub kind: QueueKind,
    /// The first of them; the very first has what all want.
    pub places: Vec<QueuePlace>,
    /// All of them.
    pub total: u64,
}

/// A place in a queue.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct QueuePlace {
    /// The ephemeral znode that stands for it.
    pub path: ZnodePath,
    /// Since when.
    pub since: Timestamp,
    /// The session that holds the place.
    pub session: String,
    /// Its client, where a member tells of it.
    pub client: Option<ClientSession>,
}

/// What the page that changes a znode shows.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ZnodeChangePage {
    /// The ensemble.
    pub ensemble: EnsembleName,
    /// What is to be done.
    pub deed: ZnodeDeed,
    /// To which znode.
    pub path: ZnodePath,
    /// Its stat.
    pub stat: Stat,
    /// The form, filled with what was typed, or with what there is.
    pub form: ZnodeForm,
    /// What stands at and below it, where that is changed, too.
    pub below: Option<Below>,
    /// Who keeps it, where its name must be typed.
    pub kept_by: Option<Keeper>,
    /// Why the change could not be undone; `None` if it could.
    pub no_undo: Option<NoUndo>,
    /// Parents whose sequence counters are too large to be carried over.
    pub counters_behind: Vec<ZnodePath>,
    /// Whether the ACL that was typed may lock Menagerie out.
    pub locks_out: bool,
    /// What somebody else wrote in the meantime.
    pub conflict: Option<Conflict>,
    /// When this was read.
    pub read_at: Timestamp,
}
