use serde::{Deserialize, Serialize};

use crate::{access::Verb, audit::AuditAction};

/// What is done to a znode.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ZnodeDeed {
    /// A child is created.
    Create,
    /// Its data is changed.
    Write,
    /// Its ACL is changed, or that of everything below it, too.
    Acl,
    /// How much may stand at and below it is limited, or no longer.
    Quota,
    /// It is copied with everything below it.
    Copy,
    /// It gets another path, with everything below it.
    Move,
    /// It is deleted, alone or with everything below it.
    Delete,
    /// A batch of its children is deleted, each with everything below it.
    Clear,
}

impl ZnodeDeed {
    /// All of them, in the order of the menu.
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

    /// The word in addresses.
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

    /// The deed with that word.
    pub fn from_key(key: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|deed| deed.key() == key)
    }

    /// What the znode that it begins with must allow.
    pub const fn verb(self) -> Verb {
        match self {
            ZnodeDeed::Create | ZnodeDeed::Write | ZnodeDeed::Acl | ZnodeDeed::Quota => Verb::ZnodeWrite,
            ZnodeDeed::Copy => Verb::ZnodeRead,
            ZnodeDeed::Move | ZnodeDeed::Delete | ZnodeDeed::Clear => Verb::ZnodeDelete,
        }
    }

    /// How the audit calls it.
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
