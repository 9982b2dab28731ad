//! The file, folder or standard input that `menagerie znodes import` reads.

use std::{fs::File, io::Read, path::Path};

use menagerie_backup::Until;
use menagerie_core::import_file::{self, Limits};
use menagerie_model::{
    form_field::{Field, FieldError},
    znodes::change::ZnodeInputError,
};
use menagerie_wire::{ZnodeRecord, language::messages};
use serde_json::Value;

use super::{data_dir, folder};
use crate::{Failure, progress};

/// The server limits the total, because that depends on where it keeps the upload.
const LIMITS: Limits = Limits::new(u64::MAX);

pub type Znodes = Box<dyn Iterator<Item = Result<ZnodeRecord, Failure>>>;

/// Returns the znodes, parents first, and their number if it is known. Warns about what is left
/// out.
///
/// A file or folder is read twice, so that a mistake near its end is found before anything is
/// written. A pipe can't be.
pub fn read(
    from: &Path,
    until: Until,
    has_target_path: bool,
    accepts_losses: bool,
) -> Result<(Znodes, Option<u64>), Failure> {
    progress::set("Reading the znodes");
    if let Some((znodes, total)) = data_dir::read(from, until, accepts_losses, progress::note)? {
        return Ok((znodes, Some(total)));
    }
    if until != Until::End {
        let message = "--until needs a folder with ZooKeeper's snapshots and transaction logs";
        return Err(Failure::Usage(message.into()));
    }
    if from.is_dir() && !has_target_path {
        return Err(Failure::Usage(
            "a folder has no path of its own: give one with --under".into(),
        ));
    }
    let mut total = None;
    if from.is_dir() || from.is_file() {
        for (count, znode) in (1_u64..).zip(open(from, |_| {})?) {
            znode?;
            progress::set(format!("Checked {count} znodes"));
            total = Some(count);
        }
    }
    Ok((open(from, |skipped| progress::note(&format!("warning: skipped {skipped}")))?, total))
}

fn open(from: &Path, on_skip: fn(String)) -> Result<Znodes, Failure> {
    if from.is_dir() {
        return Ok(Box::new(folder::read(from.to_owned(), on_skip)));
    }
    let read_error = |error| Failure::Usage(format!("could not read {}: {error}", from.display()));
    let source: Box<dyn Read> = if from == Path::new("-") {
        Box::new(progress::stdin())
    } else {
        Box::new(File::open(from).map_err(read_error)?)
    };
    parse(source, on_skip)
}

/// Reads a file of any supported kind.
pub fn parse(source: Box<dyn Read>, on_skip: fn(String)) -> Result<Znodes, Failure> {
    let file = import_file::read(source, LIMITS).map_err(to_failure)?;
    file.skipped.iter().for_each(|path| on_skip(format!("{path}: reserved by ZooKeeper")));
    Ok(Box::new(file.znodes.map(|znode| parse_record(znode.map_err(to_failure)?))))
}

/// Fails with the same exit code as a record that the server refuses.
fn parse_record(znode: Value) -> Result<ZnodeRecord, Failure> {
    let path = znode["path"].to_string();
    serde_json::from_value(znode)
        .map_err(|error| Failure::Blocked(format!("invalid znode {path}: {error}")))
}

fn to_failure(error: ZnodeInputError) -> Failure {
    Failure::Usage((messages().problem.field_error)(Field::Data, &FieldError::Znode(error)))
}
