//! Turns a point into the files of a server's `version-2` folder.
//!
//! The source's own files aren't handed out. Its snapshot was written while clients wrote, and
//! ZooKeeper can't replay every log on such a one (ZOOKEEPER-4846). Their layout also depends on
//! the source's settings, and they hold data that the logs have since deleted.

use std::{
    collections::{BTreeMap, BTreeSet, HashMap},
    io::{self, Write},
    mem,
    ops::ControlFlow,
};

use menagerie_datadir::{
    AclId, FileName, Lifetime, LogFile, SessionId, SnapshotReader, SnapshotWriter, StoredAcl, Znode,
};
use menagerie_model::{
    Timestamp, Zxid,
    tenants::{is_frozen, thaw_acl},
};
use ring::digest::{Context, SHA256};

use crate::{
    Error, Point, Summary,
    acl_checksum::AclChecksum,
    container::checksum_line,
    point::MAX_CHANGES_MIB,
    replay::{ENTRY_BYTES, UnlistedDeletes, Visitor},
    summary::MAX_OVERLAY_BYTES,
};

/// The size of the pieces in which files are handed out.
const PIECE_BYTES: usize = 4 << 20;

/// Appends a piece to the file of this kind and name.
///
/// It is a trait object so that the replay is compiled in this crate, which is optimized for speed.
pub type Append<'a> = dyn FnMut(FileName, &str, &[u8]) -> io::Result<()> + Send + 'a;

/// A verified point, with what must be known before its first znode is written.
pub struct Survey {
    pub summary: Summary,
    sessions: BTreeMap<SessionId, i32>,
    unlisted_deletes: UnlistedDeletes,
    inventory: Inventory,
    max_bytes: usize,
}

/// The transactions that end all sessions of a point.
pub struct Closing {
    pub log: LogFile,
    last: Zxid,
    deleted_znodes: u64,
}

/// The files that were handed out.
#[derive(Debug)]
pub struct Unpacked {
    /// The last transaction in them.
    pub zxid: Zxid,
    /// The znodes after that transaction.
    pub znodes: u64,
    pub snapshot_bytes: u64,
    /// Lines as `sha256sum` prints them.
    pub checksums: String,
}

/// The distinct ACLs and the ephemeral znodes of a tree.
#[derive(Default)]
struct Inventory {
    /// An ACL has its ID once it is written.
    acls: HashMap<AclChecksum, Option<AclId>>,
    ephemerals: BTreeMap<SessionId, BTreeSet<String>>,
    bytes: usize,
}

impl Visitor<()> for Inventory {
    fn znode(&mut self, path: &str, znode: Znode<(), AclChecksum>) -> Result<(), Error> {
        if self.acls.insert(AclChecksum::or_closed(znode.acl), None).is_none() {
            self.bytes += ENTRY_BYTES;
        }
        if let Lifetime::Ephemeral(session) = znode.stat.lifetime {
            self.ephemerals.entry(session).or_default().insert(path.to_owned());
            // It is also in the transaction that deletes it.
            self.bytes += 2 * (path.len() + ENTRY_BYTES);
        }
        if self.bytes > MAX_CHANGES_MIB << 20 {
            Err(Error::TooLarge(MAX_CHANGES_MIB))
        } else {
            Ok(())
        }
    }
}

impl Survey {
    /// Builds transactions in a new epoch that delete all ephemeral znodes and close all sessions.
    ///
    /// Otherwise a client would keep its session across a restore, with locks and caches from a
    /// future that no longer exists. The epoch must be later than any that the ensemble has seen,
    /// so that no zxid is used twice and no old member can win an election.
    pub fn close_sessions(&self, epoch: u32, at: Timestamp) -> Closing {
        let ephemerals = &self.inventory.ephemerals;
        // No client has session 0. Closing it begins the epoch even if there is no other.
        let sessions: BTreeSet<SessionId> =
            self.sessions.keys().chain(ephemerals.keys()).copied().chain([SessionId(0)]).collect();
        let mut last = Zxid(u64::from(epoch) << 32);
        let mut log = LogFile::new(Zxid(last.0 + 1));
        for session in sessions {
            for path in ephemerals.get(&session).into_iter().flatten() {
                last.0 += 1;
                log.push_delete(last, at.ms(), session, path);
            }
            last.0 += 1;
            log.push_close_session(last, at.ms(), session);
        }
        Closing {
            log,
            last,
            deleted_znodes: ephemerals.values().map(|paths| paths.len() as u64).sum(),
        }
    }
}

