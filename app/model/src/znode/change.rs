//! Changes of znodes: what can be done to one, what is typed for it, and what stands in its way.

mod acl_text;
mod conflict;
mod deed;
mod form;
mod made;
mod mode;
mod obstacle;
mod quota;

pub use acl_text::parse_acl;
pub use conflict::Conflict;
pub use deed::ZnodeDeed;
pub use form::{Written, ZnodeForm};
pub use made::{Below, Cleared, Seen, ZnodeChanged};
pub use mode::ZnodeMode;
pub use obstacle::{FileFault, Keeper, NoUndo, ZnodeFault, ZnodeObstacle};
pub use quota::{Quota, QuotaLimit, QuotaLimits};

use crate::{
    access::Verb,
    znode::{Acl, ZnodePath},
};

/// The most data that Menagerie shows or writes as one znode. The ensemble's `jute.maxbuffer` is usually lower.
pub const MOST_BYTES: usize = 8 << 20;

/// The most znodes that one change deletes, or gives an ACL.
pub const MAX_ZNODES: u32 = 100_000;

/// A change that is asked for. Where it is about everything below a znode, it names how many znodes were seen there.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ZnodeChange {
    /// A new znode.
    Create {
        /// Where; a sequential one gets its number behind it.
        path: ZnodePath,
        /// Its data; `None` for null.
        data: Option<Vec<u8>>,
        /// That of its parent where there is none.
        acl: Option<Vec<Acl>>,
        /// How it lives.
        mode: ZnodeMode,
        /// It is deleted once it has had no child and no change for so long; only for persistent ones.
        ttl_s: Option<u32>,
    },
    /// Other data.
    Write {
        /// Of which znode.
        path: ZnodePath,
        /// The new data; `None` for null.
        data: Option<Vec<u8>>,
        /// The version that was read.
        version: i32,
    },
    /// Another ACL.
    Acl {
        /// Of which znode.
        path: ZnodePath,
        /// The new ACL.
        acl: Vec<Acl>,
        /// The version of the ACL that was read.
        version: i32,
        /// With everything below it.
        below: Option<u64>,
    },
    /// Another quota.
    Quota {
        /// Of which znode.
        path: ZnodePath,
        /// The new limits; without any there is no quota any more.
        limits: QuotaLimits,
        /// The version of the limits that were read, -1 where there were none.
        version: Option<i32>,
    },
    /// A copy.
    Copy {
        /// Of which znode.
        path: ZnodePath,
        /// Where it goes.
        to: ZnodePath,
    },
    /// Another path.
    Move {
        /// For which znode.
        path: ZnodePath,
        /// The new one.
        to: ZnodePath,
    },
    /// No such znode any more.
    Delete {
        /// Which.
        path: ZnodePath,
        /// The version that was read.
        version: Option<i32>,
        /// With everything below it.
        below: Option<u64>,
    },
    /// Fewer children.
    Clear {
        /// Their parent.
        path: ZnodePath,
        /// The most that are deleted, in order of name.
        limit: u32,
    },
}

impl ZnodeChange {
    /// What is done.
    pub const fn deed(&self) -> ZnodeDeed {
        match self {
            ZnodeChange::Create { .. } => ZnodeDeed::Create,
            ZnodeChange::Write { .. } => ZnodeDeed::Write,
            ZnodeChange::Acl { .. } => ZnodeDeed::Acl,
            ZnodeChange::Quota { .. } => ZnodeDeed::Quota,
            ZnodeChange::Copy { .. } => ZnodeDeed::Copy,
            ZnodeChange::Move { .. } => ZnodeDeed::Move,
            ZnodeChange::Delete { .. } => ZnodeDeed::Delete,
            ZnodeChange::Clear { .. } => ZnodeDeed::Clear,
        }
    }

    /// The znode that it begins with.
    pub const fn path(&self) -> &ZnodePath {
        match self {
            ZnodeChange::Create { path, .. }
            | ZnodeChange::Write { path, .. }
            | ZnodeChange::Acl { path, .. }
            | ZnodeChange::Quota { path, .. }
            | ZnodeChange::Copy { path, .. }
            | ZnodeChange::Move { path, .. }
            | ZnodeChange::Clear { path, .. }
            | ZnodeChange::Delete { path, .. } => path,
        }
    }

    /// What must be allowed, and where.
    pub fn needs(&self) -> Vec<(Verb, &ZnodePath)> {
        let target = match self {
            ZnodeChange::Copy { to, .. } | ZnodeChange::Move { to, .. } => Some((Verb::ZnodeWrite, to)),
            _ => None,
        };
        std::iter::once((self.deed().verb(), self.path())).chain(target).collect()
    }
}
