//! Copies a snapshot and logs from a member that may be writing them.

use std::io::Write;

use menagerie_datadir::{ErrorKind, LogFile, LogReader, Transaction, follows};
use menagerie_model::{Timestamp, Zxid};

use crate::{
    Error, Files, Keys, Manifest, RemoteFile, Volume, container::Writer, volume::RangeReader,
};

/// A tar archive needs each file's size first, so logs are stored in parts of about this size.
const LOG_PART_BYTES: usize = 4 << 20;

/// The last transaction that was copied.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogPosition {
    pub zxid: Zxid,
    /// Its time on the leader's clock. `None` if only a snapshot has it.
    pub at: Option<Timestamp>,
    /// The log's name and the transaction's offset in it. It saves reading that log from its start,
    /// and may be wrong for another member.
    pub record: Option<(String, u64)>,
}

/// The logs in a file that was written.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Copied {
    /// The time of the first transaction, or `None` if there is none.
    pub first_at: Option<Timestamp>,
    pub last: LogPosition,
}

/// Writes a backup from one of `files.snapshots`, and the logs up to `committed`. The snapshot is
/// checked only when the backup is read.
///
/// `committed` must have been read from the member after `files` was listed. If the snapshot is
/// whole at its listed size, it then has no later write. Without `committed`, the logs are copied
/// to their end, so the member must not be running.
pub fn write_backup(
    volume: &mut dyn Volume,
    files: &Files,
    (start, snapshot): &(Zxid, RemoteFile),
    committed: Option<Zxid>,
    manifest: Manifest,
    keys: &Keys,
    target: impl Write,
) -> Result<Copied, Error> {
    if let Some(committed) = committed.filter(|committed| committed < start) {
        return Err(Error::EndsEarly { reached: committed, needed: *start });
    }
    let mut writer = Writer::new(
        target,
        keys,
        &Manifest {
            after: *start,
            has_snapshot: true,
            is_of_stopped_server: committed.is_none(),
            ..manifest
        },
    )?;
    let from = LogPosition { zxid: *start, at: None, record: None };
    let copied = LogCopy::new(&mut writer, from, committed).run(volume, files.clone())?;
    writer.add(snapshot.name(), snapshot.bytes, RangeReader::whole(volume, snapshot))?;
    writer.finish()?;
    Ok(copied)
}

/// Writes a segment with the transactions after `from`, up to `committed`.
pub fn write_segment(
    volume: &mut dyn Volume,
    from: LogPosition,
    committed: Zxid,
    manifest: Manifest,
    keys: &Keys,
    target: impl Write,
) -> Result<Copied, Error> {
    let files = volume.list()?.into();
    let mut writer =
        Writer::new(target, keys, &Manifest { after: from.zxid, has_snapshot: false, ..manifest })?;
    let copied = LogCopy::new(&mut writer, from, Some(committed)).run(volume, files)?;
    writer.finish()?;
    Ok(copied)
}

/// Returns the newest write on a volume, which may be uncommitted, or `None` if it has no data.
/// Reads only the end of the logs.
pub fn last_write(volume: &mut dyn Volume) -> Result<Option<(Zxid, Option<Timestamp>)>, Error> {
    let files = Files::from(volume.list()?);
    let snapshot = files.snapshots.last().map(|(zxid, _)| (*zxid, None));
    for (_, log) in files.logs.iter().rev() {
        let mut last = None;
        let reader =
            LogReader::new(RangeReader::at(volume, log, 0)).map(LogReader::without_end_check);
        let read = reader.and_then(|mut reader| {
            reader.try_for_each(|item| item.map(|transaction| last = Some(transaction)))
        });
        // The records before damage still tell how far the member got.
        if let Err(error @ Error::Io(_)) = read.map_err(|error| Error::in_file(log.name(), error)) {
            return Err(error);
        }
        if let Some(last) = last {
            return Ok(snapshot.max(Some((last.zxid, Some(Timestamp::from_ms(last.time_ms))))));
        }
    }
    Ok(snapshot.filter(|(zxid, _)| zxid.0 > 0))
}

struct LogCopy<'a, W: Write> {
    writer: &'a mut Writer<W>,
    committed: Option<Zxid>,
    copied: Copied,
    /// Whether this member's files have the last copied transaction.
    has_last: bool,
    /// Whether a transaction beyond `committed` was seen.
    has_passed: bool,
    part: Option<LogFile>,
}

impl<'a, W: Write> LogCopy<'a, W> {
    const fn new(writer: &'a mut Writer<W>, from: LogPosition, committed: Option<Zxid>) -> Self {
        Self {
            writer,
            committed,
            copied: Copied { first_at: None, last: from },
            has_last: false,
            has_passed: false,
            part: None,
        }
    }

    fn run(mut self, volume: &mut dyn Volume, mut files: Files) -> Result<Copied, Error> {
        loop {
            self.copy_logs(volume, &files)?;
            let reached = self.copied.last.zxid;
            match self.committed.filter(|committed| *committed > reached) {
                None => break,
                // A new leader reports the start of its epoch, which no transaction has.
                Some(needed)
                    if needed.counter() == 0
                        && self.has_last
                        && !has_snapshot_within(&files, reached, needed) =>
                {
                    break;
                }
                Some(needed) if self.has_passed => {
                    return Err(Error::Gap { after: reached, before: needed });
                }
                // A follower applies a commit even if its own log isn't written yet.
                Some(_) if volume.wait() => files = volume.list()?.into(),
                Some(needed) if has_snapshot_within(&files, reached, needed) => {
                    return Err(Error::Gap { after: reached, before: needed });
                }
                Some(needed) => return Err(Error::EndsEarly { reached, needed }),
            }
        }
        self.write_part()?;
        Ok(self.copied)
    }