impl Point<'_> {
    /// Verifies the point like [`Self::summarize`], and prepares [`Self::unpack`].
    pub fn survey(&self) -> Result<Survey, Error> {
        self.survey_within(MAX_OVERLAY_BYTES)
    }

    pub(crate) fn survey_within(&self, max_bytes: usize) -> Result<Survey, Error> {
        let (summary, replayed, inventory) = self.summarize_within(max_bytes)?;
        Ok(Survey {
            summary,
            sessions: replayed.sessions,
            unlisted_deletes: replayed.unlisted_deletes,
            inventory,
            max_bytes,
        })
    }

    /// Writes a snapshot of exactly the surveyed point, and a log with nothing but `closing`.
    /// Passes each file to `append` in pieces.
    pub fn unpack(
        &self,
        survey: Survey,
        closing: Option<Closing>,
        append: &mut Append<'_>,
    ) -> Result<Unpacked, Error> {
        let Survey {
            summary,
            sessions,
            unlisted_deletes,
            inventory: Inventory { mut acls, ephemerals, .. },
            max_bytes,
        } = survey;
        drop(ephemerals);
        let zxid = summary.zxid;
        let name = format!("snapshot.{:x}", zxid.0);
        let pieces = Pieces::new(|piece: &[u8]| append(FileName::Snapshot(zxid), &name, piece));
        acls.insert(AclChecksum::of(&StoredAcl::open()), Some(AclId::OPEN));
        let missing = acls.len() - 1;
        let writer = SnapshotWriter::new(pieces, sessions.into_iter(), missing)?;
        let mut output = Output { writer, acls, missing, failure: None };
        self.write_acls(&mut output)?;
        self.replay(max_bytes, &unlisted_deletes, &mut output)?;
        let (snapshot_bytes, snapshot_hash) = output.writer.finish()?.finish()?;

        // Tools that read a data folder take one without logs for incomplete.
        let Closing { log, last, deleted_znodes } = closing.unwrap_or_else(|| Closing {
            log: LogFile::new(Zxid(zxid.0 + 1)),
            last: zxid,
            deleted_znodes: 0,
        });
        let mut pieces =
            Pieces::new(|piece: &[u8]| append(FileName::Log(log.first), &log.name, piece));
        pieces.write_all(&log.bytes)?;
        let (_, log_hash) = pieces.finish()?;
        let checksums = checksum_line(snapshot_hash, &name) + &checksum_line(log_hash, &log.name);
        Ok(Unpacked {
            zxid: last,
            znodes: summary.znodes - deleted_znodes,
            snapshot_bytes,
            checksums,
        })
    }

    /// Finds the text of each ACL that the survey has seen. Most are at the start of the snapshot,
    /// which saves reading the logs.
    fn write_acls<W: Write>(&self, output: &mut Output<W>) -> Result<(), Error> {
        output.offer(&StoredAcl::closed());
        if output.missing > 0 {
            self.read_backup(|entry| {
                let FileName::Snapshot(_) = entry.kind else {
                    return Ok(ControlFlow::Continue(()));
                };
                let reader = SnapshotReader::<AclChecksum>::with_acls(
                    entry.content,
                    MAX_OVERLAY_BYTES,
                    |acl| output.offer(acl),
                );
                reader
                    .map(|_| ControlFlow::Break(()))
                    .map_err(|error| Error::in_file(entry.name, error))
            })?;
        }
        if output.missing > 0 && output.failure.is_none() {
            self.read_logs(|logged| {
                logged.acls().for_each(|acl| output.offer(acl));
                Ok(())
            })?;
        }
        output.failure.take().map_or(Ok(()), |error| Err(error.into()))
    }
}

/// The snapshot that is being written.
struct Output<W> {
    writer: SnapshotWriter<W>,
    acls: HashMap<AclChecksum, Option<AclId>>,
    /// The number of ACLs without an ID.
    missing: usize,
    failure: Option<io::Error>,
}

impl<W: Write> Output<W> {
    /// Writes an ACL if a znode has it, unless that was done.
    fn offer(&mut self, acl: &StoredAcl) {
        if self.failure.is_none()
            && let Some(id @ None) = self.acls.get_mut(&AclChecksum::of(acl))
        {
            self.missing -= 1;
            // Tenants are frozen only for their last backup. Nothing would let their clients back
            // into the restored data.
            let has_frozen_entry = acl.entries().any(|entry| is_frozen(&entry));
            let thawed: Option<StoredAcl> =
                has_frozen_entry.then(|| thaw_acl(acl.entries().collect()).into_iter().collect());
            match self.writer.write_acl(thawed.as_ref().unwrap_or(acl)) {
                Ok(written) => *id = Some(written),
                Err(error) => self.failure = Some(error),
            }
        }
    }
}

impl<W: Write + Send> Visitor<Option<Vec<u8>>> for Output<W> {
    fn znode(
        &mut self,
        path: &str,
        znode: Znode<Option<Vec<u8>>, AclChecksum>,
    ) -> Result<(), Error> {
        let acl = self.acls.get(&AclChecksum::or_closed(znode.acl)).copied().flatten();
        let acl = acl.ok_or_else(|| Error::Format("it has changed while it was read".into()))?;
        Ok(self.writer.write_znode(path, znode.data.as_deref(), acl, &znode.stat)?)
    }
}

/// Hashes a file, and hands it out in pieces.
struct Pieces<F> {
    append: F,
    piece: Vec<u8>,
    bytes: u64,
    hash: Context,
}

impl<F: FnMut(&[u8]) -> io::Result<()>> Pieces<F> {
    fn new(append: F) -> Self {
        Self { append, piece: Vec::new(), bytes: 0, hash: Context::new(&SHA256) }
    }

    /// Returns the file's size and hash.
    fn finish(mut self) -> io::Result<(u64, Context)> {
        self.flush().map(|()| (self.bytes, self.hash))
    }
}

impl<F: FnMut(&[u8]) -> io::Result<()>> Write for Pieces<F> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        if self.piece.len() == PIECE_BYTES {
            self.flush()?;
        }
        let length = bytes.len().min(PIECE_BYTES - self.piece.len());
        self.piece.extend_from_slice(&bytes[..length]);
        Ok(length)
    }

    fn flush(&mut self) -> io::Result<()> {
        let piece = mem::take(&mut self.piece);
        self.bytes += piece.len() as u64;
        self.hash.update(&piece);
        (self.append)(&piece)
    }
}
