//! Parses import files for both the web UI and the CLI. Every format is converted to the JSON
//! objects of Menagerie's export.
//!
//! JSON lines are passed on as they come. The znodes of other formats are sorted first, because
//! parents must precede their children. No format is held in memory as a whole.

mod document;
mod index;
mod json;
mod text;
mod tree;
mod zkui;

use std::{io::Read, iter};

use menagerie_model::znodes::change::{ImportFileError, MAX_DATA_BYTES, ZnodeInputError};
use serde_json::Value;

use self::text::{Line, Lines};
pub use self::{index::PathIndex, json::Marks};

type Result<T, E = ZnodeInputError> = std::result::Result<T, E>;

const ZKCLI_VERBS: [&str; 9] =
    ["create", "set", "setAcl", "addauth", "delete", "deleteall", "ls", "get", "connect"];

/// The znodes of a file.
pub struct ImportFile<'a> {
    /// Parents first. Ends after an error.
    pub znodes: Box<dyn Iterator<Item = Result<Value>> + 'a>,
    /// The first paths that were skipped because ZooKeeper reserves them.
    pub skipped: Vec<String>,
}

/// Size limits in bytes, after decompression.
#[derive(Clone, Copy, Debug)]
pub struct Limits {
    /// Maximum size of the text of one znode.
    pub znode: usize,
    /// Memory for sorting. What exceeds it goes to temporary files.
    pub sort_memory: usize,
    /// Maximum size of the file.
    pub total: u64,
}

impl Limits {
    /// Returns the limits of every import. Only `total` depends on where the znodes are kept.
    pub const fn new(total: u64) -> Self {
        // Escapes can double the data of an export, and the path and the ACL need room too.
        Self { znode: 2 * MAX_DATA_BYTES + (1 << 20), sort_memory: 8 << 20, total }
    }
}

/// Reads a file, detecting its format from the content. A file without znodes is an error.
pub fn read<'a>(source: impl Read + 'a, limits: Limits) -> Result<ImportFile<'a>> {
    let mut lines = Lines::new(source, limits)?;
    let first = lines.next().ok_or(ZnodeInputError::File(ImportFileError::Empty))??;
    let start = first.text.trim_start();
    let is_json = start.starts_with(['{', '[']) && !start.starts_with("[zk:");
    let is_zkui = start.starts_with('/') || start.starts_with("-/");
    if !is_json && !is_zkui {
        return Err(unsupported_format(&first.into_whole(limits)?));
    }
    let is_json_lines = !first.is_cut(limits) && json::is_export_line(start, limits);
    let lines = iter::once(Ok(first)).chain(lines);
    if is_json && !is_json_lines {
        return tree::sort(limits, |tree| document::read(lines, limits, tree));
    }
    let lines = lines.map(move |line| line?.into_whole(limits));
    if is_zkui {
        return tree::sort(limits, |tree| zkui::read(lines, tree));
    }
    let znodes = Box::new(until_error(json::read_lines(lines, limits)));
    Ok(ImportFile { znodes, skipped: Vec::new() })
}

fn until_error(znodes: impl Iterator<Item = Result<Value>>) -> impl Iterator<Item = Result<Value>> {
    znodes.scan(false, |has_failed, znode| {
        if *has_failed {
            return None;
        }
        *has_failed = znode.is_err();
        Some(znode)
    })
}

fn unsupported_format(first: &Line) -> ZnodeInputError {
    let word = first.text.split_whitespace().next().unwrap_or_default();
    ZnodeInputError::File(if ZKCLI_VERBS.contains(&word) || word == "[zk:" {
        ImportFileError::ZkCliScript
    } else if word.starts_with('<') {
        ImportFileError::Xml
    } else {
        return ZnodeInputError::Line {
            line: first.number,
            error: Some(Box::new(ZnodeInputError::File(ImportFileError::Unknown))),
        };
    })
}

const fn too_large(max_bytes: u64) -> ZnodeInputError {
    ZnodeInputError::File(ImportFileError::TooLarge { max: max_bytes })
}

fn at_line(line: u32, error: ZnodeInputError) -> ZnodeInputError {
    ZnodeInputError::Line { line, error: Some(Box::new(error)) }
}

/// Truncates text for an error, because errors are passed in URLs.
fn shorten(text: &str) -> String {
    text.chars().take(100).collect()
}

#[cfg(test)]
mod tests;
