//! Exact backups, what can be read from them, and the requests to restore and to recover.

use std::collections::BTreeMap;

use menagerie_model::backups::{
    exact::{self, Application, BackupCause, Ownership},
    past,
};
use menagerie_view::backups::{
    page, past as view,
    past::{PastData, PastPage},
};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{JobState, SessionClient, Time};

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

/// A znode as it was, and the writes that led there.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "path": "/orders/config",
        "at": "2027-01-01T09:14:02Z",
        "zxid": "0x300001a2f",
        "version": null,
        "children": [],
        "childCount": 0,
        "writes": [],
        "clients": {},
        "writesSince": "2027-01-01T00:00:33Z",
        "earlier": null,
        "series": [],
        "nextSegmentSeconds": 41
    })
)]
pub struct PastZnode {
    pub path: String,
    #[schema(value_type = String, format = DateTime)]
    pub at: Time,
    /// The ensemble's last transaction before then.
    pub zxid: String,
    /// Null if the znode didn't exist.
    pub version: Option<PastVersion>,
    /// The first 200 names.
    pub children: Vec<String>,
    pub child_count: u64,
    /// The last 50 writes by any client, newest first.
    pub writes: Vec<PastWrite>,
    /// The clients of the sessions in `writes` and `series`, by session. It lacks those that
    /// Menagerie never saw.
    pub clients: BTreeMap<String, SessionClient>,
    /// The time from which `writes` is complete.
    #[schema(value_type = String, format = DateTime)]
    pub writes_since: Time,
    /// The `at` that gives earlier writes, if the logs cover it.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub earlier: Option<Time>,
    /// The last ten series of changes to the znode and those below it, newest first. Only for
    /// administrators.
    pub series: Vec<ChangeSeries>,
    /// If later writes aren't shipped yet, the seconds until the next segment is due.
    pub next_segment_seconds: Option<u32>,
}

/// Writes of one session with pauses of at most two seconds, such as those of a recursive delete.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "session": "0x1000a3b2c4d0007",
        "before": "0x300001a0c",
        "beganAt": "2027-01-01T09:13:57Z",
        "endedAt": "2027-01-01T09:13:58Z",
        "changes": 35,
        "deletes": 35
    })
)]
pub struct ChangeSeries {
    pub session: String,
    /// The zxid to restore to, to leave out the whole series.
    pub before: String,
    #[schema(value_type = String, format = DateTime)]
    pub began_at: Time,
    #[schema(value_type = String, format = DateTime)]
    pub ended_at: Time,
    pub changes: u64,
    /// How many of the changes are deletions.
    pub deletes: u64,
}

impl From<past::ChangeSeries> for ChangeSeries {
    fn from(series: past::ChangeSeries) -> Self {
        let past::ChangeSeries { session, before, began_at, ended_at, changes, deletes } = series;
        Self {
            session,
            before: before.to_string(),
            began_at: began_at.into(),
            ended_at: ended_at.into(),
            changes,
            deletes,
        }
    }
}

impl From<PastPage> for PastZnode {
    fn from(page: PastPage) -> Self {
        Self {
            path: page.path.into(),
            at: page.at.into(),
            zxid: page.zxid.to_string(),
            version: page.version.map(PastVersion::from),
            children: page.children,
            child_count: page.child_count,
            writes: page.writes.into_iter().map(PastWrite::from).collect(),
            clients: page
                .clients
                .into_iter()
                .map(|(session, client)| (session, client.into()))
                .collect(),
            writes_since: page.writes_since.into(),
            earlier: page.earlier.map(Time::from),
            series: page.series.into_iter().map(ChangeSeries::from).collect(),
            next_segment_seconds: page.next_segment_s,
        }
    }
}

/// How a live subtree differs from its past, in data and not in ACLs. Ephemeral znodes are left
/// out.
#[derive(Serialize, Deserialize, ToSchema)]
#[schema(example = json!({"same": 1204, "changed": 0, "deleted": 1, "created": 0, "denied": 0,
    "differences": [{"path": "/orders/config", "then": 18, "now": null}]}))]
