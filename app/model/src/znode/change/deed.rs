use serde::{Deserialize, Serialize};

use crate::{access::Verb, audit::AuditAction};

/// An action on a znode.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ZnodeDeed {
    /// Creates a child.
    Create,
    /// Replaces the data.
    Write,
    /// Replaces the ACL, optionally for the whole subtree.
    Acl,
    /// Sets or removes the subtree's quota.
    Quota,
    /// Copies the subtree.
    Copy,
    /// Moves the subtree.
    Move,
    /// Deletes the znode, optionally with its subtree.
    Delete,
    /// Deletes a batch of children, each with its subtree.
    Clear,
}

impl ZnodeDeed {
    /// All actions, in menu order.
    pub const ALL: [ZnodeDeed; 8] = [
        ZnodeDeed::Write,
        ZnodeDeed::Create,
        ZnodeDeed::Acl,
        ZnodeDeed::Quota,
        ZnodeDeed::Copy,
        ZnodeDeed::Move,
        ZnodeDeed::Clear,
        ZnodeDeed::Delete,
    ];

    /// Returns the value used in URLs.
    pub const fn key(self) -> &'static str {
        match self {
            ZnodeDeed::Create => "create",
            ZnodeDeed::Write => "write",
            ZnodeDeed::Acl => "acl",
            ZnodeDeed::Quota => "quota",
            ZnodeDeed::Copy => "copy",
            ZnodeDeed::Move => "move",
            ZnodeDeed::Delete => "delete",
            ZnodeDeed::Clear => "clear",
        }
    }

    pub fn from_key(key: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|deed| deed.key() == key)
    }

    /// Returns the verb required on the selected znode.
    pub const fn verb(self) -> Verb {
        match self {
            ZnodeDeed::Create | ZnodeDeed::Write | ZnodeDeed::Acl | ZnodeDeed::Quota => Verb::ZnodeWrite,
            ZnodeDeed::Copy => Verb::ZnodeRead,
            ZnodeDeed::Move | ZnodeDeed::Delete | ZnodeDeed::Clear => Verb::ZnodeDelete,
        }
    }

    pub const fn action(self) -> AuditAction {
        match self {
            ZnodeDeed::Create => AuditAction::CreateZnode,
            ZnodeDeed::Write => AuditAction::WriteZnode,
            ZnodeDeed::Acl => AuditAction::SetZnodeAcl,
            ZnodeDeed::Quota => AuditAction::SetZnodeQuota,
            ZnodeDeed::Copy => AuditAction::CopyZnode,
            ZnodeDeed::Move => AuditAction::MoveZnode,
            ZnodeDeed::Delete | ZnodeDeed::Clear => AuditAction::DeleteZnode,
        }
    }
}
