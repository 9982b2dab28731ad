//! A backup and its segments, read up to one moment.

use std::{
    io::{self, Read},
    ops::ControlFlow,
};

use menagerie_datadir::{
    Change, FileName, LogFile, LogReader, Overlay, Retained, RetainedAcl, SessionId,
    SnapshotReader, StoredAcl, Transaction, Znode, follows,
};
use menagerie_model::{Timestamp, Uid, Zxid};

use crate::{
    Error, Keys, Manifest, container,
    read_ahead::{ChunkReader, read_ahead},
};

/// The limit on the changes that are held in memory with their data, and on the ACLs of a snapshot.
pub const MAX_CHANGES_MIB: usize = 256;
/// The ACLs always get this much, which holds the checksums of over two million.
const MIN_ACL_BYTES: usize = 64 << 20;

/// Opens a stored file. It may be called several times.
pub type Open<'a> = Box<dyn Fn() -> io::Result<Box<dyn Read + 'a>> + 'a>;

/// Where to stop in the logs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Until {
    End,
    /// Before the first transaction that has this time or a later one, on the leader's clock.
    Time(Timestamp),
    /// After this transaction.
    Zxid(Zxid),
}

impl Until {
    pub(crate) fn leaves_out(self, zxid: Zxid, at: Timestamp) -> bool {
        match self {
            Self::End => false,
            Self::Time(end) => at >= end,
            Self::Zxid(last) => zxid > last,
        }
    }
}

/// The state of an ensemble at one moment.
pub struct Point<'a> {
    pub backup: Open<'a>,
    /// Oldest first. They may overlap each other and the backup.
    pub segments: Vec<Open<'a>>,
    pub until: Until,
    pub keys: Keys,
    /// The backup's recorded identity, if there is one.
    pub origin: Option<Origin>,
    /// Transactions that follow that moment, as from
    /// [`Survey::close_sessions`](crate::Survey::close_sessions).
    pub appended: Option<LogFile>,
}

/// Keeps another file from passing for a backup, such as an unencrypted one or that of another
/// ensemble.
#[derive(Clone, Debug)]
pub struct Origin {
    pub ensemble_uid: Uid,
    pub taken_at: Timestamp,
    pub is_encrypted: bool,
}

/// A transaction of the logs.
pub struct Logged {
    pub transaction: Transaction,
    /// The transaction before it.
    pub previous: Zxid,
    /// Whether it is later than the backup, so that the snapshot has no trace of it.
    pub is_after_backup: bool,
}

/// The end of the logs.
pub struct Reached {
    pub zxid: Zxid,
    pub at: Option<Timestamp>,
    /// The digest that the leader logged with it.
    pub digest: Option<u64>,
    /// Whether the backup itself has later transactions.
    is_within_backup: bool,
}

/// The parts of a snapshot beside its znodes.
pub struct SnapshotFacts {
    pub sessions: Vec<(SessionId, i32)>,
    pub digest: Option<(Zxid, u64)>,
    /// The earliest point that it leads to, if it says when it was finished.
    pub end: Option<Zxid>,
}

