//! Znodes as they were, and their writes, as read from exact backups and shipped logs.

use std::collections::BTreeMap;

use menagerie_model::backups::past;
use menagerie_view::backups::past::{self as view, PastData, PastPage};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{SessionClient, Time};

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
        "upload": null,
        "restoresInPlace": true,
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
    /// The last 50 writes by any client, newest first. The last ten deletions stay among them.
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
    /// Series of changes to the znode and those below it: the ten largest deletions, and then the
    /// latest ten, newest first. Only for administrators.
    pub series: Vec<ChangeSeries>,
    /// If an uploaded backup was read, its `at`. A restore to a series must name it.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub upload: Option<Time>,
    /// Whether the ensemble is one of Menagerie's own. Others are restored into such a one.
    pub restores_in_place: bool,
    /// If later writes aren't shipped yet, the seconds until the next segment is due.
    pub next_segment_seconds: Option<u32>,
}

/// Writes of one session with pauses of at most two seconds, such as those of a recursive delete.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "session": "0x1000a3b2c4d0007",
        "path": "/orders",
        "before": "0x300001a0c",
        "restorable": true,
        "beganAt": "2027-01-01T09:13:57Z",
        "endedAt": "2027-01-01T09:13:58Z",
        "changes": 35,
        "deletes": 35
    })
)]
pub struct ChangeSeries {
    pub session: String,
    /// The deepest znode whose subtree has all of its changes.
    pub path: String,
    /// The zxid to restore to, to leave out the whole series.
    pub before: String,
    /// Whether the backups lead to that zxid.
    pub restorable: bool,
    #[schema(value_type = String, format = DateTime)]
    pub began_at: Time,
    #[schema(value_type = String, format = DateTime)]
    pub ended_at: Time,
    pub changes: u64,
    /// How many of the changes are deletions.
    pub deletes: u64,
}

impl ChangeSeries {
    pub fn new(series: past::ChangeSeries, restorable: bool) -> Self {
        let past::ChangeSeries { session, path, before, began_at, ended_at, changes, deletes } =
            series;
        Self {
            session,
            path: path.into(),
            before: before.to_string(),
            restorable,
            began_at: began_at.into(),
            ended_at: ended_at.into(),
            changes,
            deletes,
        }
    }
}

impl From<PastPage> for PastZnode {
    fn from(page: PastPage) -> Self {
        let series = page.series.into_iter().map(|series| {
            let is_restorable = page.restorable.contains(&series.before);
            ChangeSeries::new(series, is_restorable)
        });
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
            series: series.collect(),
            upload: page.is_upload.then(|| page.backup_at.into()),
            restores_in_place: page.is_native,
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
