//! The facts that guards establish about a stop or a start.

use serde::{Deserialize, Serialize};

use crate::{MyId, ensemble::driver::DriverKind};

/// A fact about a stop or a start.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum StopFact {
    /// The driver can't stop the ensemble and keep its data.
    #[serde(rename = "StopElsewhere")]
    StopUnsupported { driver: DriverKind },
    /// The ensemble is unavailable until it is started again.
    #[serde(rename = "NobodyServes")]
    OutageUntilStart,
    /// The data of these members is in their pods and would be lost. Only occurs in operations
    /// stored by an earlier release.
    DataInPods { pods: Vec<String> },
    /// This object deletes the volumes when its members are scaled away.
    #[serde(rename = "VolumesGoWithMembers")]
    VolumesDeletedOnScale { object: String },
    /// The number of members to start, and whether it was recorded at the stop or inferred from the
    /// existing volumes.
    #[serde(rename = "ComeBack")]
    MembersToStart {
        members: u16,
        #[serde(rename = "noted")]
        recorded: bool,
    },
    /// These members start without their volume.
    VolumesMissing { members: Vec<MyId> },
}
