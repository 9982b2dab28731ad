//! Exact backups, and the requests to restore and to recover.

use menagerie_model::backups::exact::{self, Application, BackupCause, Ownership};
use menagerie_view::backups::page;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{JobState, Time};

/// ZooKeeper's own snapshot and transaction logs, up to one transaction.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "at": "2027-01-01T00:00:31Z",
        "state": "done",
        "cause": "schedule",
        "ownership": "own",
        "member": "zk-1",
        "zxid": "0x300001a2f",
        "znodes": 12345,
        "bytes": 418000,
        "encrypted": true,
        "matchesDigest": true,
        "applications": ["kafka"],
        "precedesDrop": false,
        "error": null
    })
)]
pub struct ExactBackup {
    /// The start time, which identifies the backup.
    #[schema(value_type = String, format = DateTime)]
    pub at: Time,
    /// `running`, `done` or `failed`. It is done once the stored file was read back and replayed.
    #[schema(value_type = String)]
    pub state: JobState,
    /// `schedule`, `request`, `gap` after a restore or a gap in the logs, `restore` for the data
    /// that a restore or a recovery found, `found` if a scan of the store added it, or `upload`.
    #[schema(value_type = String)]
    pub cause: BackupCause,
    /// `own`, `earlier` if it is of a deleted ensemble of this name, or `assigned` if it was given
    /// to this one or uploaded for it.
    #[schema(value_type = String)]
    pub ownership: Ownership,
    /// The pod that the files are from.
    pub member: Option<String>,
    /// The last transaction.
    pub zxid: Option<String>,
    pub znodes: u64,
    /// The file size.
    pub bytes: u64,
    pub encrypted: bool,
    /// Whether the replayed tree has the digest that ZooKeeper recorded. Null if there is none to
    /// compare with.
    pub matches_digest: Option<bool>,
    /// Those found in the tree: `bookkeeper`, `kafka`, `clickhouse`, `solr` or `hbase`.
    #[schema(value_type = Vec<String>)]
    pub applications: Vec<Application>,
    /// Whether retention keeps it because the next backup was much smaller.
    pub precedes_drop: bool,
    /// Why it failed.
    pub error: Option<String>,
}

impl From<exact::ExactBackup> for ExactBackup {
    fn from(backup: exact::ExactBackup) -> Self {
        Self {
            at: backup.at.into(),
            state: JobState::from(&backup.state),
            cause: backup.cause,
            ownership: backup.ownership,
            member: backup.is_done().then(|| backup.member.clone()),
            zxid: backup.is_done().then(|| backup.zxid.to_string()),
            znodes: backup.znodes,
            bytes: backup.bytes,
            encrypted: backup.is_encrypted,
            matches_digest: backup.matches_digest,
            applications: backup.contents.applications.iter().copied().collect(),
            precedes_drop: backup.precedes_drop,
            error: backup.state.failure_reason().map(str::to_owned),
        }
    }
}

/// A period in which every second can be restored. What lies between two is a gap.
#[derive(Serialize, Deserialize, ToSchema)]
#[schema(
    example = json!({
        "from": "2026-12-19T00:00:33Z",
        "until": "2027-01-01T09:14:02Z",
        "lastZxid": "0x300001a2f",
        "open": true,
        "error": null
    })
)]
pub struct RestoreRange {
    #[schema(value_type = String, format = DateTime)]
    pub from: Time,
    #[schema(value_type = String, format = DateTime)]
    pub until: Time,
    /// The last shipped transaction, which can be within the second `until`.
    #[serde(rename = "lastZxid")]
    pub last_zxid: String,
    /// Whether logs are still added to it.
    pub open: bool,
    /// Why the last shipment failed, or why the range ended.
    pub error: Option<String>,
}

impl From<page::RestoreRange> for RestoreRange {
    fn from(range: page::RestoreRange) -> Self {
        Self {
            from: range.from.into(),
            until: range.until.into(),
            last_zxid: range.last_zxid.to_string(),
            open: range.is_open,
            error: range.error,
        }
    }
}

/// A request to replace an ensemble's data with that of an exact backup.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(
    example = json!({
        "time": "2027-01-01T09:13:58Z",
        "reason": "INC-230: /orders was deleted",
        "plan": "3f1c9a"
    })
)]
pub struct RestoreTo {
    /// The ensemble that was backed up, as `cluster/namespace/name`. Defaults to the one that is
    /// restored.
    #[serde(default)]
    #[schema(nullable = false)]
    pub source: String,
    /// A backup's `at`, or a time in a restore range. Writes from that time on are left out. A time
    /// without a zone is in UTC.
    ///
    /// Or a zxid such as `0x300001a2f`, which is the last write that is kept.
    #[schema(example = "2027-01-01T09:13:58Z")]
    pub time: String,
    /// For a zxid that several ensembles of that name have had: the `at` of any backup of the one
    /// that is meant.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    #[schema(nullable = false)]
    pub backup: String,
    #[serde(default)]
    #[schema(example = "INC-230: /orders was deleted", nullable = false)]
    pub reason: String,
    pub plan: Option<String>,
}

/// A request to rebuild an ensemble that has lost its quorum for good.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(
    example = json!({"lost": [2, 3], "reason": "INC-231: the rack is gone", "plan": "3f1c9a"})
)]
pub struct Recover {
    /// The `myid` of each member whose pod can't run. Their volumes are deleted.
    #[serde(default)]
    #[schema(value_type = Vec<u16>)]
    pub lost: Vec<u16>,
    #[serde(default)]
    #[schema(example = "INC-231: the rack is gone", nullable = false)]
    pub reason: String,
    pub plan: Option<String>,
}
