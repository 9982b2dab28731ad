//! The restore of a portable backup. The operation belongs to the target.

use serde::{Deserialize, Serialize};

use crate::{
    EnsembleName, Timestamp,
    access::{Rights, Verb},
};

/// It leaves out the substitute ACL, which may hold digests.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BackupIntent {
    pub source: EnsembleName,
    pub backup_at: Timestamp,
}

impl BackupIntent {
    pub(super) fn is_permitted(&self, rights: &Rights, target: &EnsembleName) -> bool {
        rights.may(Verb::Admin, &self.source) && rights.may(Verb::Admin, target)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum BackupStep {
    Check,
    Create,
    /// Also advances the counters and the versions.
    Compare,
    /// Sets the quotas and the final ACLs.
    Finish,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum BackupFact {
    Source {
        source: EnsembleName,
        backup_at: Timestamp,
    },
    Size {
        znodes: u64,
    },
    /// Whether the target holds an unfinished restore of this backup, or else is empty.
    Target {
        is_continued: bool,
    },
    /// Only for the approver, with its digests masked.
    SubstituteAcl {
        entries: Vec<String>,
    },
}
