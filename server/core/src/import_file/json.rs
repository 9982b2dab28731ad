//! Znodes in JSON: the objects of Menagerie's own export, also as lines, and those of ZooNavigator
//! and zk-shell.

use std::iter;

use base64::{Engine, engine::general_purpose::STANDARD};
use menagerie_model::znodes::{
    Acl, ZnodePath,
    change::{ImportFileError, ZnodeInputError},
};
use serde_json::{Map, Value, json};

use super::{Limits, Line, Result, at_line, shorten, too_large};

/// ZooKeeper's permissions: their letters, bits, and names in ZooNavigator.
const PERMISSIONS: [(char, u64, &str); 5] = [
    ('c', 4, "create"),
    ('d', 8, "delete"),
    ('r', 1, "read"),
    ('w', 2, "write"),
    ('a', 16, "admin"),
];

/// An estimate of the memory that JSON takes once it is parsed. A long list of tiny objects takes
/// far more than its text.
#[derive(Clone, Copy, Default)]
pub struct ParsedSize {
    string_bytes: usize,
    value_bytes: usize,
    is_in_string: bool,
    is_escaped: bool,
}

impl ParsedSize {
    /// Adds the next byte of the text.
    pub const fn add(&mut self, byte: u8) {
        self.string_bytes += self.is_in_string as usize;
        match byte {
            _ if self.is_escaped => self.is_escaped = false,
            b'\\' if self.is_in_string => self.is_escaped = true,
            b'"' => self.is_in_string = !self.is_in_string,
            _ if self.is_in_string => {}
            // Approximate sizes of a B-tree node, a new `Vec` and one more value.
            b'{' => self.value_bytes += 640,
            b'[' => self.value_bytes += 128,
            b',' => self.value_bytes += 64,
            _ => {}
        }
    }

    /// Fails if this is too much for one znode.
    pub const fn check(&self, limits: Limits) -> Result<()> {
        if self.string_bytes > limits.znode {
            Err(too_large(limits.znode as u64))
        } else if self.value_bytes > limits.znode {
            Err(ZnodeInputError::File(ImportFileError::TooManyValues))
        } else {
            Ok(())
        }
    }
}

fn check_parsed_size(text: &str, limits: Limits) -> Result<()> {
    let mut size = ParsedSize::default();
    text.bytes().for_each(|byte| size.add(byte));
    size.check(limits)
}

/// Returns whether `text` is a line of Menagerie's JSON lines export.
pub fn is_export_line(text: &str, limits: Limits) -> bool {
    text.starts_with('{')
        && check_parsed_size(text, limits).is_ok()
        && serde_json::from_str::<Value>(text).is_ok_and(|value| value.get("path").is_some())
}

/// Follows the marks on the first and the last znode of each export in a file. Exports of earlier
/// releases have none.
#[derive(Default)]
pub struct Marks {
    awaits_last: bool,
}

impl Marks {
    /// Takes the marks of the next znode. Fails if it begins an export before the previous one has
    /// ended.
    pub fn follow(&mut self, is_first: bool, is_last: bool) -> Result<()> {
        if is_first {
            self.check_end()?;
        }
        self.awaits_last = (self.awaits_last || is_first) && !is_last;
        Ok(())
    }

    /// Follows the znode's marks, and returns it without them.
    pub fn remove_from(&mut self, mut znode: Value) -> Result<Value> {
        let [is_first, is_last] = ["first", "last"].map(|key| {
            znode.as_object_mut().and_then(|fields| fields.remove(key)) == Some(Value::Bool(true))
        });
        self.follow(is_first, is_last)?;
        Ok(znode)
    }

    /// Fails if an export has begun, and its last znode hasn't come.
    pub fn check_end(&self) -> Result<()> {
        if self.awaits_last {
            Err(ZnodeInputError::File(ImportFileError::EndsEarly))
        } else {
            Ok(())
        }
    }
}

/// Reads JSON lines. The caller must stop at the first error.
pub fn read_lines(
    mut lines: impl Iterator<Item = Result<Line>>,
    limits: Limits,
) -> impl Iterator<Item = Result<Value>> {
    let mut marks = Marks::default();
    iter::from_fn(move || match lines.next() {
        Some(line) => Some(line.and_then(|line| marks.remove_from(read_line(&line, limits)?))),
        None => marks.check_end().err().map(Err),
    })
}

fn read_line(line: &Line, limits: Limits) -> Result<Value> {
    check_parsed_size(&line.text, limits).map_err(|error| at_line(line.number, error))?;
    let znode: Value = serde_json::from_str(line.text.trim())
        .map_err(|_| ZnodeInputError::Line { line: line.number, error: None })?;
    validate(&znode).map_err(|error| at_line(line.number, error))?;
    Ok(znode)
}

