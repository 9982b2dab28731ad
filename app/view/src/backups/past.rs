//! The page of a znode's past, which is read from backups and shipped logs.

use std::collections::BTreeMap;

use menagerie_model::{
    EnsembleName, Timestamp, Zxid, backups::past::ChangeSeries, ensemble::client::KnownClient,
    znodes::ZnodePath,
};
use serde::{Deserialize, Serialize};

use crate::{checkbox, znodes::compare::Difference};

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct PastQuery {
    /// Empty for the root.
    pub path: String,
    /// A backup's time, or one that the logs cover. Empty for the latest.
    pub at: String,
    /// The only kind of change to list. Empty for all.
    pub kind: String,
    /// Whether to compare it with the live subtree.
    #[serde(with = "checkbox")]
    pub compare: bool,
}

impl PastQuery {
    pub fn new(path: &ZnodePath, at: Timestamp) -> Self {
        Self { path: path.to_string(), at: at.rfc3339(), ..Self::default() }
    }
}

/// How a live subtree differs from its past, in data and not in ACLs. Ephemeral znodes are left
/// out.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PastComparison {
    pub same: u64,
    pub changed: u64,
    pub deleted: u64,
    pub created: u64,
    /// The live znodes that an ACL hides. What was created below them isn't counted.
    pub denied: u64,
    /// The first differences in tree order, with absolute paths. The past is their source side.
    pub rows: Vec<Difference>,
}

impl PastComparison {
    pub const fn differences(&self) -> u64 {
        self.changed + self.deleted + self.created
    }
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct PastPage {
    pub ensemble: EnsembleName,
    pub path: ZnodePath,
    pub at: Timestamp,
    /// The last transaction before then.
    pub zxid: Zxid,
    /// `None` if the znode didn't exist.
    pub version: Option<PastVersion>,
    /// The first names. Empty if an ACL hides them.
    pub children: Vec<String>,
    pub child_count: u64,
    /// The writes of any client, newest first.
    pub writes: Vec<PastWrite>,
    /// The clients of the sessions in `writes` and `series`, as far as Menagerie has seen them.
    pub clients: BTreeMap<String, KnownClient>,
    /// The time from which `writes` is complete.
    pub writes_since: Timestamp,
    /// The time to ask for to see earlier writes, if the logs cover it.
    pub earlier: Option<Timestamp>,
    /// The largest deletions in the subtree, and then its latest series of changes. Only for
    /// administrators.
    pub series: Vec<ChangeSeries>,
    /// Those zxids before the series that can be restored.
    pub restorable: Vec<Zxid>,
    /// As in the query.
    pub kind: String,
    /// The time of the backup that was read.
    pub backup_at: Timestamp,
    pub is_upload: bool,
    /// Whether the ensemble can be restored in place.
    pub is_native: bool,
    /// If the latest time was asked for and logs are shipped, the seconds until the next segment is
    /// due.
    pub next_segment_s: Option<u32>,
    /// Whether the viewer can download the subtree, and compare it.
    pub can_export: bool,
    /// Whether the viewer can also bring it back.
    pub can_import: bool,
    pub comparison: Option<PastComparison>,
    pub read_at: Timestamp,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PastWrite {
    pub zxid: Zxid,
    /// On the leader's clock.
    pub at: Timestamp,
    /// In hex. `None` if ZooKeeper itself deleted the znode.
    pub session: Option<String>,
    /// `None` if the znode didn't exist.
    pub before: Option<PastVersion>,
    pub after: Option<PastVersion>,
    /// If the write is a deletion that the viewer can undo, the last transaction at which the
    /// subtree was whole.
    pub whole_at: Option<Zxid>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PastVersion {
    pub data: PastData,
    /// The first entries, with masked digests and shortened IDs. Empty if the data is hidden by it.
    pub acl: Vec<String>,
    /// The number of entries that aren't listed.
    pub more_acl: u64,
}

/// The start of a znode's data, and its whole size.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum PastData {
    Null,
    Text {
        start: String,
        bytes: u64,
    },
    Binary {
        hex: String,
        bytes: u64,
    },
    /// It is below `znodes.secret`, an ACL keeps it from the viewer, or its znode has been deleted
    /// since.
    Hidden,
}
