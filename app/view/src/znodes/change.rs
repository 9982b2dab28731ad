//! A change to znodes, from its form to its result.

pub mod acl_text;
pub mod action;
pub mod clear;
pub mod conflict;
pub mod form;
pub mod reply;
pub mod summary;

use menagerie_model::{
    Timestamp,
    access::Verb,
    znodes::change::ClearFilter,
    znodes::{
        Acl, ZnodePath,
        change::{QuotaLimits, ZnodeMode},
    },
};

use self::action::ZnodeAction;

/// A requested change. A recursive one carries the number of znodes that the user saw in the
/// subtree.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ZnodeChange {
    /// Creates a znode.
    Create {
        /// ZooKeeper appends the counter for a sequential znode.
        path: ZnodePath,
        /// `None` for null data.
        data: Option<Vec<u8>>,
        /// `None` copies the parent's ACL.
        acl: Option<Vec<Acl>>,
        mode: ZnodeMode,
        /// The znode is deleted after this long without children or changes. Only for persistent
        /// znodes.
        ttl_s: Option<u32>,
    },
    /// Replaces the data.
    Write {
        path: ZnodePath,
        /// The new data; `None` for null.
        data: Option<Vec<u8>>,
        /// The version that was read.
        version: i32,
    },
    /// Replaces the ACL.
    Acl {
        path: ZnodePath,
        acl: Vec<Acl>,
        /// The version of the ACL that was read.
        version: i32,
        /// The expected number of znodes, if the change is recursive.
        subtree_count: Option<u64>,
    },
    /// Sets or removes a quota.
    Quota {
        path: ZnodePath,
        /// The new limits. Empty removes the quota.
        limits: QuotaLimits,
        /// The version of the limits that were read, or -1 if there were none.
        version: Option<i32>,
    },
    /// Copies a subtree.
    Copy { path: ZnodePath, to: ZnodePath },
    /// Moves a subtree.
    Move { path: ZnodePath, to: ZnodePath },
    /// Deletes a znode or a subtree.
    Delete {
        path: ZnodePath,
        /// The version that was read.
        version: Option<i32>,
        /// The expected number of znodes, if the deletion is recursive.
        subtree_count: Option<u64>,
    },
    /// Deletes a batch of children.
    Clear {
        /// The parent.
        path: ZnodePath,
        /// The maximum number of children to delete, in order of name.
        limit: u32,
        filter: ClearFilter,
        /// The name after which the batch begins. Empty for the first batch.
        after: String,
        /// A child that has become old enough since then stays.
        previewed_at: Option<Timestamp>,
    },
}

impl ZnodeChange {
    pub const fn action(&self) -> ZnodeAction {
        match self {
            ZnodeChange::Create { .. } => ZnodeAction::Create,
            ZnodeChange::Write { .. } => ZnodeAction::Write,
            ZnodeChange::Acl { .. } => ZnodeAction::Acl,
            ZnodeChange::Quota { .. } => ZnodeAction::Quota,
            ZnodeChange::Copy { .. } => ZnodeAction::Copy,
            ZnodeChange::Move { .. } => ZnodeAction::Move,
            ZnodeChange::Delete { .. } => ZnodeAction::Delete,
            ZnodeChange::Clear { .. } => ZnodeAction::Clear,
        }
    }

    /// Returns the znode that the change applies to, which is the source for a copy or a move.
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

    /// Returns each verb that the user needs, with the path on which it is needed.
    pub fn required_verbs(&self) -> Vec<(Verb, &ZnodePath)> {
        let target = match self {
            ZnodeChange::Copy { to, .. } | ZnodeChange::Move { to, .. } => {
                Some((Verb::ZnodeWrite, to))
            }
            _ => None,
        };
        std::iter::once((self.action().verb(), self.path())).chain(target).collect()
    }
}
