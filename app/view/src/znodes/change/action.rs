//! The actions on a znode, with the verb and audit action of each.

use menagerie_model::{access::Verb, audit::AuditAction};
use serde::{Deserialize, Serialize};
use strum::{EnumIter, EnumString, IntoStaticStr, VariantArray};

/// An action on a znode.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    Hash,
    Serialize,
    Deserialize,
    EnumString,
    IntoStaticStr,
    EnumIter,
    VariantArray,
)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum ZnodeAction {
    /// Replaces the data.
    Write,
    /// Creates a child.
    Create,
    /// Replaces the ACL, optionally for the whole subtree.
    Acl,
    /// Sets or removes the subtree's quota.
    Quota,
    /// Copies the subtree.
    Copy,
    /// Moves the subtree.
    Move,
    /// Deletes a batch of children, each with its subtree.
    Clear,
    /// Deletes the znode, optionally with its subtree.
    Delete,
}

impl ZnodeAction {
    /// Returns the verb required on the selected znode.
    pub const fn verb(self) -> Verb {
        match self {
            ZnodeAction::Create | ZnodeAction::Write | ZnodeAction::Acl | ZnodeAction::Quota => {
                Verb::ZnodeWrite
            }
            ZnodeAction::Copy => Verb::ZnodeRead,
            ZnodeAction::Move | ZnodeAction::Delete | ZnodeAction::Clear => Verb::ZnodeDelete,
        }
    }

    pub const fn audit_action(self) -> AuditAction {
        match self {
            ZnodeAction::Create => AuditAction::CreateZnode,
            ZnodeAction::Write => AuditAction::WriteZnode,
            ZnodeAction::Acl => AuditAction::SetZnodeAcl,
            ZnodeAction::Quota => AuditAction::SetZnodeQuota,
            ZnodeAction::Copy => AuditAction::CopyZnode,
            ZnodeAction::Move => AuditAction::MoveZnode,
            ZnodeAction::Delete | ZnodeAction::Clear => AuditAction::DeleteZnode,
        }
    }
}
