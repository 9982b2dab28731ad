//! Messages about exact backups, a znode's past, restores from them, and the recovery from a lost
//! quorum.

use menagerie_model::{
    Timestamp, Zxid,
    actions::restore::LastWrite,
    backups::{
        exact::{BackupCause, ExactBackup},
        past::{ChangeKind, ChangeSeries},
    },
};
use menagerie_view::backups::past::{PastComparison, PastData, PastWrite};

use crate::Explained;

pub struct ExactBackupMessages {
    pub title: &'static str,
    pub hint: &'static str,
    pub lacks_permission: Explained,
    pub summary: fn(&ExactBackup) -> String,
    pub cause: fn(BackupCause) -> Option<&'static str>,
    pub unverified: &'static str,
    pub digest_differs: &'static str,
    pub browse: &'static str,
    pub older: fn(u64) -> String,
    pub ranges: &'static str,
    pub range: fn(Timestamp, Timestamp) -> String,
    pub gap: fn(Timestamp, Timestamp) -> String,
    pub shipping: &'static str,
    pub stalled: &'static str,
    pub ended: &'static str,
    pub name_clients: &'static str,
    pub in_place: &'static str,
    pub source: &'static str,
    pub source_hint: &'static str,
    pub time: &'static str,
    pub point: &'static str,
    pub last_zxid: fn(Zxid) -> String,
    pub time_hint: &'static str,
    pub nothing_to_restore: &'static str,
    pub give_up: fn(&str) -> String,
    pub keep_volumes: &'static str,
    pub past_title: &'static str,
    pub path: &'static str,
    pub past_time_hint: &'static str,
    pub kind: &'static str,
    /// `None` stands for all kinds.
    pub change_kind: fn(Option<ChangeKind>) -> &'static str,
    pub show: &'static str,
    pub absent: &'static str,
    pub data: fn(&PastData) -> String,
    pub children: &'static str,
    /// Takes the numbers shown and in all.
    pub children_shown: fn(u64, u64) -> String,
    pub writes: &'static str,
    pub writes_since: fn(Timestamp) -> String,
    pub no_writes: &'static str,
    pub earlier: &'static str,
    /// Takes the name of the client, unless ZooKeeper itself has written.
    pub write: fn(&PastWrite, Option<&str>) -> String,
    /// Takes the seconds until the next segment.
    pub unshipped: fn(u32) -> String,
    pub series_title: &'static str,
    /// Takes the name of the client.
    pub series: fn(&ChangeSeries, &str) -> String,
    pub restore_before: &'static str,
    pub before: &'static str,
    pub after: &'static str,
    pub export: &'static str,
    pub import: &'static str,
    pub export_hint: &'static str,
    pub compare: &'static str,
    pub compared: &'static str,
    pub then: &'static str,
    pub comparison: fn(&PastComparison) -> String,
}

pub(crate) enum WriteKind {
    Created,
    Deleted,
    AclSet,
    Written,
}

impl WriteKind {
    pub(crate) fn choose(write: &PastWrite) -> Self {
        match (&write.before, &write.after) {
            (None, _) => Self::Created,
            (_, None) => Self::Deleted,
            (Some(before), Some(after)) if before.acl != after.acl => Self::AclSet,
            _ => Self::Written,
        }
    }
}

pub(crate) fn format_write(last: LastWrite) -> String {
    match last.at {
        Some(at) => format!("{} (zxid {})", at.format_utc(), last.zxid),
        None => format!("zxid {}", last.zxid),
    }
}
