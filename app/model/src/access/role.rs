//! Roles, verbs, and the table of which role grants which verb.

use serde::{Deserialize, Serialize};
use strum::{EnumIter, EnumString, IntoStaticStr, VariantArray};

/// An action that a role can grant.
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
pub enum Verb {
    /// See ensembles, their members, events and operations.
    View,
    /// Read znodes and their data.
    ZnodeRead,
    /// Create znodes, change their data and their ACLs.
    ZnodeWrite,
    /// Delete znodes.
    ZnodeDelete,
    /// Read the logs of members.
    LogRead,
    /// Create ensembles.
    Create,
    /// Change the number of voters; pause, continue and abort such an operation.
    Scale,
    /// Restart members; pause, continue and abort such an operation.
    Restart,
    /// Change settings and the pod template; pause, continue and abort such an operation.
    Configure,
    /// Change ZooKeeper's version; pause, continue and abort such an operation.
    Upgrade,
    /// Stop ensembles and keep their volumes; pause, continue and abort such an operation.
    Stop,
    /// Start stopped ensembles; pause, continue and abort such an operation.
    Start,
    /// Delete ensembles; pause, continue and abort such an operation.
    Delete,
    /// Publish, enable, disable and remove OpenSaola packages, which affects a whole cluster.
    Package,
    /// Approve or decline the changes that others request.
    Approve,
    /// Read the audit log.
    AuditRead,
    /// Add users, bind roles, end web sessions, revoke tokens.
    Admin,
}

impl Verb {
    /// Returns whether the verb applies to znodes, and so can be limited to a path.
    pub const fn is_znode_verb(self) -> bool {
        matches!(self, Verb::ZnodeRead | Verb::ZnodeWrite | Verb::ZnodeDelete)
    }
}

/// A fixed set of verbs.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    Hash,
    PartialOrd,
    Ord,
    Serialize,
    Deserialize,
    EnumString,
    IntoStaticStr,
)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum Role {
    /// Has read-only access to ensembles and znodes.
    Viewer,
    /// Manages ensembles.
    Operator,
    /// Manages ensembles and permissions.
    Admin,
    /// Reads the audit log, but cannot read znodes or run actions.
    Auditor,
    /// Changes znodes, but not ensembles.
    Editor,
    /// Approves the changes that others request, but makes none.
    Approver,
}

impl Role {
    /// All roles, in the order of the role table's rows. It can't be derived, because the variants'
    /// order is that of `Ord`.
    pub const ALL: [Role; 6] =
        [Role::Viewer, Role::Editor, Role::Operator, Role::Approver, Role::Admin, Role::Auditor];

    /// Returns whether the role grants `verb`.
    pub const fn may(self, verb: Verb) -> bool {
        match self {
            Role::Viewer => matches!(verb, Verb::View | Verb::ZnodeRead),
            Role::Operator => {
                let changes = matches!(
                    verb,
                    Verb::Scale
                        | Verb::Restart
                        | Verb::Configure
                        | Verb::Upgrade
                        | Verb::Stop
                        | Verb::Start
                );
                changes
                    || matches!(
                        verb,
                        Verb::View | Verb::ZnodeRead | Verb::LogRead | Verb::Create | Verb::Delete
                    )
            }
            Role::Approver => matches!(verb, Verb::View | Verb::ZnodeRead | Verb::Approve),
            Role::Auditor => matches!(verb, Verb::View | Verb::AuditRead),
            Role::Editor => verb.is_znode_verb() || matches!(verb, Verb::View),
            // The data's owner decides who may change it. Administrators who need to can bind the
            // editor role to themselves.
            Role::Admin => !matches!(verb, Verb::ZnodeWrite | Verb::ZnodeDelete),
        }
    }
}

/// Returns every role with the verbs that it grants, for display and selection.
pub fn role_table() -> [(Role, [(Verb, bool); Verb::VARIANTS.len()]); Role::ALL.len()] {
    Role::ALL.map(|role| {
        let verbs = std::array::from_fn(|index| {
            let verb = Verb::VARIANTS[index];
            (verb, role.may(verb))
        });
        (role, verbs)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn roles_grant_exactly_the_listed_verbs() {
        let table: Vec<String> = Role::ALL
            .iter()
            .map(|role| {
                let granted = Verb::VARIANTS
                    .iter()
                    .filter(|verb| role.may(**verb))
                    .map(|verb| verb.into_str());
                format!("{}: {}", role.into_str(), granted.collect::<Vec<_>>().join(" "))
            })
            .collect();
        assert_eq!(
            table,
            [
                "viewer: view znode_read",
                "editor: view znode_read znode_write znode_delete",
                "operator: view znode_read log_read create scale restart configure upgrade stop \
                 start delete",
                "approver: view znode_read approve",
                "admin: view znode_read log_read create scale restart configure upgrade stop start \
                 delete package approve audit_read admin",
                "auditor: view audit_read",
            ]
        );
    }

    #[test]
    fn role_and_verb_keys_round_trip() {
        assert!(Role::ALL.iter().all(|role| role.into_str().parse::<Role>().ok() == Some(*role)));
        assert!(
            Verb::VARIANTS.iter().all(|verb| verb.into_str().parse::<Verb>().ok() == Some(*verb))
        );
        assert_eq!("root".parse::<Role>().ok(), None);
    }
}
