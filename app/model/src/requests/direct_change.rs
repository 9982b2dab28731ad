//! Changes that aren't operations, as a request describes them. They have no steps, and run at most
//! once.
//!
//! # Invariants
//!
//! - A [`DirectChange`] holds no znode data and no ACL, so it can be listed and kept. Those are
//!   stored apart until the request ends.

use serde::{Deserialize, Serialize};

use crate::{
    EnsembleName, Timestamp, Uid,
    access::{Rights, Verb},
    audit::AuditAction,
    self_service::policy::{PolicyAction, ProposedChange},
    tenants::TenantChange,
    znodes::ZnodePath,
};

/// The maximum number of writes in a request.
pub const MAX_WRITES: usize = 10_000;
/// The maximum number of those that set data. The approver is shown each of them.
pub const MAX_DATA_WRITES: usize = 1_000;
/// The maximum size of a request's paths, data and ACLs.
pub const MAX_BYTES: usize = 2 << 20;

/// A change that waits for an approval or a time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DirectChange {
    /// The ensemble that changes: the target of a restore or a move, or the deleted ensemble that
    /// left volumes.
    pub ensemble: EnsembleName,
    /// `None` if the ensemble didn't exist when the change was requested.
    pub ensemble_uid: Option<Uid>,
    pub effect: Effect,
}

/// The effect of a direct change.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Effect {
    /// Writes and deletes znodes: an edit, an undo or an import.
    Znodes(ZnodeEffect),
    /// Restores a backup of `source`.
    Restore {
        source: EnsembleName,
        backup_at: Timestamp,
    },
    /// Begins a move from `source`, which copies with counters if that was asked for.
    Move {
        source: EnsembleName,
        source_uid: Uid,
        with_counters: bool,
    },
    Tenant(TenantChange),
    /// Deletes retained volumes with their data.
    RemoveVolumes {
        claims: Vec<Claim>,
    },
    /// Stops listing StatefulSets as an ensemble.
    Hide {
        stateful_sets: Vec<String>,
    },
    /// Moves the ensemble from one OpenSaola package to another.
    UpdatePackage {
        from: String,
        to: String,
    },
}

/// The extent of a change to znodes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ZnodeEffect {
    pub action: AuditAction,
    /// The znode that the user selected, which is the source of a copy or a move.
    pub path: ZnodePath,
    /// The verbs that the writes need, each with the subtree in which it is needed.
    pub verbs: Vec<(Verb, ZnodePath)>,
    pub created: u64,
    /// The number of znodes whose data or ACL is replaced.
    pub changed: u64,
    pub deleted: u64,
    /// The stored selection, if the change runs as an operation. The counts are then those at the
    /// time of the request, as far as they were read.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub job: Option<String>,
}

/// A PersistentVolumeClaim. The UID tells it from a later one of the same name.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Claim {
    pub name: String,
    pub uid: Uid,
}

impl DirectChange {
    /// Returns the action under which the change is audited when it runs.
    pub fn audit_action(&self) -> AuditAction {
        match &self.effect {
            Effect::Znodes(znodes) => znodes.action,
            Effect::Restore { .. } => AuditAction::RestoreBackup,
            Effect::Move { .. } => AuditAction::MoveEnsemble,
            Effect::Tenant(change) => change.into(),
            Effect::RemoveVolumes { .. } => AuditAction::RemoveVolumes,
            Effect::Hide { .. } => AuditAction::HideEnsemble,
            Effect::UpdatePackage { .. } => AuditAction::UpdatePackage,
        }
    }

    /// Returns the main verb that the change needs on its ensemble. [`Self::is_permitted`] checks
    /// all of them.
    pub fn verb(&self) -> Verb {
        match &self.effect {
            Effect::Znodes(znodes)
                if znodes.verbs.iter().any(|(verb, _)| *verb == Verb::ZnodeDelete) =>
            {
                Verb::ZnodeDelete
            }
            Effect::Znodes(_) => Verb::ZnodeWrite,
            Effect::Restore { .. } | Effect::Move { .. } => Verb::Admin,
            Effect::Tenant(change) => change.verb(),
            Effect::RemoveVolumes { .. } => Verb::Delete,
            Effect::Hide { .. } => Verb::Configure,
            Effect::UpdatePackage { .. } => Verb::Upgrade,
        }
    }