    fn copy_logs(&mut self, volume: &mut dyn Volume, files: &Files) -> Result<(), Error> {
        let start = self.copied.last.zxid;
        self.has_last |= files.snapshots.iter().any(|(zxid, _)| *zxid == start);
        let first = files.logs.iter().rposition(|(zxid, _)| *zxid <= start).unwrap_or(0);
        for (index, (_, log)) in files.logs.iter().enumerate().skip(first) {
            let next = files.logs.get(index + 1).map(|(zxid, _)| *zxid);
            let offset = self
                .copied
                .last
                .record
                .as_ref()
                .filter(|(name, _)| name == log.name())
                .map(|(_, offset)| *offset);
            let is_resumed = match offset {
                Some(offset) => self.copy_log(
                    LogReader::resume(RangeReader::at(volume, log, offset), offset),
                    log,
                    next,
                    files,
                    true,
                )?,
                None => false,
            };
            if !is_resumed && !self.is_finished_with(next) {
                match LogReader::new(RangeReader::at(volume, log, 0)) {
                    Ok(reader) => drop(self.copy_log(reader, log, next, files, false)?),
                    Err(error) if matches!(error.kind, ErrorKind::Truncated) => {}
                    Err(error) => return Err(Error::in_file(log.name(), error)),
                }
            }
        }
        Ok(())
    }

    /// Returns whether the log before the one that begins with `next` has nothing more to copy.
    fn is_finished_with(&self, next: Option<Zxid>) -> bool {
        let last = self.copied.last.zxid;
        self.has_passed
            || self.committed == Some(last)
            || next.is_some_and(|next| next.0 == last.0 + 1)
    }

    /// Returns `false` if it should resume at the last copied transaction, but finds something else
    /// there.
    fn copy_log(
        &mut self,
        reader: LogReader<RangeReader<'_>>,
        log: &RemoteFile,
        next: Option<Zxid>,
        files: &Files,
        is_resumed: bool,
    ) -> Result<bool, Error> {
        // Reaching the committed transaction proves that nothing is missing. Otherwise only the
        // check of the log's end does.
        let has_known_end =
            next.is_none() && self.committed.is_some_and(|committed| committed.counter() > 0);
        let mut reader = if has_known_end { reader.without_end_check() } else { reader };
        if is_resumed {
            match reader.next() {
                Some(Ok(first)) if first.zxid == self.copied.last.zxid => {
                    self.push(&first, &reader, log, files)?
                }
                _ => return Ok(false),
            }
        }
        while !self.is_finished_with(next) {
            match reader.next() {
                Some(Ok(transaction)) => self.push(&transaction, &reader, log, files)?,
                // After a crash, a server goes on in a new log.
                Some(Err(error)) if matches!(error.kind, ErrorKind::Truncated) => break,
                Some(Err(error)) => return Err(Error::in_file(log.name(), error)),
                None => break,
            }
        }
        Ok(true)
    }

    fn push(
        &mut self,
        transaction: &Transaction,
        reader: &LogReader<RangeReader<'_>>,
        log: &RemoteFile,
        files: &Files,
    ) -> Result<(), Error> {
        let zxid = transaction.zxid;
        let at = Timestamp::from_ms(transaction.time_ms);
        let last = &self.copied.last;
        if zxid < last.zxid {
            return Ok(());
        }
        if zxid == last.zxid {
            if last.at.is_some_and(|known| known != at) {
                return Err(Error::Diverged(zxid));
            }
        } else if self.committed.is_some_and(|committed| zxid > committed) {
            self.has_passed = true;
            return Ok(());
        } else {
            // Zxids don't show where an epoch ended. A member that skipped its end got a snapshot
            // from the leader instead.
            let is_next = zxid.0 == last.zxid.0 + 1
                || follows(last.zxid, zxid)
                    && self.has_last
                    && !has_snapshot_within(files, last.zxid, Zxid(zxid.0 - 1));
            if !is_next {
                return Err(Error::Gap { after: last.zxid, before: zxid });
            }
            self.copied.first_at.get_or_insert(at);
            let part = self.part.get_or_insert_with(|| LogFile::new(zxid));
            part.push(reader.record());
            if part.bytes.len() >= LOG_PART_BYTES {
                self.write_part()?;
            }
        }
        self.has_last = true;
        self.copied.last = LogPosition {
            zxid,
            at: Some(at),
            record: Some((log.name().to_owned(), reader.record_offset())),
        };
        Ok(())
    }

    fn write_part(&mut self) -> Result<(), Error> {
        let Some(part) = self.part.take() else { return Ok(()) };
        Ok(self.writer.add(&part.name, part.bytes.len() as u64, part.bytes.as_slice())?)
    }
}

/// Returns whether a snapshot begins after `after`, and no later than `until`.
pub fn has_snapshot_within(files: &Files, after: Zxid, until: Zxid) -> bool {
    files.snapshots.iter().any(|(zxid, _)| after < *zxid && *zxid <= until)
}
