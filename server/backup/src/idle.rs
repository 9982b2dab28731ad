//! Recognises transactions that aren't worth a segment, such as those of the canary.

use std::collections::HashSet;

use menagerie_datadir::{Change, LogReader};
use menagerie_model::{Timestamp, Zxid};

use crate::{Error, Files, LogPosition, Volume, volume::RangeReader};

/// They are read again at each check, so they are shipped once there are more.
const MAX_IDLE_TRANSACTIONS: u64 = 10_000;

/// Returns whether the transactions after `from`, up to `committed`, only open and close sessions
/// that have no znodes.
///
/// They must follow `from` in the log that the member is writing. Any other log may be purged
/// before they are shipped.
pub fn has_only_sessions(
    volume: &mut dyn Volume,
    from: &LogPosition,
    committed: Zxid,
) -> Result<bool, Error> {
    let Some((name, offset)) = &from.record else { return Ok(false) };
    if !(from.zxid.0..=from.zxid.0 + MAX_IDLE_TRANSACTIONS).contains(&committed.0) {
        return Ok(false);
    }
    let files = Files::from(volume.list()?);
    let Some((_, log)) = files.logs.last().filter(|(_, log)| log.name() == name) else {
        return Ok(false);
    };
    let mut reader =
        LogReader::resume(RangeReader::at(volume, log, *offset), *offset).without_end_check();
    let mut next = || reader.next().transpose().map_err(|error| Error::in_file(name, error));
    let Some(first) = next()? else { return Ok(false) };
    if first.zxid != from.zxid || Some(Timestamp::from_ms(first.time_ms)) != from.at {
        return Ok(false);
    }
    let mut opened = HashSet::new();
    for zxid in from.zxid.0 + 1..=committed.0 {
        let Some(transaction) = next()?.filter(|transaction| transaction.zxid.0 == zxid) else {
            return Ok(false);
        };
        match &transaction.changes[..] {
            [Change::CreateSession { .. }] => drop(opened.insert(transaction.session)),
            [Change::CloseSession { ephemerals: Some(paths) }] if paths.is_empty() => {}
            // Before 3.6 the log doesn't list a session's znodes, but one that was opened here has
            // created none.
            [Change::CloseSession { ephemerals: None }]
                if opened.contains(&transaction.session) => {}
            _ => return Ok(false),
        }
    }
    Ok(true)
}