pub struct PastComparison {
    pub same: u64,
    pub changed: u64,
    pub deleted: u64,
    pub created: u64,
    /// The live znodes that an ACL hides. What was created below them isn't counted.
    pub denied: u64,
    /// The first 200, in tree order.
    pub differences: Vec<PastDifference>,
}

/// A znode that was changed, deleted or created.
#[derive(Serialize, Deserialize, ToSchema)]
#[schema(example = json!({"path": "/orders/config", "then": 18, "now": null}))]
pub struct PastDifference {
    pub path: String,
    /// The data size in bytes; null if the znode didn't exist.
    pub then: Option<u64>,
    /// The data size in bytes; null if the znode is missing.
    pub now: Option<u64>,
}

impl From<view::PastComparison> for PastComparison {
    fn from(comparison: view::PastComparison) -> Self {
        let view::PastComparison { same, changed, deleted, created, denied, rows } = comparison;
        let differences = rows.into_iter().map(|row| PastDifference {
            path: row.relative_path,
            then: row.bytes,
            now: row.other_bytes,
        });
        Self { same, changed, deleted, created, denied, differences: differences.collect() }
    }
}

/// One write to a znode.
#[derive(Serialize, Deserialize, ToSchema)]
#[schema(
    example = json!({
        "zxid": "0x300001a2f",
        "at": "2027-01-01T09:13:58.214Z",
        "session": "0x1000a3b2c4d0007",
        "before": null,
        "after": null
    })
)]
pub struct PastWrite {
    pub zxid: String,
    /// On the leader's clock.
    #[schema(value_type = String, format = DateTime)]
    pub at: Time,
    /// Null if ZooKeeper itself deleted the znode.
    pub session: Option<String>,
    /// Null if the write created the znode.
    pub before: Option<PastVersion>,
    /// Null if the write deleted it.
    pub after: Option<PastVersion>,
}

impl From<view::PastWrite> for PastWrite {
    fn from(view::PastWrite { zxid, at, session, before, after, .. }: view::PastWrite) -> Self {
        Self {
            zxid: zxid.to_string(),
            at: at.into(),
            session,
            before: before.map(Into::into),
            after: after.map(Into::into),
        }
    }
}

/// A znode's data and ACL at one time.
#[derive(Serialize, Deserialize, ToSchema)]
#[schema(
    example = json!({
        "hidden": false,
        "bytes": 9,
        "text": "timeout=5",
        "hex": null,
        "acl": ["world:anyone:cdrwa"],
        "moreAcl": 0
    })
)]
pub struct PastVersion {
    /// Whether an ACL or `znodes.secret` keeps the data from the caller. Only administrators see
    /// that of a deleted znode.
    pub hidden: bool,
    /// The data's size. Null if the data is null or hidden.
    pub bytes: Option<u64>,
    /// The first 4 KiB, if they are text.
    pub text: Option<String>,
    /// Otherwise the first 64 bytes.
    pub hex: Option<String>,
    /// The first 20 entries, with masked digests. IDs are cut after 200 characters.
    pub acl: Vec<String>,
    /// The number of entries that are not listed.
    #[serde(rename = "moreAcl")]
    pub more_acl: u64,
}

impl From<view::PastVersion> for PastVersion {
    fn from(view::PastVersion { data, acl, more_acl }: view::PastVersion) -> Self {
        let empty = Self {
            hidden: data == PastData::Hidden,
            bytes: None,
            text: None,
            hex: None,
            acl,
            more_acl,
        };
        match data {
            PastData::Text { start, bytes } => {
                Self { bytes: Some(bytes), text: Some(start), ..empty }
            }
            PastData::Binary { hex, bytes } => Self { bytes: Some(bytes), hex: Some(hex), ..empty },
            PastData::Null | PastData::Hidden => empty,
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
