//! Reads a log segment by itself, without the backup that it follows.

use std::ops::ControlFlow;

use menagerie_datadir::{FileName, LogReader, Transaction};
use menagerie_model::{Timestamp, Zxid};

use crate::{Error, Keys, Manifest, Open, container};

/// A verified segment.
#[derive(Clone, Debug)]
pub struct Segment {
    pub manifest: Manifest,
    /// The times of its first and last transactions, on the leader's clock.
    pub first_at: Timestamp,
    pub last_at: Timestamp,
    pub last_zxid: Zxid,
}

/// Checks a segment's checksums and every record. Returns `None` if it has no transactions.
pub fn verify_segment(open: &Open<'_>, keys: &Keys) -> Result<Option<Segment>, Error> {
    let mut first_at = None;
    let mut last = None;
    let manifest = read_transactions(open, keys, |_, transaction| {
        let at = Timestamp::from_ms(transaction.time_ms);
        first_at.get_or_insert(at);
        last = Some((transaction.zxid, at));
    })?;
    if manifest.has_snapshot {
        return Err(Error::Format("it is a backup, not a log segment".into()));
    }
    Ok(first_at.zip(last).map(|(first_at, (last_zxid, last_at))| Segment {
        manifest,
        first_at,
        last_at,
        last_zxid,
    }))
}

/// Visits the transactions of a segment or a backup, each with the zxid after which the file's logs
/// begin.
pub fn read_transactions(
    open: &Open<'_>,
    keys: &Keys,
    mut visit: impl FnMut(Zxid, Transaction),
) -> Result<Manifest, Error> {
    container::read(open()?, keys, |entry| {
        // It follows a backup's logs.
        if let FileName::Snapshot(_) = entry.kind {
            return Ok(ControlFlow::Break(()));
        }
        let damaged = |error| Error::in_file(entry.name, error);
        for transaction in LogReader::new(entry.content).map_err(damaged)? {
            visit(entry.manifest.after, transaction.map_err(damaged)?);
        }
        Ok(ControlFlow::Continue(()))
    })
}
