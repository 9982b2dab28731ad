//! Reads the transactions of a period from the logs of a running member.

use std::ops::Range;

use menagerie_datadir::{ErrorKind, LogReader, Transaction, follows};
use menagerie_model::{Timestamp, Zxid};

use crate::{Error, Files, RemoteFile, Volume, copy::has_snapshot_within, volume::RangeReader};

/// A member's logs from some time on.
pub struct LogSpan {
    files: Files,
    /// The index of the first log to read.
    first: usize,
    /// The time that was asked for, or a later one if the logs don't reach back that far.
    pub from: Timestamp,
}

impl LogSpan {
    /// Finds the log that has this time. Returns `None` if the member has no transactions.
    pub fn find(volume: &mut dyn Volume, from: Timestamp) -> Result<Option<Self>, Error> {
        let files = Files::from(volume.list()?);
        let Some((_, oldest)) = files.logs.first() else { return Ok(None) };
        let Some(first) = open(volume, oldest)?.and_then(|mut reader| reader.next()) else {
            return Ok(None);
        };
        let first = first.map_err(|error| Error::in_file(oldest.name(), error))?;
        if first.time_ms >= from.ms() {
            let is_first_ever = first.zxid.epoch() <= 1 && first.zxid.counter() == 1;
            return Ok(Some(Self {
                files,
                first: 0,
                from: if is_first_ever { from } else { Timestamp::from_ms(first.time_ms) },
            }));
        }
        // Each step costs a request to the member.
        let mut candidates = 0..files.logs.len();
        while candidates.len() > 1 {
            let middle = candidates.start + candidates.len() / 2;
            let first = open(volume, &files.logs[middle].1)?.and_then(|mut reader| reader.next());
            if matches!(first, Some(Ok(first)) if first.time_ms < from.ms()) {
                candidates.start = middle;
            } else {
                candidates.end = middle;
            }
        }
        Ok(Some(Self { files, first: candidates.start, from }))
    }

    /// Visits the transactions before `to`, among them some before the span. Returns the periods
    /// within it that the logs skip.
    pub fn read(
        &self,
        volume: &mut dyn Volume,
        to: Timestamp,
        mut visit: impl FnMut(&Transaction),
    ) -> Result<Vec<Range<Timestamp>>, Error> {
        let mut skipped = Vec::new();
        let mut last: Option<(Zxid, Timestamp)> = None;
        for (_, log) in &self.files.logs[self.first..] {
            for transaction in open(volume, log)?.into_iter().flatten() {
                let transaction = match transaction {
                    Ok(transaction) => transaction,
                    // After a crash, a server goes on in a new log.
                    Err(error) if matches!(error.kind, ErrorKind::Truncated) => break,
                    Err(error) => return Err(Error::in_file(log.name(), error)),
                };
                let at = Timestamp::from_ms(transaction.time_ms);
                if let Some((zxid, last_at)) = last.replace((transaction.zxid, at))
                    && !self.is_complete_between(zxid, transaction.zxid)
                    && at > self.from
                {
                    skipped.push(last_at.max(self.from)..at.min(to));
                }
                if at >= to {
                    return Ok(skipped);
                }
                visit(&transaction);
            }
        }
        Ok(skipped)
    }

    /// Zxids don't show where an epoch ended. A member that missed its end got a snapshot from the
    /// leader instead.
    fn is_complete_between(&self, last: Zxid, next: Zxid) -> bool {
        next.0 <= last.0 + 1
            || follows(last, next) && !has_snapshot_within(&self.files, last, Zxid(next.0 - 1))
    }
}

/// Returns `None` for a log whose header isn't written yet. Its padding isn't read, because the
/// next log's zxid shows what is missing.
fn open<'a>(
    volume: &'a mut dyn Volume,
    log: &'a RemoteFile,
) -> Result<Option<LogReader<RangeReader<'a>>>, Error> {
    match LogReader::new(RangeReader::at(volume, log, 0)) {
        Ok(reader) => Ok(Some(reader.without_end_check())),
        Err(error) if matches!(error.kind, ErrorKind::Truncated) => Ok(None),
        Err(error) => Err(Error::in_file(log.name(), error)),
    }
}