impl Point<'_> {
    /// Visits the znodes that `keeps` selects, with parents first. An error at the end means that
    /// they can't be trusted.
    ///
    /// Fails if those that the logs have changed don't fit into memory.
    pub fn walk(
        &self,
        keeps: impl Fn(&str) -> bool + Sync,
        mut visit: impl FnMut(&str, Znode) -> io::Result<()> + Send,
    ) -> Result<(), Error> {
        let mut overlay: Overlay<Option<Vec<u8>>> = Overlay::default();
        let reached = self.read_logs(|logged| logged.apply_within_limit(&mut overlay, &keeps))?;
        self.read_tree(
            overlay,
            &reached,
            &keeps,
            &mut visit,
            |_, _| {},
            |visit, path, znode| Ok(visit(path, znode)?),
        )
        .map(drop)
    }

    pub(crate) fn read_backup(
        &self,
        mut visit: impl FnMut(container::Entry<'_>) -> Result<ControlFlow<()>, Error>,
    ) -> Result<Manifest, Error> {
        container::read((self.backup)()?, &self.keys, |entry| {
            let Manifest { ensemble_uid, taken_at, is_encrypted, .. } = entry.manifest;
            let is_other = |origin: &Origin| {
                (&origin.ensemble_uid, &origin.taken_at, &origin.is_encrypted)
                    != (ensemble_uid, taken_at, is_encrypted)
            };
            if self.origin.as_ref().is_some_and(is_other) {
                Err(Error::Format("it isn't the file that was recorded".into()))
            } else {
                visit(entry)
            }
        })
    }

    /// Visits the transactions after the snapshot's start, each once and in order.
    pub(crate) fn read_logs(
        &self,
        visit: impl FnMut(Logged) -> Result<(), Error>,
    ) -> Result<Reached, Error> {
        let mut replay = Replay {
            visit,
            until: self.until,
            reached: None,
            is_after_backup: false,
            has_stopped: false,
        };
        let backup = self.read_backup(|entry| replay.read_entry(entry))?;
        if !backup.has_snapshot {
            return Err(Error::Format("it is a log segment, without a snapshot".into()));
        }
        replay.is_after_backup = true;
        for open in &self.segments {
            let has_reached = replay
                .reached
                .as_ref()
                .is_some_and(|reached| self.until == Until::Zxid(reached.zxid));
            if !replay.has_stopped && !has_reached {
                container::read(open()?, &self.keys, |entry| {
                    if entry.manifest.ensemble_uid != backup.ensemble_uid
                        || backup.is_encrypted && !entry.manifest.is_encrypted
                    {
                        return Err(Error::Format(
                            "a log segment doesn't belong to this backup".into(),
                        ));
                    }
                    replay.read_entry(entry)
                })?;
            }
        }
        let reached = replay.reached.as_ref().map_or(backup.after, |reached| reached.zxid);
        let is_within_backup = replay.reached.as_ref().is_some_and(|last| last.is_within_backup);
        match self.until {
            Until::Zxid(needed) if needed < reached => return Err(Error::TooEarly(reached)),
            // Nothing shows that the snapshot was begun before that time.
            Until::Time(_) if is_within_backup && reached == backup.after => {
                return Err(Error::TooEarly(reached));
            }
            Until::Zxid(needed) if needed > reached => {
                return Err(Error::EndsEarly { reached, needed });
            }
            _ => {}
        }
        if let Some(appended) = &self.appended {
            replay.until = Until::End;
            replay.has_stopped = false;
            replay.read_log(&appended.name, appended.bytes.as_slice())?;
        }
        replay.reached.ok_or(Error::NoSnapshot)
    }

    /// Streams the snapshot through `overlay`, which has the logs up to `reached`. Both callbacks
    /// get `state`.
    pub(crate) fn read_tree<D: Retained + Send, A: RetainedAcl + Send, S: Send>(
        &self,
        mut overlay: Overlay<D, A>,
        reached: &Reached,
        keeps: impl Fn(&str) -> bool + Sync,
        state: &mut S,
        inspect_acl: fn(&mut S, &StoredAcl),
        mut visit: impl FnMut(&mut S, &str, Znode<D, A>) -> Result<(), Error> + Send,
    ) -> Result<SnapshotFacts, Error> {
        let max_acl_bytes = acl_budget(&overlay);
        let facts = self.with_snapshot(|name, content| {
            let reader =
                SnapshotReader::with_acls(content, max_acl_bytes, |acl| inspect_acl(state, acl));
            read_znodes(name, reader, reached, |path, znode| {
                let merged = if keeps(path) { overlay.merge(path, znode) } else { None };
                merged.map_or(Ok(()), |znode| visit(state, path, znode))
            })
        })?;
        overlay.into_created().try_for_each(|(path, znode)| visit(state, &path, znode))?;
        Ok(facts)
    }

    /// Passes the snapshot's name and content to `read`, on another thread, and verifies the
    /// backup's whole file.
    pub(crate) fn with_snapshot<T: Send>(
        &self,
        mut read: impl FnMut(&str, ChunkReader) -> Result<T, Error> + Send,
    ) -> Result<T, Error> {
        let mut result = None;
        self.read_backup(|entry| {
            if let FileName::Snapshot(_) = entry.kind {
                let container::Entry { name, content, .. } = entry;
                result = Some(read_ahead(content, |content| read(name, content))?);
            }
            Ok(ControlFlow::Continue(()))
        })?;
        result.ok_or(Error::NoSnapshot)
    }
}

/// Returns the memory that the changes leave for the snapshot's ACLs.
pub fn acl_budget<D: Retained, A: RetainedAcl>(overlay: &Overlay<D, A>) -> usize {
    (MAX_CHANGES_MIB << 20).saturating_sub(overlay.bytes()).max(MIN_ACL_BYTES)
}

