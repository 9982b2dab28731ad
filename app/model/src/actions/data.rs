//! Data operations, which change what an ensemble stores and leave its members alone.
//!
//! They lock only the subtrees that they write, so they run beside each other, and beside the one
//! operation that changes the members.

pub mod moves;
pub mod rehearsals;
pub mod restores;
pub mod tenants;
pub mod znodes;

use serde::{Deserialize, Serialize};
use strum::{EnumString, IntoStaticStr, VariantArray};

use self::{
    moves::{MoveIntent, MovePlanFact, MoveStep},
    rehearsals::{RehearsalFact, RehearsalIntent, RehearsalStep},
    restores::{BackupFact, BackupIntent, BackupStep},
    tenants::{TenantFact, TenantIntent, TenantStep},
    znodes::{ZnodeFact, ZnodeIntent, ZnodeStep},
};
use super::Descriptor;
use crate::{
    EnsembleName,
    access::{Rights, Verb},
    audit::AuditAction,
    znodes::ZnodePath,
};

/// What a data operation does, as lists show it.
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
    VariantArray,
)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum DataAction {
    DeleteZnode,
    ClearZnode,
    CopyZnode,
    MoveZnode,
    SetZnodeAcl,
    ImportZnodes,
    UndoZnodeChange,
    CreateTenant,
    ResizeTenant,
    RefreshTenant,
    DeleteTenant,
    Rehearse,
    /// Begins a move with its first rehearsal.
    BeginMove,
    RehearseMove,
    CopyMove,
    /// Restores a portable backup.
    RestoreBackup,
}

impl DataAction {
    pub(super) const fn descriptor(self) -> Descriptor {
        let (verb, audit_action) = match self {
            Self::DeleteZnode | Self::ClearZnode => (Verb::ZnodeDelete, AuditAction::DeleteZnode),
            Self::CopyZnode => (Verb::ZnodeWrite, AuditAction::CopyZnode),
            Self::MoveZnode => (Verb::ZnodeDelete, AuditAction::MoveZnode),
            Self::SetZnodeAcl => (Verb::ZnodeWrite, AuditAction::SetZnodeAcl),
            Self::ImportZnodes => (Verb::ZnodeWrite, AuditAction::ImportZnodes),
            Self::UndoZnodeChange => (Verb::ZnodeWrite, AuditAction::UndoZnodeChange),
            Self::CreateTenant => (Verb::Create, AuditAction::CreateTenant),
            Self::ResizeTenant => (Verb::Scale, AuditAction::ResizeTenant),
            Self::RefreshTenant => (Verb::Admin, AuditAction::RefreshTenant),
            Self::DeleteTenant => (Verb::Delete, AuditAction::DeleteTenant),
            Self::Rehearse => (Verb::Admin, AuditAction::Rehearse),
            Self::BeginMove => (Verb::Admin, AuditAction::MoveEnsemble),
            Self::RehearseMove | Self::CopyMove => (Verb::Admin, AuditAction::ControlMove),
            Self::RestoreBackup => (Verb::Admin, AuditAction::RestoreBackup),
        };
        Descriptor::new(self.into_str(), verb, audit_action)
    }

    /// Returns whether it ends the open operations that write only within its own subtrees, instead
    /// of being refused.
    pub const fn replaces_others(self) -> bool {
        matches!(self, Self::ResizeTenant | Self::DeleteTenant)
    }
}

/// A change of data, with the znodes that it keeps other operations from writing.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DataIntent {
    pub change: DataChange,
    pub lock: TreeLock,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum DataChange {
    Znodes(ZnodeIntent),
    Tenant(TenantIntent),
    Rehearsal(RehearsalIntent),
    Move(MoveIntent),
    Restore(BackupIntent),
}

/// Subtrees that one operation at a time may write.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TreeLock {
    /// The ensemble that stores them. For a tenant that is its shared ensemble.
    pub host: EnsembleName,
    /// Their paths on the host.
    pub subtrees: Vec<ZnodePath>,
}

impl DataChange {
    pub const fn action(&self) -> DataAction {
        match self {
            Self::Znodes(intent) => intent.action,
            Self::Tenant(intent) => intent.action(),
            Self::Rehearsal(_) => DataAction::Rehearse,
            Self::Move(intent) => intent.action,
            Self::Restore(_) => DataAction::RestoreBackup,
        }
    }

    /// Returns whether these rights suffice to make the change to `ensemble`.
    pub fn is_permitted(&self, rights: &Rights, ensemble: &EnsembleName) -> bool {
        match self {
            Self::Znodes(intent) => intent.is_permitted(rights, ensemble),
            Self::Tenant(intent) => intent.is_permitted(rights, ensemble),
            Self::Rehearsal(_) => rights.may(Verb::Admin, ensemble),
            Self::Move(intent) => intent.is_permitted(rights, ensemble),
            Self::Restore(intent) => intent.is_permitted(rights, ensemble),
        }
    }

    /// Returns whether these rights suffice to see the paths in its plan and in its failure.
    pub fn shows_paths(&self, rights: &Rights, ensemble: &EnsembleName) -> bool {
        match self {
            Self::Znodes(intent) => intent.is_readable(rights, ensemble),
            // It names only the chroot, which every viewer of the tenant knows.
            Self::Tenant(_) => true,
            Self::Rehearsal(intent) => rights.may(Verb::View, &intent.target),
            Self::Move(intent) => intent.is_permitted(rights, ensemble),
            Self::Restore(intent) => intent.is_permitted(rights, ensemble),
        }
    }
}

impl DataIntent {
    /// Removes every path. The result is only to be shown.
    pub fn hide_paths(&mut self) {
        self.lock.subtrees.clear();
        match &mut self.change {
            DataChange::Znodes(intent) => intent.hide_paths(),
            DataChange::Tenant(_)
            | DataChange::Rehearsal(_)
            | DataChange::Move(_)
            | DataChange::Restore(_) => {}
        }
    }
}

/// A step of a data operation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum DataStep {
    Znodes(ZnodeStep),
    Tenant(TenantStep),
    Rehearsal(RehearsalStep),
    Move(MoveStep),
    Restore(BackupStep),
}

impl DataStep {
    /// Returns whether a pause, an abort or a shutdown may cut the step short at any moment.
    /// Otherwise the step chooses the moment, so that it leaves no write with an unknown outcome.
    pub const fn stops_anywhere(&self) -> bool {
        match self {
            Self::Znodes(step) => matches!(step, ZnodeStep::Prepare),
            Self::Tenant(_) => true,
            Self::Restore(step) => matches!(step, BackupStep::Check),
            Self::Rehearsal(_) | Self::Move(_) => false,
        }
    }
}

/// A fact in the plan of a data operation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum DataFact {
    Znodes(ZnodeFact),
    Tenant(TenantFact),
    Rehearsal(RehearsalFact),
    Move(MovePlanFact),
    Restore(BackupFact),
}
