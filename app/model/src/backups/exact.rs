//! Exact backups, which hold ZooKeeper's own files, and the periods that shipped logs cover.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use strum::{EnumString, IntoStaticStr};

use super::BackupState;
use crate::{Timestamp, Uid, Zxid};

/// The metadata of one exact backup.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ExactBackup {
    /// The start time, to the second. Unique per ensemble.
    pub at: Timestamp,
    pub state: BackupState,
    pub cause: BackupCause,
    /// The pod that the files are from.
    pub member: String,
    /// The last transaction.
    pub zxid: Zxid,
    /// A time after the last transaction. The shipped logs lead from this backup to any later one.
    pub cut_at: Timestamp,
    pub znodes: u64,
    /// The file size.
    pub bytes: u64,
    pub is_encrypted: bool,
    /// Whether the replayed tree has the digest that ZooKeeper recorded. `None` if there is none.
    pub matches_digest: Option<bool>,
    pub contents: Contents,
    /// Whether the next backup was much smaller, so that retention keeps this one.
    pub precedes_drop: bool,
    /// Whether it failed by exceeding `backup.max_mib` or `backup.max_minutes`.
    #[serde(skip)]
    pub is_over_limit: bool,
    /// Set by the service, for the ensemble that has the name now.
    #[serde(default)]
    pub ownership: Ownership,
    /// The ensemble whose data it holds.
    #[serde(skip)]
    pub ensemble_uid: Uid,
    /// Another ensemble of that name, whose administrators may use it too.
    #[serde(skip)]
    pub assigned_uid: Option<Uid>,
}

/// How a backup relates to the ensemble that has its name now.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum Ownership {
    #[default]
    Own,
    /// It is of a deleted ensemble, so only the cluster's administrators see it.
    Earlier,
    /// It has other data, and was given to this ensemble or uploaded for it. Neither a recovery nor
    /// retention touches it.
    Assigned,
}

impl ExactBackup {
    pub fn started(at: Timestamp, cause: BackupCause, ensemble_uid: Uid) -> Self {
        Self {
            at,
            state: BackupState::Running,
            cause,
            member: String::new(),
            zxid: Zxid(0),
            cut_at: at,
            znodes: 0,
            bytes: 0,
            is_encrypted: false,
            matches_digest: None,
            contents: Contents::default(),
            precedes_drop: false,
            is_over_limit: false,
            ownership: Ownership::Own,
            ensemble_uid,
            assigned_uid: None,
        }
    }

    pub fn is_done(&self) -> bool {
        self.state == BackupState::Done
    }

    /// Returns whether it is finished, and was taken while the ensemble served. Only those hold
    /// nothing but committed writes.
    pub fn is_committed(&self) -> bool {
        self.is_done() && !self.cause.is_of_stopped_server()
    }

    /// Returns whether it is finished, and was made of files that a user has uploaded.
    pub fn is_upload(&self) -> bool {
        self.is_done() && self.cause == BackupCause::Upload
    }

    /// Returns whether its tree lacks the digest that ZooKeeper logged.
    pub fn is_doubtful(&self) -> bool {
        self.matches_digest == Some(false)
    }
}

/// Returns the name of a backup's or a log segment's file. It contains no colons, which some
/// systems reject.
pub fn file_name(at: Timestamp, is_encrypted: bool) -> String {
    at.rfc3339().replace([':', '-'], "") + if is_encrypted { ".tar.gz.enc" } else { ".tar.gz" }
}

/// Why an exact backup was made.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, EnumString, IntoStaticStr)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum BackupCause {
    Schedule,
    Request,
    /// The earlier backups and logs don't lead to the present data, after a restore or a gap in the
    /// logs.
    Gap,
    /// A restore or a recovery saved what was there. It may end in writes that were never
    /// committed.
    Restore,
    /// A scan found it in the store, which doesn't say why it was made.
    Found,
    /// An administrator uploaded a server's files. They too may end in writes that were never
    /// committed.
    Upload,
}

impl BackupCause {
    /// Returns whether the logs were copied to their end, because no running server told what is
    /// committed.
    pub const fn is_of_stopped_server(self) -> bool {
        matches!(self, Self::Restore | Self::Upload)
    }
}

/// The demands of a tree on the ensemble that it is restored into, and on its users.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Contents {
    pub has_ttl: bool,
    /// 0 also if an earlier release made the backup, and didn't count them.
    #[serde(default)]
    pub ttl_znodes: u64,
    /// The smallest `jute.maxbuffer` that fits.
    pub max_buffer: u64,
    pub applications: BTreeSet<Application>,
    /// The ACL schemes in the files, other than the built-in ones.
    pub schemes: BTreeSet<String>,
}

impl Contents {
    /// The ACL schemes that work on every server.
    pub const BUILT_IN_SCHEMES: [&str; 3] = ["world", "digest", "ip"];
}

/// An application whose own data must fit its znodes.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Serialize,
    Deserialize,
    EnumString,
    IntoStaticStr,
)]
#[serde(rename_all = "lowercase")]
#[strum(serialize_all = "lowercase", const_into_str)]
pub enum Application {
    BookKeeper,
    Kafka,
    ClickHouse,
    Solr,
    HBase,
}

impl Application {
    /// Recognizes a znode that only one application creates, under any chroot.
    pub fn from_path(path: &str) -> Option<Self> {
        let (parent, name) = path.rsplit_once('/')?;
        match name {
            "INSTANCEID" | "LAYOUT" => Some(Self::BookKeeper),
            "topics" if parent.ends_with("/brokers") => Some(Self::Kafka),
            "log_pointer" if parent.contains("/replicas/") => Some(Self::ClickHouse),
            "live_nodes" => Some(Self::Solr),
            "hbaseid" => Some(Self::HBase),
            _ => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn applications_are_found_under_any_chroot() {
        for (path, expected) in [
            ("/pulsar/ledgers/LAYOUT", Some(Application::BookKeeper)),
            ("/brokers/topics", Some(Application::Kafka)),
            ("/kafka/brokers/topics", Some(Application::Kafka)),
            ("/clickhouse/tables/1/hits/replicas/a/log_pointer", Some(Application::ClickHouse)),
            ("/solr/live_nodes", Some(Application::Solr)),
            ("/config/topics", None),
            ("/", None),
        ] {
            assert_eq!(Application::from_path(path), expected, "{path}");
        }
    }
}