/// Visits a snapshot's znodes as they are. Fails if it has traces of transactions after `reached`.
pub fn read_znodes<A: RetainedAcl>(
    name: &str,
    reader: Result<SnapshotReader<'_, A>, menagerie_datadir::Error>,
    reached: &Reached,
    mut visit: impl FnMut(&str, Znode<Option<Vec<u8>>, A>) -> Result<(), Error>,
) -> Result<SnapshotFacts, Error> {
    let damaged = |error| Error::in_file(name, error);
    let mut reader = reader.map_err(damaged)?;
    for item in &mut reader {
        let (path, znode) = item.map_err(damaged)?;
        visit(&path, znode)?;
    }
    // The start of an epoch is no transaction.
    let needed = reader.newest_zxid();
    let is_later = needed > reached.zxid && needed.counter() > 0;
    // Not every transaction leaves a zxid in a snapshot.
    if reached.is_within_backup && (is_later || !reader.is_end_known()) {
        return Err(Error::TooEarly(needed));
    }
    if is_later {
        return Err(Error::EndsEarly { reached: reached.zxid, needed });
    }
    let end = reader.is_end_known().then_some(needed);
    Ok(SnapshotFacts { sessions: reader.sessions().to_vec(), digest: reader.digest(), end })
}

impl Logged {
    pub fn acls(&self) -> impl Iterator<Item = &StoredAcl> {
        self.transaction.changes.iter().filter_map(|change| match change {
            Change::Create { acl, .. } | Change::SetAcl { acl, .. } => Some(acl),
            _ => None,
        })
    }

    pub fn apply<D: Retained, A: RetainedAcl>(
        self,
        overlay: &mut Overlay<D, A>,
        keeps: impl Fn(&str) -> bool,
    ) {
        if self.is_after_backup {
            overlay.pass_snapshot();
        }
        overlay.apply(self.transaction, keeps);
    }

    pub fn apply_within_limit<D: Retained>(
        self,
        overlay: &mut Overlay<D>,
        keeps: impl Fn(&str) -> bool,
    ) -> Result<(), Error> {
        self.apply(overlay, keeps);
        if overlay.bytes() > MAX_CHANGES_MIB << 20 {
            Err(Error::TooLarge(MAX_CHANGES_MIB))
        } else {
            Ok(())
        }
    }
}

struct Replay<F> {
    visit: F,
    until: Until,
    /// `None` before the backup's first file.
    reached: Option<Reached>,
    is_after_backup: bool,
    has_stopped: bool,
}

impl<F: FnMut(Logged) -> Result<(), Error>> Replay<F> {
    fn read_entry(&mut self, entry: container::Entry<'_>) -> Result<ControlFlow<()>, Error> {
        let after = entry.manifest.after;
        let reached = self
            .reached
            .get_or_insert(Reached { zxid: after, at: None, digest: None, is_within_backup: false })
            .zxid;
        if reached < after {
            return Err(Error::Gap { after: reached, before: after });
        }
        if let FileName::Snapshot(_) = entry.kind {
            return Ok(ControlFlow::Break(()));
        }
        self.read_log(entry.name, entry.content)?;
        Ok(if self.has_stopped { ControlFlow::Break(()) } else { ControlFlow::Continue(()) })
    }

    fn read_log(&mut self, name: &str, content: impl Read) -> Result<(), Error> {
        let damaged = |error| Error::in_file(name, error);
        let reader = LogReader::new(content).map_err(damaged)?;
        let reached = self.reached.as_mut().ok_or(Error::NoSnapshot)?;
        for transaction in reader {
            let transaction = transaction.map_err(damaged)?;
            let zxid = transaction.zxid;
            let at = Timestamp::from_ms(transaction.time_ms);
            if zxid == reached.zxid && reached.at.is_some_and(|known| known != at) {
                return Err(Error::Diverged(zxid));
            }
            if zxid <= reached.zxid {
                continue;
            }
            self.has_stopped = self.until.leaves_out(zxid, at);
            if self.has_stopped {
                reached.is_within_backup = !self.is_after_backup;
                return Ok(());
            }
            if !follows(reached.zxid, zxid) {
                return Err(Error::Gap { after: reached.zxid, before: zxid });
            }
            let previous = reached.zxid;
            *reached = Reached {
                zxid,
                at: Some(at),
                digest: transaction.digest_after(reached.digest),
                is_within_backup: false,
            };
            (self.visit)(Logged { transaction, previous, is_after_backup: self.is_after_backup })?;
        }
        Ok(())
    }
}