/// Checks an object of Menagerie's own format, and returns its path.
pub fn validate(znode: &Value) -> Result<ZnodePath> {
    let path = znode["path"].as_str().ok_or_else(|| invalid_value("path"))?;
    let path = ZnodePath::parse_imported(path).map_err(ZnodeInputError::Path)?;
    for (key, value) in znode.as_object().into_iter().flatten() {
        let is_valid = match (key.as_str(), value) {
            ("path", _)
            | ("text" | "base64" | "null", Value::Null)
            | ("null" | "keepData" | "first" | "last", Value::Bool(_)) => true,
            ("text", Value::String(_)) => znode["base64"].is_null(),
            ("base64", Value::String(text)) => {
                // Only text with whitespace is copied.
                STANDARD.decode(text).is_ok()
                    || STANDARD.decode(text.split_ascii_whitespace().collect::<String>()).is_ok()
            }
            ("sequence", number) => {
                number.as_u64().is_some_and(|number| u32::try_from(number).is_ok())
            }
            ("version", number) => {
                number.as_u64().is_some_and(|number| i32::try_from(number).is_ok())
            }
            ("acl", Value::Array(entries)) => {
                for entry in entries {
                    let entry = entry.as_str().ok_or_else(|| invalid_value(key))?;
                    entry.parse::<Acl>().map_err(|_| ZnodeInputError::bad_acl_entry(entry))?;
                }
                true
            }
            ("text" | "base64" | "null" | "keepData" | "first" | "last" | "acl", _) => false,
            _ => {
                return Err(ZnodeInputError::File(ImportFileError::UnknownKey {
                    key: shorten(key),
                }));
            }
        };
        if !is_valid {
            return Err(invalid_value(key));
        }
    }
    Ok(path)
}

/// Converts the `h` of a node of ZooNavigator.
pub fn from_zoonavigator(head: Value) -> Result<Value> {
    let mut fields = check_keys(head, "h", &["path", "data", "acl"])?;
    let entry = |entry: &Value| {
        let names: Vec<&str> =
            entry["permissions"].as_array()?.iter().map(Value::as_str).collect::<Option<_>>()?;
        let letters = names.iter().map(|name| {
            PERMISSIONS.iter().find(|(.., known)| known == name).map(|(letter, ..)| *letter)
        });
        Some(format!(
            "{}:{}:{}",
            entry["scheme"].as_str()?,
            entry["id"].as_str()?,
            letters.collect::<Option<String>>()?
        ))
    };
    let base64 = take_base64(&mut fields, "data")?;
    let mut znode = json!({ "path": fields.get("path"), "acl": acl(&fields, "acl", entry)? });
    znode["base64"] = base64.into();
    Ok(znode)
}

pub fn from_zk_shell(path: &str, znode: Value) -> Result<Value> {
    let mut fields = check_keys(znode, path, &["content", "acls"])?;
    let entry = |entry: &Value| {
        let bits = entry["perms"].as_u64()?;
        let letters: String = PERMISSIONS
            .iter()
            .filter(|(_, bit, _)| bits & bit != 0)
            .map(|(letter, ..)| *letter)
            .collect();
        Some(format!(
            "{}:{}:{letters}",
            entry["id"]["scheme"].as_str()?,
            entry["id"]["id"].as_str()?
        ))
    };
    let base64 = take_base64(&mut fields, "content")?;
    let mut znode = json!({ "path": path, "acl": acl(&fields, "acls", entry)? });
    znode["base64"] = base64.into();
    Ok(znode)
}

/// Returns the object's fields. Rejects unknown keys, because they may hold data that would be
/// lost.
fn check_keys(value: Value, name: &str, known: &[&str]) -> Result<Map<String, Value>> {
    let Value::Object(fields) = value else { return Err(invalid_value(name)) };
    match fields.keys().find(|key| !known.contains(&key.as_str())) {
        Some(key) => Err(ZnodeInputError::File(ImportFileError::UnknownKey { key: shorten(key) })),
        None => Ok(fields),
    }
}

/// Moves the data out of the object, because `json!` would copy it.
fn take_base64(fields: &mut Map<String, Value>, key: &str) -> Result<String> {
    match fields.remove(key) {
        None | Some(Value::Null) => Ok(String::new()),
        Some(Value::String(text)) if STANDARD.decode(&text).is_ok() => Ok(text),
        Some(_) => Err(invalid_value(key)),
    }
}

fn acl(
    fields: &Map<String, Value>,
    key: &str,
    entry: impl Fn(&Value) -> Option<String>,
) -> Result<Vec<String>> {
    let Some(entries) = fields.get(key) else { return Ok(Vec::new()) };
    entries
        .as_array()
        .and_then(|entries| entries.iter().map(entry).collect())
        .ok_or_else(|| invalid_value(key))
}

fn invalid_value(key: &str) -> ZnodeInputError {
    ZnodeInputError::File(ImportFileError::WrongValue { key: shorten(key) })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn path_may_be_deeper_than_in_a_request() {
        assert!(validate(&json!({ "path": "/d".repeat(100_000) })).is_ok());
    }
}
