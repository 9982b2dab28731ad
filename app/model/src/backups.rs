//! Backups in a folder or a bucket, and their restores. This module has the portable ones, which
//! are exports through the client API.

pub mod exact;
pub mod mode;
pub mod past;
pub mod schedule;
pub mod stored;

use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;

use crate::{EnsembleName, OperationId, Timestamp, Uid, znodes::ZnodePath};

/// The metadata of one backup.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Backup {
    /// The start time, to the second. Unique per ensemble.
    pub at: Timestamp,
    pub state: BackupState,
    pub znodes: u64,
    /// The size of the file as it is downloaded.
    pub bytes: u64,
    /// Number of subtrees skipped because an ACL denied access.
    pub denied: u64,
    /// Number of znodes whose ACL has hidden digests. They can only be restored with a substitute
    /// ACL.
    pub hidden_digests: u64,
    /// Whether the next backup was much smaller, so that retention keeps this one.
    pub precedes_drop: bool,
    /// Whether the backup failed because it exceeded the configured size or time limit.
    #[serde(skip)]
    pub is_over_limit: bool,
    /// Whether the stored file is encrypted.
    #[serde(skip)]
    pub is_encrypted: bool,
    /// `None` for backups created by older releases.
    #[serde(skip)]
    pub ensemble_uid: Option<Uid>,
}

impl Backup {
    /// Creates the record of a backup that has just started.
    pub const fn started(at: Timestamp) -> Self {
        Self {
            at,
            state: BackupState::Running,
            znodes: 0,
            bytes: 0,
            denied: 0,
            hidden_digests: 0,
            precedes_drop: false,
            is_over_limit: false,
            is_encrypted: false,
            ensemble_uid: None,
        }
    }

    /// Returns whether the backup finished with no denied subtrees and no hidden digests.
    pub fn is_complete(&self) -> bool {
        self.state == BackupState::Done && self.denied == 0 && self.hidden_digests == 0
    }

    /// If the newest finished backup is nearly empty, returns the last one that held much more.
    /// `all` is newest first.
    pub fn last_before_emptied(all: &[Backup]) -> Option<&Backup> {
        // The root, and the two records of pravega's operator.
        const MAX_ZNODES_WHEN_EMPTY: u64 = 3;
        let mut done = all.iter().filter(|backup| backup.state == BackupState::Done);
        let newest = done.next().filter(|newest| newest.znodes <= MAX_ZNODES_WHEN_EMPTY)?;
        done.find(|earlier| earlier.znodes >= 2 * newest.znodes.max(1))
    }

    /// Returns the backup's file name. It contains no colons, which some systems reject.
    pub fn file_name(at: Timestamp) -> String {
        at.rfc3339().replace([':', '-'], "") + ".jsonl.gz"
    }
}

/// The state of a backup or a restore.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum BackupState {
    Running,
    /// The file is stored, or the znodes are restored.
    Done,
    Failed {
        #[serde(rename = "why")]
        reason: String,
    },
}

impl BackupState {
    /// The reason of a backup or scan whose replica has stopped.
    pub const INTERRUPTED: &str = "Menagerie stopped before it was finished";

    pub fn is_interrupted(&self) -> bool {
        self.failure_reason() == Some(Self::INTERRUPTED)
    }

    pub fn failure_reason(&self) -> Option<&str> {
        if let BackupState::Failed { reason } = self { Some(reason) } else { None }
    }
}

/// A restore of a backup into an empty ensemble, which is then verified against the backup.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Restore {
    /// The number of the audit event.
    pub number: i64,
    /// `None` for restores by older releases.
    pub operation: Option<OperationId>,
    /// Whether its operation has paused itself, and waits for a user.
    pub is_stalled: bool,
    /// The start time that identifies the backup.
    pub backup_at: Timestamp,
    /// The target ensemble.
    pub into: EnsembleName,
    /// The user who requested the restore.
    pub actor: String,
    /// Time of the last progress or of completion.
    pub at: Timestamp,
    pub state: BackupState,
    /// Number of znodes created.
    pub written: u64,
    /// Number of znodes whose data matched the backup when read back.
    pub same: u64,
    /// Number of znodes that were missing or had other data when read back.
    pub different: u64,
    pub gaps: RestoreGaps,
    /// Whether the backup holds BookKeeper's metadata. Bookies delete the ledgers that it doesn't
    /// list.
    pub has_ledgers: bool,
    /// Set once writing has started. `None` for restores by older releases.
    #[serde(skip)]
    pub target_uid: Option<Uid>,
}

