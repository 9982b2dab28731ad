//! Why a move can't begin or go on.
//!
//! The module stands outside of `moves` because `error` imports it, and `moves` imports that.

use serde::{Deserialize, Serialize};

use crate::znodes::ZnodePath;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum MoveBlocker {
    /// The target is the source itself, or isn't one of Menagerie's own ensembles.
    UnsuitableTarget,
    TargetNotEmpty,
    /// The source's tree would fill more than half of the target's heap, or wouldn't fit on its volumes.
    TargetTooSmall,
    /// One of the two ensembles is part of a move that hasn't ended.
    AlreadyMoving,
    /// There is no move at a stage where this is possible.
    WrongStage,
    /// A persistent znode of the source changed during the copy. A deletion or a new ACL leaves no path to name.
    SourceChanged {
        path: Option<ZnodePath>,
    },
    /// Someone else has written to the target, and a copy would overwrite that.
    TargetChanged,
    /// The target has clients or can't list them, so a copy could overwrite their writes.
    TargetInUse,
    /// The target refused a write, or a step of this znode's sequence counter.
    WriteRefused {
        path: ZnodePath,
    },
    TreesDiffer {
        path: ZnodePath,
    },
    /// The restore of an exact move didn't succeed.
    RestoreFailed,
    /// The source's files couldn't be copied.
    BackupFailed,
}
