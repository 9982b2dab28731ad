//! Parses import files for both the web UI and the CLI. Every format is converted to the JSON
//! objects of Menagerie's export.
//!
//! JSON lines are streamed. Other formats are held in memory, because parents must come first.

mod json;
mod text;
mod zkui;

use std::{collections::BTreeMap, io::Read, iter};

use menagerie_model::znodes::{
    ZnodePath,
    change::{ImportFileError, ZnodeInputError},
};
use serde_json::Value;

pub use self::json::Marks;
use self::text::{Line, Lines};

type Result<T> = std::result::Result<T, ZnodeInputError>;

const ZKCLI_VERBS: [&str; 9] =
    ["create", "set", "setAcl", "addauth", "delete", "deleteall", "ls", "get", "connect"];

/// The znodes of a file.
pub struct ImportFile<'a> {
    /// Parents first. Ends after an error.
    pub znodes: Box<dyn Iterator<Item = Result<Value>> + 'a>,
    /// Paths that were skipped because ZooKeeper reserves them.
    pub skipped: Vec<String>,
}

/// Size limits in bytes, after decompression.
#[derive(Clone, Copy, Debug)]
pub struct Limits {
    /// Maximum size of a line.
    pub line: usize,
    /// Maximum size of a file that isn't JSON lines.
    pub in_memory: usize,
    /// Maximum size of any file.
    pub total: u64,
}

/// Reads a file, detecting its format from the content. A file without znodes is an error.
pub fn read<'a>(source: impl Read + 'a, limits: Limits) -> Result<ImportFile<'a>> {
    let mut lines = Lines::new(source, limits)?.filter(|line| !line.as_ref().is_ok_and(is_comment));
    let first = lines.next().ok_or(ZnodeInputError::File(ImportFileError::Empty))??;
    let start = first.text.trim_start();
    let is_json = start.starts_with(['{', '[']) && !start.starts_with("[zk:");
    let is_zkui = start.starts_with('/') || start.starts_with("-/");
    if !is_json && !is_zkui {
        return Err(unsupported_format(&first));
    }
    if is_json {
        json::check_parsed_size(start, limits.in_memory)?;
    }
    let is_json_lines = json::is_export_line(start);
    let lines = iter::once(Ok(first)).chain(lines);
    if is_json_lines {
        let znodes = json::read_lines(lines, limits.in_memory);
        let until_error = znodes.scan(false, |has_failed, znode| {
            if *has_failed {
                return None;
            }
            *has_failed = znode.is_err();
            Some(znode)
        });
        return Ok(ImportFile { znodes: Box::new(until_error), skipped: Vec::new() });
    }
    let lines = limit_bytes(lines, limits.in_memory);
    let tree =
        if is_json { json::read_document(lines, limits.in_memory)? } else { zkui::read(lines)? };
    let (reserved, importable): (Vec<_>, Vec<_>) =
        tree.0.into_iter().partition(|(path, _)| ZnodePath::is_reserved(path.as_str()));
    if importable.is_empty() {
        return Err(ZnodeInputError::File(ImportFileError::Empty));
    }
    let skipped = reserved.into_iter().map(|(path, _)| path.into()).collect();
    Ok(ImportFile { znodes: Box::new(importable.into_iter().map(|(_, znode)| Ok(znode))), skipped })
}

/// Znodes by path. A parent is a prefix of its children, so it sorts before them.
#[derive(Default)]
struct Tree(BTreeMap<ZnodePath, Value>);

impl Tree {
    fn insert(&mut self, znode: Value) -> Result<()> {
        let path = json::validate(&znode)?;
        match self.0.get(&path) {
            Some(earlier) if *earlier != znode => {
                Err(ZnodeInputError::File(ImportFileError::Duplicate {
                    path: shorten(path.as_str()),
                }))
            }
            _ => {
                self.0.insert(path, znode);
                Ok(())
            }
        }
    }
}

/// Returns whether the line is blank, a comment or a Markdown fence.
fn is_comment(line: &Line) -> bool {
    let text = line.text.trim();
    text.is_empty() || ["#", "//", "```"].iter().any(|start| text.starts_with(start))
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

fn limit_bytes(
    lines: impl Iterator<Item = Result<Line>>,
    max_bytes: usize,
) -> impl Iterator<Item = Result<Line>> {
    let mut bytes = 0;
    lines.map(move |line| {
        let line = line?;
        bytes += line.text.len();
        if bytes > max_bytes { Err(too_large(max_bytes as u64)) } else { Ok(line) }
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