/// The differences between a restored ensemble and the original, apart from znode data.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RestoreGaps {
    /// Number of subtrees missing from the backup.
    pub denied: u64,
    /// Znodes that got a substitute ACL.
    pub substituted: u64,
    /// Whether the backup records sequence counters.
    pub has_counters: bool,
    /// Parents whose counters could not be advanced.
    pub counters_behind: u64,
    /// The paths of the first few such parents.
    pub parents_behind: Vec<ZnodePath>,
}

impl Restore {
    /// Returns whether the target is known to contain everything that the original did, so that
    /// clients can switch to it.
    pub fn is_identical(&self) -> bool {
        self.state == BackupState::Done
            && self.different == 0
            && self.gaps == RestoreGaps { has_counters: true, ..RestoreGaps::default() }
    }
}

/// The reason that a backup, restore or snapshot isn't possible.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum BackupBlocker {
    /// The ensemble gets no backups of this kind.
    Off,
    /// No folder or bucket is configured.
    NoStorage,
    /// Another one is in progress.
    Running,
    /// No backup with that time exists.
    NoBackup,
    /// The ensemble has no exact backup, from which a history could be read.
    NoHistory,
    /// The file can't be read from the folder or bucket.
    Unreadable,
    /// The target ensemble is unknown or unreachable.
    NoTarget,
    /// The ensemble requires authentication and accepts none of the stored credentials.
    NeedsCredential,
    /// The target ensemble already has znodes.
    NotEmpty,
    /// The backup has hidden digests, and no substitute ACL was given.
    NeedsAcl,
    /// No backup was specified, and the newest is empty although an earlier one isn't.
    NewestIsEmpty,
    /// No member runs 3.9.4 or newer with a reachable AdminServer.
    NoSnapshots,
    /// The snapshot command is disabled on the servers.
    SnapshotsOff,
    /// The root's ACL allows none of the credentials.
    SnapshotDenied,
    /// The server wrote a snapshot too recently.
    SnapshotTooSoon,
    /// A lower retention would remove these stored backups, and that was not confirmed.
    DeletesBackups { count: u32, oldest: Timestamp, newest: Timestamp },
    /// The ensemble gets no exact backups, or there is no folder or bucket.
    ExactOff,
    /// No exact backup has that time, and the shipped logs don't cover it.
    NotCovered,
    /// The file is encrypted with a key that isn't configured.
    UnknownKey,
    /// Too many of the requested znodes have changed since the backup to hold them in memory.
    TooManyChanges,
    /// The backup and its logs couldn't be read in the time that a response may take.
    ReadTooSlow,
    /// The ensemble's last rehearsal hasn't ended.
    RehearsalRunning,
    /// A policy of the rehearsal's namespace forbids one of its operations, or wants it approved.
    RehearsalRestricted,
    /// A rehearsal can't start its next operation yet, or can't remove its ensemble.
    RehearsalWaits,
    /// A rehearsal has ended without a proof.
    NotProven,
    /// The time is after the last shipped log segment, and the next one is due in this many
    /// seconds.
    NotShippedYet { wait_s: u32 },
    /// A zxid or an assignment fits several ensembles of that name.
    SeveralEnsembles,
    /// A deletion didn't name the number of backups that it removes.
    DeletionUnconfirmed { count: u32 },
    /// An operation or a request needs the backups.
    InUse,
    /// The cluster's ensembles aren't listed, so it is unknown which of them are deleted.
    ClusterUnlisted,
    /// The files of an upload can't become a backup.
    BadUpload { fault: stored::UploadFault },
    /// The backup doesn't have the znode to bring back, or only as an ephemeral one.
    NotInBackup,
    /// The subtree to bring back was too large. Only stored errors have it.
    SubtreeTooLarge { max_bytes: u32 },
    /// The point to restore is neither a time nor a zxid.
    NotATime,
    /// The configuration file lets nobody turn on this ensemble's backups.
    ModeNotAllowed,
    /// No backup is as old as the time to restore.
    NothingBefore,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn last_backup_with_data_is_found_behind_empty_ones() {
        let last_count = |counts: &[u64]| {
            let done = |znodes: &u64| Backup {
                state: BackupState::Done,
                znodes: *znodes,
                ..Backup::started(Timestamp::from_ms(0))
            };
            Backup::last_before_emptied(&counts.iter().map(done).collect::<Vec<_>>())
                .map(|backup| backup.znodes)
        };
        assert_eq!(
            [last_count(&[0, 0, 40]), last_count(&[1, 1, 2]), last_count(&[3, 3, 9])],
            [Some(40), Some(2), Some(9)]
        );
        assert_eq!(
            [last_count(&[0, 0]), last_count(&[3, 4]), last_count(&[4, 900]), last_count(&[])],
            [None; 4]
        );
    }
}
