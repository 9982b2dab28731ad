//! Copies of an ensemble's znodes that Menagerie keeps in a folder or a bucket, and their restores.

pub mod page;

use serde::{Deserialize, Serialize};

use crate::{EnsembleName, Timestamp, znode::ZnodePath};

/// One of them.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Backup {
    /// When it was begun, to the second. No other of the same ensemble was.
    pub at: Timestamp,
    /// How far it came.
    pub state: BackupState,
    /// Znodes in it.
    pub znodes: u64,
    /// Its size as a file.
    pub bytes: u64,
    /// Znodes whose ACL kept them back, each with everything below it.
    pub denied: u64,
    /// Znodes whose ACL has digests that were hidden. They can be restored only with a substitute ACL.
    pub hidden_digests: u64,
    /// Whether the next backup was much smaller, so that retention keeps this one.
    pub precedes_drop: bool,
    /// Whether it failed at a configured limit of size or time.
    #[serde(skip)]
    pub is_over_limit: bool,
    /// The UID of its ensemble; earlier releases recorded none.
    #[serde(skip)]
    pub ensemble_uid: Option<String>,
}

impl Backup {
    /// A backup that has just begun.
    pub const fn begun(at: Timestamp) -> Self {
        Self {
            at,
            state: BackupState::Running,
            znodes: 0,
            bytes: 0,
            denied: 0,
            hidden_digests: 0,
            precedes_drop: false,
            is_over_limit: false,
            ensemble_uid: None,
        }
    }

    /// Whether it is done, and no ACL kept anything back.
    pub fn is_complete(&self) -> bool {
        self.state == BackupState::Done && self.denied == 0 && self.hidden_digests == 0
    }

    /// If the newest finished backup is nearly empty, returns the last one that held much more. `all` is newest first.
    pub fn last_before_emptied(all: &[Backup]) -> Option<&Backup> {
        // The root, and the two records of pravega's operator.
        const MAX_ZNODES_WHEN_EMPTY: u64 = 3;
        let mut done = all.iter().filter(|backup| backup.state == BackupState::Done);
        let newest = done.next().filter(|newest| newest.znodes <= MAX_ZNODES_WHEN_EMPTY)?;
        done.find(|earlier| earlier.znodes >= 2 * newest.znodes.max(1))
    }

    /// The name of its file: no colon, which other systems do not take.
    pub fn file(at: Timestamp) -> String {
        at.rfc3339().replace([':', '-'], "") + ".jsonl.gz"
    }
}

/// How far a backup or a restore came.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum BackupState {
    /// It is being made.
    Running,
    /// Its file is there, or its znodes are written.
    Done,
    /// There is none, and why.
    Failed { why: String },
}

impl BackupState {
    /// Why it failed, if it did.
    pub fn why(&self) -> Option<&str> {
        if let BackupState::Failed { why } = self { Some(why) } else { None }
    }

    /// The word in answers.
    pub const fn key(&self) -> &'static str {
        match self {
            BackupState::Running => "running",
            BackupState::Done => "done",
            BackupState::Failed { .. } => "failed",
        }
    }
}

/// What an ensemble's page says of them.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Backups {
    /// The newest one that is done.
    pub last: Option<Backup>,
    /// A newer one that failed.
    pub failed: Option<Backup>,
    /// Whether whoever looks may have the file.
    pub can_download: bool,
}

/// A backup that is written into an empty ensemble, which is then compared with it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Restore {
    /// Its number in the audit.
    pub number: i64,
    /// Which backup.
    pub backup_at: Timestamp,
    /// Where to.
    pub into: EnsembleName,
    /// Who asked for it.
    pub actor: String,
    /// When it last moved, or ended.
    pub at: Timestamp,
    /// How far it came.
    pub state: BackupState,
    /// Znodes that were created.
    pub written: u64,
    /// Znodes that were read back with the data of the backup.
    pub same: u64,
    /// Those that were missing then, or held other data.
    pub different: u64,
    pub gaps: RestoreGaps,
    /// Whether the backup holds BookKeeper's metadata. Bookies delete the ledgers that it doesn't list.
    pub has_ledgers: bool,
    /// The UID of its target, once it has begun to write. Earlier releases recorded none.
    #[serde(skip)]
    pub target_uid: Option<String>,
}

/// How a restored ensemble differs from the original, beside the data of its znodes.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RestoreGaps {
    /// Branches that the backup lacks.
    pub denied: u64,
    /// Znodes that got a substitute ACL.
    pub substituted: u64,
    /// Whether the backup records sequence counters.
    pub has_counters: bool,
    /// Parents whose counters could not be advanced.
    pub counters_behind: u64,
    /// The first of them.
    pub parents_behind: Vec<ZnodePath>,
}

impl Restore {
    /// Whether the ensemble is known to hold all that the original held, so that clients can switch to it.
    pub fn is_identical(&self) -> bool {
        self.state == BackupState::Done && self.different == 0 && self.gaps == RestoreGaps { has_counters: true, ..RestoreGaps::default() }
    }
}

/// A restore as it is asked for.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct RestoreForm {
    /// The backup's time; empty for the newest.
    pub at: String,
    /// `cluster/namespace/name`.
    pub into: String,
    /// ACL entries that replace hidden digests.
    pub acl: String,
    /// Why.
    pub reason: String,
}

/// Why there is no backup, restore or snapshot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum BackupObstacle {
    /// No folder or bucket is configured for this ensemble.
    Off,
    /// One is under way.
    Running,
    /// None of that time is kept.
    NoBackup,
    /// The folder or the bucket does not give its file.
    Unreadable,
    /// The ensemble to restore into is not known, or does not answer.
    NoTarget,
    /// It requires sign-in, and accepts no stored credential.
    NeedsCredential,
    /// It has znodes.
    NotEmpty,
    /// The backup has hidden digests, and no substitute ACL was given.
    NeedsAcl,
    /// No backup was named, and the newest is empty unlike an earlier one.
    NewestIsEmpty,
    /// No member of 3.9.4 or newer answers at its AdminServer.
    NoSnapshots,
    /// The servers have the command turned off.
    SnapshotsOff,
    /// The root's ACL admits no credential.
    SnapshotDenied,
    /// The server wrote one a moment ago.
    SnapshotTooSoon,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn last_backup_with_data_is_found_behind_empty_ones() {
        let found = |counts: &[u64]| {
            let done = |znodes: &u64| Backup { state: BackupState::Done, znodes: *znodes, ..Backup::begun(Timestamp::from_ms(0)) };
            Backup::last_before_emptied(&counts.iter().map(done).collect::<Vec<_>>()).map(|backup| backup.znodes)
        };
        assert_eq!([found(&[0, 0, 40]), found(&[1, 1, 2]), found(&[3, 3, 9])], [Some(40), Some(2), Some(9)]);
        assert_eq!([found(&[0, 0]), found(&[3, 4]), found(&[4, 900]), found(&[])], [None; 4]);
    }
}
