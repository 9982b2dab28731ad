//! A znode as an exact backup and the shipped logs have it.

use serde::{Deserialize, Serialize};

use crate::{EnsembleName, Timestamp, Zxid, znode::ZnodePath};

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct PastQuery {
    /// Empty for the root.
    pub path: String,
    /// A backup's time, or one that the logs cover. Empty for the latest.
    pub at: String,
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
    /// The time from which `writes` is complete.
    pub writes_since: Timestamp,
    /// The time to ask for to see earlier writes, if the logs cover it.
    pub earlier: Option<Timestamp>,
    /// Whether the viewer can download the subtree.
    pub can_export: bool,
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
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PastVersion {
    pub data: PastData,
    /// With masked digests. Empty if the data is hidden by it.
    pub acl: Vec<String>,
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
    /// It is below `znodes.secret`, or an ACL keeps it from the viewer.
    Hidden,
}
