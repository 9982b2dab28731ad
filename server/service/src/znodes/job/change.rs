//! One write of a job, with what takes it back. Undo data is stored for 30 days, so a later release
//! must read it.

use std::sync::Arc;

use menagerie_model::{
    Zxid,
    znodes::{Acl, Stat, ZnodePath},
};
use menagerie_zookeeper::znodes::{Counter, Write};
use serde::{Deserialize, Serialize};

use crate::znodes::acl_bytes;

/// The number of znodes and of bytes after which a source ends a batch.
pub const BATCH_ZNODES: usize = 1_000;
pub const BATCH_BYTES: usize = 1 << 20;

/// The next changes of a job, in the order in which they are applied.
#[derive(Default)]
pub struct Batch {
    pub changes: Vec<Change>,
    /// Counters of znodes that the changes don't create.
    pub counters: Vec<Counter>,
    /// Versions that znodes of this or an earlier batch must reach.
    pub versions: Vec<(ZnodePath, i32)>,
    /// The final ACLs of znodes that have an interim one.
    pub final_acls: Vec<(ZnodePath, Vec<Acl>)>,
    /// Whether the changes delete from a child that a clean-up can't treat as a whole.
    pub is_large_branch: bool,
}

pub struct Change {
    pub planned: PlannedWrite,
    /// `None` if nothing comes back, as for an ephemeral znode, or if no undo is kept.
    pub undo: Option<Reversal>,
}

#[derive(Serialize, Deserialize)]
pub struct PlannedWrite {
    pub write: Write,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub condition: Option<Condition>,
}

/// What a write expects beyond the version and the `czxid` that it names.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Condition {
    /// The znode to delete still has the ACL and the counter that its undo holds.
    Unchanged { acl_version: i32, sequence: u32 },
    /// An import leaves the znode alone if it exists by now.
    IfMissing,
    /// Like `IfMissing`, for a parent that the user didn't name.
    MissingParent,
}

impl Condition {
    pub const fn unchanged(stat: &Stat) -> Self {
        Self::Unchanged { acl_version: stat.aversion, sequence: stat.next_sequence() }
    }
}

/// The write that takes another back, if the znode still is as that has left it.
#[derive(Serialize, Deserialize)]
pub struct Reversal {
    pub write: Write,
    /// Of the data that the change has written.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub checksum: Option<u32>,
    /// Of the znode that the change has deleted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub czxid: Option<Zxid>,
}

/// A reversal as it is stored, with the position of its write in the job.
#[derive(Serialize, Deserialize)]
pub struct UndoEntry {
    pub index: u64,
    #[serde(flatten)]
    pub reversal: Reversal,
}

/// What follows once all writes are applied.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Finishing {
    Counter { parent: ZnodePath, next: u32 },
    Version { path: ZnodePath, version: i32 },
    Acl { path: ZnodePath, acl: Vec<Acl> },
}

impl Finishing {
    pub fn bytes(&self) -> usize {
        match self {
            Self::Counter { parent: path, .. } | Self::Version { path, .. } => path.as_str().len(),
            Self::Acl { path, acl } => path.as_str().len() + acl_bytes(acl),
        }
    }
}

impl Change {
    pub fn bytes(&self) -> usize {
        self.planned.write.bytes() + self.undo.as_ref().map_or(0, |undo| undo.write.bytes())
    }

    /// `write` is a [`Write::Create`].
    pub fn create(write: Write, condition: Option<Condition>) -> Self {
        let delete = Write::Delete { path: write.path().clone(), version: 0, czxid: None };
        let undo = Reversal { write: delete, checksum: Some(checksum(write.data())), czxid: None };
        Self { planned: PlannedWrite { write, condition }, undo: Some(undo) }
    }

    /// Replaces the data `before` of a znode with this stat.
    pub fn set(
        path: ZnodePath,
        data: Option<Vec<u8>>,
        final_version: Option<i32>,
        before: Option<Vec<u8>>,
        stat: &Stat,
    ) -> Self {
        let (version, czxid) = (stat.version, Some(stat.czxid));
        let back = Write::Set {
            path: path.clone(),
            data: before,
            version: version.wrapping_add(1),
            czxid,
            final_version: None,
        };
        let undo = Reversal { write: back, checksum: Some(checksum(data.as_deref())), czxid: None };
        let write = Write::Set { path, data, version, czxid, final_version };
        Self { planned: PlannedWrite { write, condition: None }, undo: Some(undo) }
    }

    /// `before` is `None` if the present ACL isn't known.
    pub fn set_acl(
        path: ZnodePath,
        acl: Arc<[Acl]>,
        before: Option<Vec<Acl>>,
        version: i32,
        czxid: Zxid,
    ) -> Self {
        let czxid = Some(czxid);
        let undo = before.map(|acl| Reversal {
            write: Write::Acl {
                path: path.clone(),
                acl: acl.into(),
                version: version.wrapping_add(1),
                czxid,
            },
            checksum: None,
            czxid: None,
        });
        Self {
            planned: PlannedWrite {
                write: Write::Acl { path, acl, version, czxid },
                condition: None,
            },
            undo,
        }
    }

    /// `recreation` is the write that brings the znode back.
    pub fn delete(path: ZnodePath, stat: &Stat, recreation: Option<Write>) -> Self {
        let write = Write::Delete { path, version: stat.version, czxid: Some(stat.czxid) };
        Self {
            planned: PlannedWrite { write, condition: Some(Condition::unchanged(stat)) },
            undo: recreation.map(|write| Reversal {
                write,
                checksum: None,
                czxid: Some(stat.czxid),
            }),
        }
    }
}

/// Tells null from empty data.
pub fn checksum(data: Option<&[u8]>) -> u32 {
    data.map_or(u32::MAX, crc32fast::hash)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::znodes::job::run::Progress;

    #[test]
    fn stored_undo_is_read() {
        let stored = r#"[
            {"index": 0, "write": {"delete": {"path": "/a", "version": 0}}, "checksum": 3904355907},
            {"index": 7, "write": {"create": {"path": "/b", "data": "YQ==", "acl": [],
                "mode": "persistent", "ttl_s": null, "sequence": 40, "final_version": 3}},
                "czxid": 4294967298}
        ]"#;
        let [created, deleted]: [UndoEntry; 2] = serde_json::from_str(stored).unwrap();
        assert_eq!(created.reversal.checksum, Some(checksum(Some(b"a"))));
        assert_eq!((deleted.index, deleted.reversal.czxid), (7, Some(Zxid(0x1_0000_0002))));
        assert_eq!(deleted.reversal.write.data(), Some(&b"a"[..]));
        assert_eq!(deleted.reversal.write.final_version(), Some(3));
    }

    #[test]
    fn stored_progress_has_what_an_undo_needs() {
        let stored = r#"{"write_parts": 3, "undo_parts": 2, "applied_parts": 1, "applied": 5000,
            "sent": 10000, "moved": {"from": "/a", "to": "/b"}, "result_path": "/b"}"#;
        let progress: Progress = serde_json::from_str(stored).unwrap();
        assert_eq!((progress.write_parts, progress.undo_parts, progress.applied_parts), (3, 2, 1));
        assert_eq!((progress.applied, progress.sent), (5_000, 10_000));
        assert_eq!(progress.moved.unwrap().from.as_str(), "/a");
        assert_eq!(progress.result_path.unwrap().as_str(), "/b");
    }
}
