//! The actions that a user can request, with their parameters and the facts that their guards
//! establish.

pub mod adoption;
pub mod bulk;
pub mod create;
pub mod data;
pub mod delete;
pub mod deployment;
pub mod expand_volumes;
pub mod intent;
pub mod last_good;
pub mod outage;
pub mod pod_template;
pub mod remedy;
pub mod repair;
pub mod replace;
pub mod restart;
pub mod restore;
pub mod scheduling;
pub mod security;
pub mod settings;
pub mod sharing;
pub mod size;
pub mod stop;
pub mod upgrade;

use serde::{Deserialize, Serialize};
use strum::{IntoStaticStr, VariantArray};

use self::data::DataAction;
use crate::{Verb, actions::intent::Intent, audit::AuditAction};

/// An action on an ensemble. `docs/development/actions.md` explains how to add one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, IntoStaticStr)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case")]
pub enum ActionKind {
    /// Creates an ensemble.
    Create,
    /// Changes the number of voters.
    Scale,
    /// Restarts every member, the leader last.
    Restart,
    /// Changes ZooKeeper settings.
    Configure,
    /// Changes the pod template: resources, heap, placement, labels and annotations.
    PodTemplate,
    /// Changes TLS, SASL users and passwords.
    Security,
    /// Makes the members' volumes larger.
    ExpandVolumes,
    /// Changes ZooKeeper's version.
    Upgrade,
    /// Stops every member and keeps the volumes.
    Stop,
    /// Starts a stopped ensemble.
    Start,
    /// Repairs an ensemble after a failed change.
    Repair,
    /// Rebuilds a member that is permanently lost.
    Replace,
    /// Makes a StatefulSet one of Menagerie's own.
    Adopt,
    /// Takes an unfinished adoption back.
    UndoAdoption,
    /// Replaces all data with that of an exact backup.
    Restore,
    /// Rebuilds an ensemble that has lost its quorum for good.
    Recover,
    /// Deletes the ensemble.
    Delete,
    /// Changes data, and leaves the members alone.
    #[serde(untagged)]
    #[strum(transparent)]
    Data(DataAction),
}

impl ActionKind {
    /// The actions that change members, and so take the whole ensemble.
    pub const ON_MEMBERS: [ActionKind; 17] = [
        ActionKind::Create,
        ActionKind::Scale,
        ActionKind::Restart,
        ActionKind::Configure,
        ActionKind::PodTemplate,
        ActionKind::Security,
        ActionKind::ExpandVolumes,
        ActionKind::Upgrade,
        ActionKind::Stop,
        ActionKind::Start,
        ActionKind::Repair,
        ActionKind::Replace,
        ActionKind::Adopt,
        ActionKind::UndoAdoption,
        ActionKind::Restore,
        ActionKind::Recover,
        ActionKind::Delete,
    ];

    /// The actions on an existing ensemble, in the order that its page and the REST API list them.
    pub const MENU: [ActionKind; 16] = [
        ActionKind::Recover,
        ActionKind::Repair,
        ActionKind::Replace,
        ActionKind::Scale,
        ActionKind::Restart,
        ActionKind::Upgrade,
        ActionKind::Configure,
        ActionKind::PodTemplate,
        ActionKind::Security,
        ActionKind::ExpandVolumes,
        ActionKind::Stop,
        ActionKind::Start,
        ActionKind::Adopt,
        ActionKind::UndoAdoption,
        ActionKind::Restore,
        ActionKind::Delete,
    ];

    pub fn all() -> impl Iterator<Item = Self> {
        Self::ON_MEMBERS.into_iter().chain(DataAction::VARIANTS.iter().copied().map(Self::Data))
    }

