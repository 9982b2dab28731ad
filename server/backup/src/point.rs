//! A backup and its segments, read up to one moment.

use std::{
    io::{self, Read},
    ops::ControlFlow,
};

use menagerie_datadir::{FileName, LogFile, LogReader, Overlay, Retained, SessionId, SnapshotReader, Transaction, Znode, follows};
use menagerie_model::{Timestamp, Zxid};

use crate::{Error, Keys, Manifest, container, read_ahead::read_ahead};

/// The limit on the changes that are held in memory with their data.
pub const MAX_CHANGES_MIB: usize = 256;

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

/// The state of an ensemble at one moment.
pub struct Point<'a> {
    pub backup: Open<'a>,
    /// Oldest first. They may overlap each other and the backup.
    pub segments: Vec<Open<'a>>,
    pub until: Until,
    pub keys: Keys,
    /// The backup's recorded identity, if there is one.
    pub origin: Option<Origin>,
    /// Transactions that follow that moment, as from [`Self::close_sessions`].
    pub appended: Option<LogFile>,
}

/// Keeps another file from passing for a backup, such as an unencrypted one or that of another ensemble.
#[derive(Clone, Debug)]
pub struct Origin {
    pub ensemble_uid: String,
    pub taken_at: Timestamp,
    pub is_encrypted: bool,
}

/// A transaction, with the bytes that it was read from.
pub struct Logged<'a> {
    pub transaction: Transaction,
    pub record: &'a [u8],
    /// Whether it is later than the backup, so that the snapshot has no trace of it.
    pub is_after_backup: bool,
}

/// The end of the logs.
pub struct Reached {
    pub zxid: Zxid,
    pub at: Option<Timestamp>,
    /// The digest that the leader logged with it.
    pub digest: Option<u64>,
}

/// The parts of a snapshot beside its znodes.
pub struct SnapshotFacts {
    pub sessions: Vec<SessionId>,
    pub digest: Option<(Zxid, u64)>,
    /// The size of its file.
    pub bytes: u64,
}