    /// Returns whether these rights suffice to make the change.
    pub fn is_permitted(&self, rights: &Rights) -> bool {
        let has_other_verbs = match &self.effect {
            Effect::Znodes(znodes) => {
                rights.may_at(Verb::ZnodeRead, &self.ensemble, &znodes.path)
                    && znodes
                        .verbs
                        .iter()
                        .all(|(verb, path)| rights.may_at(*verb, &self.ensemble, path))
            }
            Effect::Restore { source, .. } | Effect::Move { source, .. } => {
                rights.may(Verb::Admin, source)
            }
            Effect::Tenant(change) => {
                change.administered_host().is_none_or(|host| rights.may(Verb::Admin, host))
            }
            Effect::RemoveVolumes { .. } | Effect::Hide { .. } | Effect::UpdatePackage { .. } => {
                true
            }
        };
        has_other_verbs && rights.may(self.verb(), &self.ensemble)
    }

    /// Returns the smallest subtree that contains every znode of the change. Users who can't read
    /// it don't see the request.
    pub fn znode_path(&self) -> Option<ZnodePath> {
        let Effect::Znodes(znodes) = &self.effect else { return None };
        Some(
            znodes
                .verbs
                .iter()
                .fold(znodes.path.clone(), |ancestor, (_, path)| common_ancestor(ancestor, path)),
        )
    }

    /// Returns whether a user with these rights can see the change.
    pub fn is_visible(&self, rights: &Rights) -> bool {
        let may_read = self
            .znode_path()
            .is_none_or(|path| rights.may_at(Verb::ZnodeRead, &self.ensemble, &path));
        self.is_permitted(rights) || (may_read && rights.may(Verb::View, &self.ensemble))
    }
}

impl From<&TenantChange> for AuditAction {
    fn from(change: &TenantChange) -> Self {
        match change {
            TenantChange::Create { .. } => Self::CreateTenant,
            TenantChange::Resize { .. } => Self::ResizeTenant,
            TenantChange::Delete { .. } => Self::DeleteTenant,
        }
    }
}

/// Returns the deepest znode whose subtree contains both paths.
pub fn common_ancestor(path: ZnodePath, other: &ZnodePath) -> ZnodePath {
    if path.contains(other) {
        return path;
    }
    let names = path.as_str().split('/').zip(other.as_str().split('/'));
    let shared: Vec<&str> =
        names.take_while(|(name, other)| name == other).map(|(name, _)| name).collect();
    ZnodePath::parse(&shared.join("/")).unwrap_or_else(|_| ZnodePath::root())
}

impl<'a> ProposedChange<'a> {
    /// Describes the direct change of a request.
    pub fn from_effect(effect: &Effect) -> Self {
        let action = |verb: Verb| {
            if verb == Verb::ZnodeDelete {
                PolicyAction::ZnodeDelete
            } else {
                PolicyAction::ZnodeWrite
            }
        };
        let actions = match effect {
            Effect::Znodes(znodes) => znodes
                .verbs
                .iter()
                .map(|(verb, _)| *verb)
                .filter(|verb| *verb != Verb::ZnodeRead)
                .map(action)
                .collect(),
            Effect::Restore { .. } | Effect::Move { .. } => vec![PolicyAction::Restore],
            Effect::Tenant(TenantChange::Create { .. }) => vec![PolicyAction::Create],
            Effect::Tenant(TenantChange::Resize { .. }) => vec![PolicyAction::Scale],
            Effect::Tenant(TenantChange::Delete { .. }) => vec![PolicyAction::Delete],
            Effect::RemoveVolumes { .. } | Effect::Hide { .. } => vec![PolicyAction::Delete],
            Effect::UpdatePackage { .. } => vec![PolicyAction::Upgrade],
        };
        Self::new(&actions, None)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn common_ancestor_compares_whole_names() {
        let path = |text| ZnodePath::parse(text).unwrap();
        for (a, b, expected) in [
            ("/a/b", "/a/c", "/a"),
            ("/a", "/a/b", "/a"),
            ("/a/b", "/a", "/a"),
            ("/ab", "/a", "/"),
            ("/a", "/", "/"),
            ("/a", "/a", "/a"),
        ] {
            assert_eq!(common_ancestor(path(a), &path(b)), path(expected), "{a} {b}");
        }
    }
}
