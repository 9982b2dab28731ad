//! The actions that a policy has rules for.

use serde::{Deserialize, Serialize};
use strum::{EnumIter, EnumString, IntoStaticStr, VariantArray};

use super::Policy;
use crate::actions::ActionKind;
use crate::actions::data::DataAction;

/// An effect that a policy can restrict: each [`ActionKind`], and those that aren't operations of
/// their own.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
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
pub enum PolicyAction {
    Create,
    /// Creating an ensemble in a size that is no preset, growing one beyond every allowed preset,
    /// or scaling it below them.
    CustomSize,
    Scale,
    Restart,
    Configure,
    PodTemplate,
    Upgrade,
    Stop,
    Start,
    Repair,
    Replace,
    Delete,
    ZnodeWrite,
    ZnodeDelete,
    Restore,
}

impl PolicyAction {
    pub const fn time_limits(self) -> TimeLimits {
        match self {
            Self::Start | Self::Repair | Self::Replace => TimeLimits::None,
            Self::Create
            | Self::CustomSize
            | Self::ZnodeWrite
            | Self::ZnodeDelete
            | Self::Restore => TimeLimits::Freezes,
            Self::Scale
            | Self::Restart
            | Self::Configure
            | Self::PodTemplate
            | Self::Upgrade
            | Self::Stop
            | Self::Delete => TimeLimits::WindowsAndFreezes,
        }
    }
}

impl From<ActionKind> for PolicyAction {
    fn from(action: ActionKind) -> Self {
        match action {
            ActionKind::Create => Self::Create,
            // With a rule of its own, expansion would be free under every stored policy that
            // restricts growth.
            ActionKind::Scale | ActionKind::ExpandVolumes => Self::Scale,
            ActionKind::Restart => Self::Restart,
            ActionKind::Delete => Self::Delete,
            ActionKind::Upgrade | ActionKind::Adopt => Self::Upgrade,
            ActionKind::Configure | ActionKind::Security => Self::Configure,
            ActionKind::PodTemplate => Self::PodTemplate,
            ActionKind::Stop => Self::Stop,
            ActionKind::Start => Self::Start,
            ActionKind::Repair | ActionKind::UndoAdoption => Self::Repair,
            ActionKind::Replace => Self::Replace,
            ActionKind::Restore | ActionKind::Recover => Self::Restore,
            ActionKind::Data(action) => action.into(),
        }
    }
}

impl From<DataAction> for PolicyAction {
    fn from(action: DataAction) -> Self {
        match action {
            DataAction::DeleteZnode | DataAction::ClearZnode | DataAction::MoveZnode => {
                Self::ZnodeDelete
            }
            DataAction::CopyZnode
            | DataAction::SetZnodeAcl
            | DataAction::ImportZnodes
            | DataAction::UndoZnodeChange => Self::ZnodeWrite,
            DataAction::CreateTenant => Self::Create,
            DataAction::ResizeTenant => Self::Scale,
            DataAction::RefreshTenant => Self::Repair,
            DataAction::DeleteTenant => Self::Delete,
            DataAction::Rehearse
            | DataAction::BeginMove
            | DataAction::RehearseMove
            | DataAction::CopyMove
            | DataAction::RestoreBackup => Self::Restore,
        }
    }
}

/// A policy's requirement for an action, most lenient first.
#[derive(
    Clone,
    Copy,
    Debug,
    Default,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Serialize,
    Deserialize,
    EnumString,
    IntoStaticStr,
    EnumIter,
    VariantArray,
)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum Rule {
    #[default]
    Free,
    NeedsApproval,
    Forbidden,
}

impl Rule {
    /// Returns the rule in force where all of `policies` apply.
    pub fn strictest<'a>(
        policies: impl IntoIterator<Item = &'a Policy>,
        action: PolicyAction,
    ) -> Self {
        policies.into_iter().map(|policy| policy.rule(action)).max().unwrap_or_default()
    }
}

/// The times that can delay an action, most lenient first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum TimeLimits {
    /// Recovery never waits.
    None,
    /// The action disturbs no running member.
    Freezes,
    WindowsAndFreezes,
}