impl Point<'_> {
    /// Visits the znodes that `keeps` selects, with parents first. An error at the end means that they can't be trusted.
    pub fn walk(
        &self,
        keeps: impl Fn(&str) -> bool + Sync,
        mut visit: impl FnMut(&str, Znode) -> io::Result<()> + Send,
    ) -> Result<(), Error> {
        let mut overlay = Overlay::default();
        let reached = self.read_logs(|logged| logged.apply_within_limit(&mut overlay, &keeps))?;
        self.read_tree(overlay, reached.zxid, &keeps, |path, znode| Ok(visit(path, znode)?)).map(drop)
    }

    pub(crate) fn read_backup(
        &self,
        mut visit: impl FnMut(container::Entry<'_>) -> Result<ControlFlow<()>, Error>,
    ) -> Result<Manifest, Error> {
        container::read((self.backup)()?, &self.keys, |entry| {
            let Manifest { ensemble_uid, taken_at, is_encrypted, .. } = entry.manifest;
            let is_other =
                |origin: &Origin| (&origin.ensemble_uid, &origin.taken_at, &origin.is_encrypted) != (ensemble_uid, taken_at, is_encrypted);
            if self.origin.as_ref().is_some_and(is_other) {
                Err(Error::Format("it isn't the file that was recorded".into()))
            } else {
                visit(entry)
            }
        })
    }

    /// Visits the transactions after the snapshot's start, each once and in order.
    pub(crate) fn read_logs(&self, visit: impl FnMut(Logged<'_>) -> Result<(), Error>) -> Result<Reached, Error> {
        let mut replay = Replay { visit, until: self.until, reached: None, is_after_backup: false, has_stopped: false };
        let backup = self.read_backup(|entry| replay.read_entry(entry))?;
        if !backup.has_snapshot {
            return Err(Error::Format("it is a log segment, without a snapshot".into()));
        }
        replay.is_after_backup = true;
        for open in &self.segments {
            let has_reached = replay.reached.as_ref().is_some_and(|reached| self.until == Until::Zxid(reached.zxid));
            if !replay.has_stopped && !has_reached {
                container::read(open()?, &self.keys, |entry| {
                    if entry.manifest.ensemble_uid != backup.ensemble_uid || backup.is_encrypted && !entry.manifest.is_encrypted {
                        return Err(Error::Format("a log segment doesn't belong to this backup".into()));
                    }
                    replay.read_entry(entry)
                })?;
            }
        }
        let reached = replay.reached.as_ref().map_or(backup.after, |reached| reached.zxid);
        match self.until {
            Until::Zxid(needed) if needed < reached => return Err(Error::TooEarly(reached)),
            Until::Zxid(needed) if needed > reached => return Err(Error::EndsEarly { reached, needed }),
            _ => {}
        }
        if let Some(appended) = &self.appended {
            replay.until = Until::End;
            replay.has_stopped = false;
            replay.read_log(&appended.name, appended.bytes.as_slice())?;
        }
        replay.reached.ok_or(Error::NoSnapshot)
    }

    /// Streams the snapshot through `overlay`, which has the logs up to `reached`.
    pub(crate) fn read_tree<D: Retained + Send>(
        &self,
        mut overlay: Overlay<D>,
        reached: Zxid,
        keeps: impl Fn(&str) -> bool + Sync,
        mut visit: impl FnMut(&str, Znode<D>) -> Result<(), Error> + Send,
    ) -> Result<SnapshotFacts, Error> {
        let facts = self.read_snapshot(reached, |path, znode| {
            let merged = if keeps(path) { overlay.merge(path, znode) } else { None };
            merged.map_or(Ok(()), |znode| visit(path, znode))
        })?;
        overlay.into_created().try_for_each(|(path, znode)| visit(&path, znode))?;
        Ok(facts)
    }

    /// Visits the snapshot's znodes as they are, and verifies the backup's whole file.
    pub(crate) fn read_snapshot(
        &self,
        reached: Zxid,
        mut visit: impl FnMut(&str, Znode) -> Result<(), Error> + Send,
    ) -> Result<SnapshotFacts, Error> {
        let mut facts = None;
        self.read_backup(|entry| {
            if let FileName::Snapshot(_) = entry.kind {
                let container::Entry { name, bytes, content, .. } = entry;
                facts = Some(read_ahead(content, |content| {
                    let damaged = |error| Error::in_file(name, error);
                    let mut reader = SnapshotReader::new(content).map_err(damaged)?;
                    for item in &mut reader {
                        let (path, znode) = item.map_err(damaged)?;
                        visit(&path, znode)?;
                    }
                    // The start of an epoch is no transaction.
                    let needed = reader.newest_zxid();
                    if needed > reached && needed.counter() > 0 {
                        return Err(Error::EndsEarly { reached, needed });
                    }
                    Ok(SnapshotFacts { sessions: reader.sessions().iter().map(|(id, _)| *id).collect(), digest: reader.digest(), bytes })
                })?);
            }
            Ok(ControlFlow::Continue(()))
        })?;
        facts.ok_or(Error::NoSnapshot)
    }
}

impl Logged<'_> {
    pub fn apply<D: Retained>(self, overlay: &mut Overlay<D>, keeps: impl Fn(&str) -> bool) {
        if self.is_after_backup {
            overlay.pass_snapshot();
        }
        overlay.apply(self.transaction, keeps);
    }

    pub fn apply_within_limit<D: Retained>(self, overlay: &mut Overlay<D>, keeps: impl Fn(&str) -> bool) -> Result<(), Error> {
        self.apply(overlay, keeps);
        if overlay.bytes() > MAX_CHANGES_MIB << 20 { Err(Error::TooLarge(MAX_CHANGES_MIB)) } else { Ok(()) }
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

impl<F: FnMut(Logged<'_>) -> Result<(), Error>> Replay<F> {
    fn read_entry(&mut self, entry: container::Entry<'_>) -> Result<ControlFlow<()>, Error> {
        let after = entry.manifest.after;
        let reached = self.reached.get_or_insert(Reached { zxid: after, at: None, digest: None }).zxid;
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
        let mut reader = LogReader::new(content).map_err(damaged)?;
        let reached = self.reached.as_mut().ok_or(Error::NoSnapshot)?;
        while let Some(transaction) = reader.next().transpose().map_err(damaged)? {
            let zxid = transaction.zxid;
            let at = Timestamp::from_ms(transaction.time_ms);
            if zxid == reached.zxid && reached.at.is_some_and(|known| known != at) {
                return Err(Error::Diverged(zxid));
            }
            if zxid <= reached.zxid {
                continue;
            }
            self.has_stopped = match self.until {
                Until::End => false,
                Until::Time(end) => at >= end,
                Until::Zxid(last) => zxid > last,
            };
            if self.has_stopped {
                // The snapshot may have any of the backup's transactions, and not every one leaves a zxid in it.
                return if self.is_after_backup { Ok(()) } else { Err(Error::TooEarly(zxid)) };
            }
            if !follows(reached.zxid, zxid) {
                return Err(Error::Gap { after: reached.zxid, before: zxid });
            }
            *reached = Reached { zxid, at: Some(at), digest: transaction.digest_after(reached.digest) };
            (self.visit)(Logged { transaction, record: reader.record(), is_after_backup: self.is_after_backup })?;
        }
        Ok(())
    }
}
