//! Why a move can't begin or go on.
//!
//! The module stands outside of `moves` because `error` imports it, and `moves` imports that.

use serde::{Deserialize, Serialize};

use crate::znodes::ZnodePath;

const MAX_LISTED_PATHS: usize = 10;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum MoveBlocker {
    /// The target is the source itself, or isn't one of Menagerie's own ensembles.
    UnsuitableTarget,
    TargetNotEmpty,
    /// The source's tree would fill more than half of the target's heap, or wouldn't fit on its
    /// volumes.
    TargetTooSmall,
    /// The move would copy with counters, and the user hasn't accepted what that loses.
    NotExact,
    /// One of the two ensembles is part of a move that hasn't ended.
    AlreadyMoving,
    /// There is no move at a stage where this is possible.
    WrongStage,
    /// A persistent znode of the source changed during the copy. A deletion or a new ACL leaves no
    /// path to name.
    SourceChanged {
        path: Option<ZnodePath>,
    },
    /// Someone else has written to the target, and a copy would overwrite that.
    TargetChanged,
    /// A copy would overwrite or delete these znodes of the target, which aren't known to be as the
    /// move wrote them.
    TargetWritten {
        znodes: ListedPaths,
    },
    /// A copy would create these znodes again, which the target had and has lost.
    TargetDeleted {
        znodes: ListedPaths,
    },
    /// These znodes of the source have changed since the copy, and the target has them otherwise.
    SourceAhead {
        znodes: ListedPaths,
    },
    /// A rehearsal left this znode different, although it didn't change meanwhile.
    CannotCopy {
        path: ZnodePath,
    },
    /// The steps of the sequence counters would log more than the target's volumes have room for.
    CountersTooHigh {
        log_mb: u64,
        free_mb: u64,
    },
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

/// A number of znodes, with the paths of the first few.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ListedPaths {
    pub first: Vec<ZnodePath>,
    pub count: u64,
}

impl ListedPaths {
    pub fn of(path: ZnodePath) -> Self {
        Self { first: vec![path], count: 1 }
    }

    pub fn push(&mut self, path: ZnodePath) {
        self.count += 1;
        if self.first.len() < MAX_LISTED_PATHS {
            self.first.push(path);
        }
    }

    pub const fn is_empty(&self) -> bool {
        self.count == 0
    }
}
