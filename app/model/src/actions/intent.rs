//! The change that a user requests.

use serde::{Deserialize, Serialize};

use super::{data::DataIntent, restart::RestartBy};
use crate::{
    EnsembleName, MyId, QuorumBar, Timestamp,
    actions::{
        ActionKind, create::CreateSpec, expand_volumes::VolumePurpose, pod_template::PodChange,
        security::SecurityChange, settings::SettingChange,
    },
};

/// A requested change, before any checks.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "action", rename_all = "snake_case")]
pub enum Intent {
    Create(Box<CreateSpec>),
    /// Change the number of voters to `to`.
    Scale {
        to: u16,
    },
    /// Like `Scale`, for an ensemble that has or gets observers.
    ScaleWithObservers {
        to: u16,
        observers: u16,
    },
    /// Restart every member, either directly with the leader last or through the owner.
    Restart {
        #[serde(default)]
        by: RestartBy,
    },
    /// Restart one member.
    RestartMember {
        myid: MyId,
    },
    /// Delete the ensemble, optionally with its volumes.
    Delete {
        volumes: bool,
    },
    /// Run this ZooKeeper version. The image always comes from the configuration, never from the
    /// request.
    Upgrade {
        version: String,
        image: String,
    },
    /// Change settings. With `later`, no member is restarted.
    Configure {
        changes: Vec<SettingChange>,
        later: bool,
    },
    /// Change fields of the pod template.
    PodTemplate {
        changes: Vec<PodChange>,
    },
    /// Stop every member and retain the volumes.
    Stop,
    /// Start a stopped ensemble.
    Start,
    /// Recover from a failed change.
    Repair,
    /// Replace a permanently lost member with one that syncs from the others.
    Replace {
        myid: MyId,
    },
    /// Expand one volume of every member to at least `storage`.
    ExpandVolumes {
        volume: VolumePurpose,
        storage: String,
    },
    /// Make a StatefulSet one of Menagerie's own, or continue doing so.
    Adopt,
    /// Take an unfinished adoption back.
    UndoAdoption,
    /// Change TLS, SASL users or passwords.
    Security(Box<SecurityChange>),
    /// Replace all data with that of `source` at this time, which is that of an exact backup or
    /// within its shipped logs.
    Restore {
        source: EnsembleName,
        at: Timestamp,
        /// The last transaction to keep. `at` then only names a backup of the ensemble that had it.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        zxid: Option<crate::Zxid>,
    },
    /// Rebuild every member from the most recent volume or exact backup. The volumes of `lost` are
    /// given up.
    Recover {
        lost: Vec<MyId>,
    },
    /// Change data, and leave the members alone.
    Data(Box<DataIntent>),
}

impl Intent {
    /// Returns whether a form must confirm it with a typed name, because it stops the ensemble or
    /// gives data up. `now` has its members.
    pub fn needs_typed_name(&self, now: &QuorumBar) -> bool {
        match self {
            Self::Delete { .. }
            | Self::Stop
            | Self::Replace { .. }
            | Self::Restore { .. }
            | Self::Recover { .. }
            | Self::Adopt => true,
            Self::Scale { to } | Self::ScaleWithObservers { to, .. } => {
                super::size::needs_typed_name(now, *to)
            }
            Self::Create(_)
            | Self::Restart { .. }
            | Self::RestartMember { .. }
            | Self::Upgrade { .. }
            | Self::Configure { .. }
            | Self::PodTemplate { .. }
            | Self::Security(_)
            | Self::ExpandVolumes { .. }
            | Self::Start
            | Self::Repair
            | Self::Data(_)
            | Self::UndoAdoption => false,
        }
    }

    /// A restart performed by Menagerie.
    pub const RESTART: Intent = Intent::Restart { by: RestartBy::Menagerie };

    /// Returns a restart of `member`, which Menagerie always performs itself, or else of all
    /// members.
    pub const fn restart(by: RestartBy, member: Option<MyId>) -> Self {
        match member {
            Some(myid) => Intent::RestartMember { myid },
            None => Intent::Restart { by },
        }
    }

    pub fn data(&self) -> Option<&DataIntent> {
        if let Intent::Data(data) = self { Some(data) } else { None }
    }

    pub fn setting_changes(&self) -> &[SettingChange] {
        if let Intent::Configure { changes, .. } = self { changes } else { &[] }
    }

    /// Returns a scaling to `to` voters. Without a number of `observers`, the plan keeps it.
    pub const fn scale(to: u16, observers: Option<u16>) -> Self {
        match observers {
            Some(observers) => Intent::ScaleWithObservers { to, observers },
            None => Intent::Scale { to },
        }
    }

    /// Returns the number of voters that a scaling leads to.
    pub const fn target_voters(&self) -> Option<u16> {
        if let Intent::Scale { to } | Intent::ScaleWithObservers { to, .. } = self {
            Some(*to)
        } else {
            None
        }
    }

    pub const fn action(&self) -> ActionKind {
        match self {
            Intent::Create(_) => ActionKind::Create,
            Intent::Scale { .. } | Intent::ScaleWithObservers { .. } => ActionKind::Scale,
            Intent::Restart { .. } | Intent::RestartMember { .. } => ActionKind::Restart,
            Intent::Delete { .. } => ActionKind::Delete,
            Intent::Upgrade { .. } => ActionKind::Upgrade,
            Intent::Configure { .. } => ActionKind::Configure,
            Intent::PodTemplate { .. } => ActionKind::PodTemplate,
            Intent::Stop => ActionKind::Stop,
            Intent::Start => ActionKind::Start,
            Intent::Repair => ActionKind::Repair,
            Intent::Replace { .. } => ActionKind::Replace,
            Intent::ExpandVolumes { .. } => ActionKind::ExpandVolumes,
            Intent::Adopt => ActionKind::Adopt,
            Intent::UndoAdoption => ActionKind::UndoAdoption,
            Intent::Security(_) => ActionKind::Security,
            Intent::Restore { .. } => ActionKind::Restore,
            Intent::Recover { .. } => ActionKind::Recover,
            Intent::Data(data) => ActionKind::Data(data.change.action()),
        }
    }
}
