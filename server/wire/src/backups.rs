//! Backups of znodes, and restores.

pub(crate) mod exact;
pub(crate) mod mode;
pub(crate) mod past;
pub(crate) mod rehearsal;
pub(crate) mod schedule;
pub(crate) mod stored;

use menagerie_model::backups::{self, BackupState};
use menagerie_view::backups::page::RestoreForm;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::Time;

/// The state of a backup, a restore or a scan.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum JobState {
    Running,
    Done,
    Failed,
}

impl From<&BackupState> for JobState {
    fn from(state: &BackupState) -> Self {
        match state {
            BackupState::Running => Self::Running,
            BackupState::Done => Self::Done,
            BackupState::Failed { .. } => Self::Failed,
        }
    }
}

/// A copy of an ensemble's znodes.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "at": "2026-12-22T02:00:04Z",
        "state": "done",
        "complete": true,
        "znodes": 12345,
        "bytes": 418000,
        "denied": 0,
        "hiddenDigests": 0,
        "precedesDrop": false,
        "error": null
    })
)]
pub struct Backup {
    /// The start time, which identifies the backup for download.
    #[schema(value_type = String, format = DateTime)]
    pub at: Time,
    /// `running`, `done` or `failed`.
    #[schema(value_type = String)]
    pub state: JobState,
    /// Whether the backup finished without denied branches or hidden digests.
    pub complete: bool,
    pub znodes: u64,
    /// The file size.
    pub bytes: u64,
    /// The number of subtrees skipped because an ACL denied access.
    pub denied: u64,
    /// Znodes whose ACL has hidden digests. Restoring them needs `substituteAcl`.
    pub hidden_digests: u64,
    /// Whether retention keeps it because the next backup was much smaller.
    pub precedes_drop: bool,
    /// Why it failed.
    pub error: Option<String>,
}

impl From<backups::Backup> for Backup {
    fn from(backup: backups::Backup) -> Self {
        let complete = backup.is_complete();
        let backups::Backup {
            at, state, znodes, bytes, denied, hidden_digests, precedes_drop, ..
        } = backup;
        Self {
            at: at.into(),
            state: JobState::from(&state),
            complete,
            znodes,
            bytes,
            denied,
            hidden_digests,
            precedes_drop,
            error: state.failure_reason().map(str::to_owned),
        }
    }
}

/// A request to restore a backup.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
#[schema(
    example = json!({
        "at": "2026-12-22T02:00:04Z",
        "into": "alpha/orders/zk-new",
        "reason": "monthly rehearsal"
    })
)]
pub struct NewRestore {
    /// The backup's `at` value from `listBackups`. Defaults to the newest backup.
    #[serde(default)]
    pub at: String,
    /// An empty ensemble, as `cluster/namespace/name`.
    pub into: String,
    /// ACL entries such as `sasl:kafka:cdrwa`, to replace those whose digests are missing from the
    /// backup.
    #[serde(default)]
    pub substitute_acl: Vec<String>,
    pub reason: String,
}

impl From<NewRestore> for RestoreForm {
    fn from(NewRestore { at, into, substitute_acl, reason }: NewRestore) -> Self {
        Self { at, into, acl: substitute_acl.join("\n"), reason }
    }
}

/// A restore of a backup.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "number": 812,
        "operation": "0199c0de-0000-7000-8000-000000000001",
        "stalled": false,
        "backupAt": "2026-12-22T02:00:04Z",
        "into": "alpha/orders/zk-new",
        "actor": "mei",
        "at": "2026-12-22T09:14:30Z",
        "state": "done",
        "written": 12344,
        "same": 12345,
        "different": 0,
        "identical": true,
        "denied": 0,
        "substituted": 0,
        "hasCounters": true,
        "countersBehindCount": 0,
        "countersBehind": [],
        "hasLedgers": false,
        "error": null
    })
)]
pub struct Restore {
    /// The restore's number in the audit log.
    pub number: i64,
    /// The operation that shows its progress, and can be paused or aborted. Null for a restore by
    /// an older release.
    pub operation: Option<String>,
    /// Whether the operation has paused itself. The restore stays `running` until a user continues
    /// or aborts that.
    #[serde(default)]
    pub stalled: bool,
    #[schema(value_type = String, format = DateTime)]
    pub backup_at: Time,
    pub into: String,
    pub actor: String,
    /// When it last made progress, or ended.
    #[schema(value_type = String, format = DateTime)]
    pub at: Time,
    /// `running`, `done` or `failed`.
    #[schema(value_type = String)]
    pub state: JobState,
    /// Znodes that were created.
    pub written: u64,
    /// Znodes whose data matched the backup when read back.
    pub same: u64,
    /// Znodes that were missing or had different data when read back.
    pub different: u64,
    /// Whether the target is known to hold everything that the original held. Switch clients to it
    /// only if this is true.
    pub identical: bool,
    /// Branches missing from the backup.
    pub denied: u64,
    /// Znodes that got the substitute ACL.
    pub substituted: u64,
    /// Whether the backup records sequence counters; older ones don't.
    pub has_counters: bool,
    /// Parents whose sequence counters could not be advanced.
    pub counters_behind_count: u64,
    /// The first 20 parents whose sequence counters could not be advanced.
    pub counters_behind: Vec<String>,
    /// Whether the backup holds BookKeeper's metadata. Bookies that switch to it delete all newer
    /// ledgers.
    pub has_ledgers: bool,
    /// Why it failed.
    pub error: Option<String>,
}

impl From<backups::Restore> for Restore {
    fn from(restore: backups::Restore) -> Self {
        let identical = restore.is_identical();
        let backups::Restore {
            number,
            operation,
            is_stalled,
            backup_at,
            into,
            actor,
            at,
            state,
            written,
            same,
            different,
            gaps,
            has_ledgers,
            ..
        } = restore;
        let backup_at = backup_at.into();
        let into = into.to_string();
        let at = at.into();
        let error = state.failure_reason().map(str::to_owned);
        Self {
            number,
            operation: operation.map(|id| id.0),
            stalled: is_stalled,
            backup_at,
            into,
            actor,
            at,
            state: JobState::from(&state),
            written,
            same,
            different,
            identical,
            denied: gaps.denied,
            substituted: gaps.substituted,
            has_counters: gaps.has_counters,
            counters_behind_count: gaps.counters_behind,
            counters_behind: gaps.parents_behind.into_iter().map(String::from).collect(),
            has_ledgers,
            error,
        }
    }
}
