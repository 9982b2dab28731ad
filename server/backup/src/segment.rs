//! Reads a log segment by itself, without the backup that it follows.

use std::ops::ControlFlow;

use menagerie_datadir::{LogReader, Transaction};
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
    Ok(first_at.zip(last).map(|(first_at, (last_zxid, last_at))| Segment { manifest, first_at, last_at, last_zxid }))
}

/// Visits a segment's transactions, each with the zxid after which the segment begins.
pub fn read_transactions(open: &Open<'_>, keys: &Keys, mut visit: impl FnMut(Zxid, Transaction)) -> Result<Manifest, Error> {
    container::read(open()?, keys, |entry| {
        if entry.manifest.has_snapshot {
            return Err(Error::Format("it is a backup, not a log segment".into()));
        }
        let damaged = |error| Error::in_file(entry.name, error);
        for transaction in LogReader::new(entry.content).map_err(damaged)? {
            visit(entry.manifest.after, transaction.map_err(damaged)?);
        }
        Ok(ControlFlow::Continue(()))
    })
}