    pub fn into_str(self) -> &'static str {
        self.into()
    }

    pub fn from_key(key: &str) -> Option<Self> {
        Self::all().find(|action| action.into_str() == key)
    }

    pub const fn is_data(self) -> bool {
        matches!(self, Self::Data(_))
    }

    /// Returns whether it replaces or removes every znode, and so ends the open data operations.
    pub const fn ends_data_operations(self) -> bool {
        matches!(self, Self::Restore | Self::Recover | Self::Delete)
    }

    pub const fn descriptor(self) -> Descriptor {
        match self {
            Self::Data(action) => action.descriptor(),
            Self::Create => Descriptor::new("create", Verb::Create, AuditAction::Create),
            Self::Scale => Descriptor {
                has_button: true,
                ..Descriptor::new("scale", Verb::Scale, AuditAction::Scale)
            },
            Self::Restart => Descriptor {
                has_button: true,
                ..Descriptor::new("restart", Verb::Restart, AuditAction::Restart)
            },
            Self::Delete => Descriptor {
                applies_to: AppliesTo::Any,
                deletes_data: true,
                ..Descriptor::new("delete", Verb::Delete, AuditAction::Delete)
            },
            Self::Upgrade => Descriptor {
                has_button: true,
                ..Descriptor::new("upgrade", Verb::Upgrade, AuditAction::Upgrade)
            },
            Self::Configure => {
                Descriptor::new("configure", Verb::Configure, AuditAction::Configure)
            }
            // Like the settings, the pod template determines how members are started.
            Self::PodTemplate => {
                Descriptor::new("pod-template", Verb::Configure, AuditAction::PodTemplate)
            }
            // A new user gets whatever the ACLs grant to its name.
            Self::Security => Descriptor::new("security", Verb::Admin, AuditAction::Security),
            // Both replace every znode, whatever its ACL.
            Self::Restore => Descriptor {
                deletes_data: true,
                ..Descriptor::new("restore", Verb::Admin, AuditAction::Restore)
            },
            Self::Recover => Descriptor {
                deletes_data: true,
                ..Descriptor::new("recover", Verb::Admin, AuditAction::Recover)
            },
            Self::Stop => Descriptor {
                intent: Some(&Intent::Stop),
                ..Descriptor::new("stop", Verb::Stop, AuditAction::Stop)
            },
            Self::Start => Descriptor {
                intent: Some(&Intent::Start),
                applies_to: AppliesTo::Stopped,
                has_button: true,
                ..Descriptor::new("start", Verb::Start, AuditAction::Start)
            },
            // A user who may upgrade may also roll back a failed upgrade.
            Self::Repair => Descriptor {
                intent: Some(&Intent::Repair),
                ..Descriptor::new("repair", Verb::Upgrade, AuditAction::Repair)
            },
            // A user who may remove members with their volumes may also rebuild one.
            Self::Replace => Descriptor {
                deletes_data: true,
                ..Descriptor::new("replace", Verb::Scale, AuditAction::Replace)
            },
            // A user who may add members with their volumes may also add storage.
            Self::ExpandVolumes => {
                Descriptor::new("expand-volumes", Verb::Scale, AuditAction::ExpandVolumes)
            }
            // Menagerie gains a super-user, and with it every znode that ACLs have kept from it.
            Self::Adopt => Descriptor {
                intent: Some(&Intent::Adopt),
                ..Descriptor::new("adopt", Verb::Admin, AuditAction::Adopt)
            },
            // As with a repair, the operator on call must be able to end an outage.
            Self::UndoAdoption => Descriptor {
                intent: Some(&Intent::UndoAdoption),
                ..Descriptor::new("undo-adoption", Verb::Upgrade, AuditAction::UndoAdoption)
            },
        }
    }

    /// Returns whether the action writes to the object that users declare, rather than only to its
    /// pods and claims.
    pub const fn writes_declared_object(self) -> bool {
        !matches!(
            self,
            Self::Restart | Self::Replace | Self::ExpandVolumes | Self::Restore | Self::Recover
        )
    }

    pub const fn is_adoption(self) -> bool {
        matches!(self, Self::Adopt | Self::UndoAdoption)
    }

    /// Returns whether the action may restart a member more than once, so that its plan can't know
    /// every pod's UID.
    pub const fn has_rounds(self) -> bool {
        self.is_adoption() || matches!(self, Self::Security)
    }

    pub fn without_parameters() -> impl Iterator<Item = Self> {
        Self::ON_MEMBERS.into_iter().filter(|action| action.descriptor().intent.is_some())
    }

    pub fn from_segment(segment: &str) -> Option<Self> {
        Self::ON_MEMBERS.into_iter().find(|action| action.descriptor().segment == segment)
    }
}

/// The properties of an action from which its links, authorization, audit events and menu entry are
/// derived.
#[derive(Clone, Copy, Debug)]
pub struct Descriptor {
    /// The last path segment of its page, its form and its REST endpoint.
    pub segment: &'static str,
    /// The verb needed to plan, request and control it.
    pub verb: Verb,
    pub audit_action: AuditAction,
    /// The intent of an action without parameters. All of those share one page and one server
    /// function.
    pub intent: Option<&'static Intent>,
    pub applies_to: AppliesTo,
    /// Whether it has a button in the ensemble's header. The others go into a menu, so that the
    /// header fits on one line.
    pub has_button: bool,
    /// Whether its confirmation is styled as destructive.
    pub deletes_data: bool,
}

impl Descriptor {
    const fn new(segment: &'static str, verb: Verb, audit_action: AuditAction) -> Self {
        Self {
            segment,
            verb,
            audit_action,
            intent: None,
            applies_to: AppliesTo::Running,
            has_button: false,
            deletes_data: false,
        }
    }
}

/// The ensembles for which an action is offered.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AppliesTo {
    /// Those that aren't stopped, whatever their health.
    Running,
    Stopped,
    Any,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn descriptor_names_its_own_action() {
        for action in ActionKind::ON_MEMBERS {
            let descriptor = action.descriptor();
            assert_eq!(descriptor.segment, action.into_str().replace('_', "-"));
            assert_eq!(descriptor.audit_action.into_str(), action.into_str());
            assert!(descriptor.intent.is_none_or(|intent| intent.action() == action), "{action:?}");
        }
    }

    #[test]
    fn menu_lists_every_action_except_create() {
        let missing: Vec<_> = ActionKind::ON_MEMBERS
            .into_iter()
            .filter(|action| !ActionKind::MENU.contains(action))
            .collect();
        assert_eq!(missing, [ActionKind::Create]);
    }
}
