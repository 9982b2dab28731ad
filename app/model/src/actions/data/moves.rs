//! The rehearsals and copies of a move.

use serde::{Deserialize, Serialize};

use super::DataAction;
use crate::{
    EnsembleName, Uid,
    access::{Rights, Verb},
};

/// One rehearsal or copy. The operation belongs to the move's target.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MoveIntent {
    pub action: DataAction,
    pub source: EnsembleName,
    pub source_uid: Uid,
}

impl MoveIntent {
    pub(super) fn is_permitted(&self, rights: &Rights, target: &EnsembleName) -> bool {
        rights.may(Verb::Admin, &self.source) && rights.may(Verb::Admin, target)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum MoveStep {
    /// Copy and compare while the source's clients still write.
    Rehearse,
    Copy,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum MovePlanFact {
    Source { source: EnsembleName },
    Method(MoveMethod),
    Check(MoveFact),
}

/// How a move copies.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum MoveMethod {
    /// Restores an exact backup of the source's files.
    Exact,
    /// Writes each znode as a client, and advances its sequence counter.
    Counters(InexactReason),
}

impl MoveMethod {
    pub const fn key(self) -> &'static str {
        match self {
            Self::Exact => "exact",
            Self::Counters(_) => "counters",
        }
    }
}

/// Why a move isn't exact.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum InexactReason {
    Chosen,
    /// Menagerie can't run commands in the pods of one of the ensembles, or doesn't know where the
    /// source's files are.
    NoFiles,
    /// No folder or bucket may hold an exact backup of the source.
    NoStorage,
    /// A policy forbids a restore of files on the target, or would have each wait for an approval
    /// during the stop.
    Restricted,
}

/// A finding about a target. Where it has two values, `None` is unknown.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum MoveFact {
    Heap {
        tree_mb: Option<u64>,
        heap_mb: Option<u32>,
    },
    Volume {
        needed_mb: Option<u64>,
        volume_mb: Option<u64>,
    },
    /// The transaction logs that the steps of the sequence counters write, and the room beside the
    /// snapshots.
    Counters {
        log_mb: Option<u64>,
        free_mb: Option<u64>,
    },
    FewerVoters {
        source: u64,
        target: u64,
    },
    OlderVersion {
        source: String,
        target: String,
    },
    SettingDiffers {
        key: String,
        source: u32,
        target: u32,
    },
    /// The number of settings that both report and that are equal.
    EqualSettings {
        count: u64,
    },
}
