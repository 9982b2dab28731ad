//! The remedies that findings and alerts offer.

use serde::{Deserialize, Serialize};

use super::ActionKind;
use crate::{
    MyId, Timestamp,
    ensemble::{explanation::Explanation, finding::Finding, server_fault::Cure},
    znodes::ZnodePath,
};

/// A finding's explanation and remedies, as far as one viewer may see and use them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Diagnosis {
    pub explanation: Explanation,
    /// Best first.
    pub remedies: Vec<Remedy>,
}

/// A button or a command at the end of a diagnosis.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Remedy {
    /// An action that has no parameters, or asks for them.
    Action(ActionKind),
    RestartMember(MyId),
    ReplaceMember(MyId),
    ScaleTo(u16),
    UpgradeTo(String),
    /// The change of security that keeps tenants apart.
    IsolateTenants,
    /// The log of this pod, or of all members if it is empty.
    Logs(String),
    Clients,
    /// The znode in the explorer.
    Znode(ZnodePath),
    /// The deletion of its children.
    CleanUp(ZnodePath),
    /// The closing of a tenant's open znodes.
    CloseZnodes,
    Backups,
    /// The restore of this moment: of one subtree, or else of everything.
    Restore {
        at: Timestamp,
        path: Option<ZnodePath>,
    },
    /// Going on without the data that has vanished.
    AcceptLoss,
    Credentials,
    /// The page of the ensembles outside Kubernetes.
    Addresses,
    /// Lines for a POSIX shell.
    Command(Purpose, String),
}

impl Remedy {
    pub const fn expands_volumes(&self) -> bool {
        matches!(
            self,
            Self::Action(ActionKind::ExpandVolumes) | Self::Command(Purpose::ExpandVolume, _)
        )
    }

    pub const fn needs_kubernetes(&self) -> bool {
        self.action().is_some() || matches!(self, Self::Logs(_) | Self::Command(..))
    }

    /// Returns the action that the remedy plans, if it is one.
    pub const fn action(&self) -> Option<ActionKind> {
        match self {
            Self::Action(action) => Some(*action),
            Self::RestartMember(_) => Some(ActionKind::Restart),
            Self::ReplaceMember(_) => Some(ActionKind::Replace),
            Self::ScaleTo(_) => Some(ActionKind::Scale),
            Self::UpgradeTo(_) => Some(ActionKind::Upgrade),
            Self::IsolateTenants => Some(ActionKind::Security),
            Self::Logs(_)
            | Self::Clients
            | Self::Znode(_)
            | Self::CleanUp(_)
            | Self::CloseZnodes
            | Self::Backups
            | Self::Restore { .. }
            | Self::AcceptLoss
            | Self::Credentials
            | Self::Addresses
            | Self::Command(..) => None,
        }
    }
}

/// The effect of a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Purpose {
    ExpandVolume,
    RestoreReplicas,
    SetImage,
    Resume,
    ClearRestartTrigger,
    HoldRollout,
    Edit,
    ReadLogs,
    DescribePods,
    DescribeOwner,
    ListPods,
    /// Lists the running images, because no configured version would be a fix.
    ListImages,
    CheckDisk,
    CheckNetwork,
    CheckClock,
    CheckApiServer,
    CheckRoles,
}

impl Purpose {
    pub const fn is_write(self) -> bool {
        matches!(
            self,
            Self::ExpandVolume
                | Self::RestoreReplicas
                | Self::SetImage
                | Self::Resume
                | Self::ClearRestartTrigger
                | Self::HoldRollout
                | Self::Edit
        )
    }
}

/// Returns whether only a change cures the finding, and none of its remedies makes one: it is
/// blocked, unsupported or not permitted.
pub fn lacks_cure(finding: &Finding, remedies: &[Remedy]) -> bool {
    let needs_change = match finding {
        Finding::Faulty { fault, .. } => matches!(fault.cure(), Cure::Resources | Cure::Setting),
        Finding::SingleMember
        | Finding::EvenVoters { .. }
        | Finding::NotInVotingView { .. }
        | Finding::VolumeDeleted { last: false, .. }
        | Finding::VolumeFills { .. }
        | Finding::ZxidRollover { .. }
        | Finding::HeapPressure { .. }
        | Finding::HeapAboveLimit { .. }
        | Finding::OomKilled { .. }
        | Finding::RestartNeeded { .. }
        | Finding::SettingsPending { .. }
        | Finding::Stopped { .. } => true,
        _ => false,
    };
    let makes_change = |remedy: &Remedy| match remedy {
        // It only makes the change possible.
        Remedy::Action(ActionKind::Adopt) => false,
        Remedy::Command(purpose, _) => purpose.is_write(),
        _ => remedy.action().is_some(),
    };
    needs_change && !remedies.is_empty() && !remedies.iter().any(makes_change)
}
