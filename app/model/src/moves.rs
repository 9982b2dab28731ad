//! Moves, which copy the znodes of any ensemble into one of Menagerie's own. The source is only
//! read.

mod check;
mod compared;
mod own_writes;

use serde::{Deserialize, Serialize};
use strum::{EnumString, IntoStaticStr};

pub use self::{
    check::{MoveCheck, check_counters, check_target},
    compared::{ComparedZnodes, Creations},
    own_writes::OwnWrites,
};
use crate::{EnsembleName, OperationId, Timestamp, Zxid, requests::Cause};
pub use crate::{
    actions::data::moves::{InexactReason, MoveFact, MoveMethod},
    move_blocker::{ListedPaths, MoveBlocker},
};

/// The most clients that a move remembers or lists.
pub const MAX_CLIENTS: usize = 100;

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Move {
    pub source: EnsembleName,
    pub target: EnsembleName,
    pub began_at: Timestamp,
    pub requested_by: String,
    pub reason: String,
    pub method: MoveMethod,
    pub stage: MoveStage,
    /// The last rehearsal that succeeded. Its duration is that of the stop to expect.
    pub rehearsal: Option<TimedCopy>,
    /// The copy after which both trees were equal.
    pub copy: Option<TimedCopy>,
    /// The newest restore of an exact move.
    pub operation: Option<OperationId>,
    /// Why the last rehearsal or copy failed, or why the move couldn't be finished.
    pub failure: Option<Cause>,
    /// The workloads and addresses that had a session on the source when a rehearsal or the copy
    /// began, sorted.
    pub clients: Vec<String>,
    /// Whether it began during a freeze, which only an emergency does.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_emergency: bool,
    /// Unknown until a copy with counters has passed over a target that had znodes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub compared: Option<ComparedZnodes>,
    /// Checksums of the source's znodes before that pass, which show where a restore has brought
    /// back others.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub checksums: Vec<u32>,
    /// If unknown, the target's mark stands for it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub own_writes: Option<OwnWrites>,
    /// The source as the copy found it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub source_mark: Option<SourceMark>,
}

/// The source's persistent znodes at one time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SourceMark {
    pub newest_write: Zxid,
    pub digest: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TimedCopy {
    pub ended_at: Timestamp,
    pub duration_ms: u64,
    /// The source's persistent znodes, without those of ZooKeeper and its operator.
    pub znodes: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum MoveStage {
    /// Copies while the clients still write.
    Rehearsing,
    /// Waits for the user to stop the writers.
    Waiting,
    Copying,
    /// Waits for the user to point the clients to the target.
    Switching,
    Done,
    Cancelled,
}

impl MoveStage {
    /// Returns whether an operation is rehearsing or copying.
    pub const fn is_working(self) -> bool {
        matches!(self, Self::Rehearsing | Self::Copying)
    }

    pub const fn has_ended(self) -> bool {
        matches!(self, Self::Done | Self::Cancelled)
    }
}

/// A user's decision about an open move.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, EnumString, IntoStaticStr)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum MoveControl {
    Rehearse,
    Copy,
    Finish,
    Cancel,
}

impl Move {
    /// Returns the stage that a control leads to, or `None` if it isn't possible now.
    pub const fn stage_after(&self, control: MoveControl) -> Option<MoveStage> {
        match (self.stage, control) {
            (MoveStage::Waiting, MoveControl::Rehearse) => Some(MoveStage::Rehearsing),
            (MoveStage::Waiting, MoveControl::Copy) if self.rehearsal.is_some() => {
                Some(MoveStage::Copying)
            }
            // A forgotten writer may have changed the source since.
            (MoveStage::Switching, MoveControl::Copy) => Some(MoveStage::Copying),
            (MoveStage::Switching, MoveControl::Finish) => Some(MoveStage::Done),
            (stage, MoveControl::Cancel) if !stage.has_ended() => Some(MoveStage::Cancelled),
            _ => None,
        }
    }

    /// Ends a rehearsal or a copy that hasn't succeeded, at a stage from which the user can go on.
    pub fn fail(&mut self, cause: Cause) {
        // `copy` is cleared before the first write. If it is still set, the target has that copy
        // intact.
        self.stage = if self.copy.is_some() { MoveStage::Switching } else { MoveStage::Waiting };
        self.failure = Some(cause);
    }

    pub fn remember_clients(&mut self, names: impl IntoIterator<Item = String>) {
        self.clients.extend(names);
        self.clients.sort();
        self.clients.dedup();
        self.clients.truncate(MAX_CLIENTS);
    }
}
