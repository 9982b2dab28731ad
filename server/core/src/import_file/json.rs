//! JSON: Menagerie's own export, as lines, an array or indented objects, and the exports of
//! ZooNavigator and zk-shell.

use std::iter;

use base64::{Engine, engine::general_purpose::STANDARD};
use menagerie_model::znodes::{
    Acl, ZnodePath,
    change::{ImportFileError, ZnodeInputError},
};
use serde_json::{Deserializer, Map, Value, json};

use super::{Line, Result, Tree, at_line, shorten};

/// ZooKeeper's permissions: their letters, bits, and names in ZooNavigator.
const PERMISSIONS: [(char, u64, &str); 5] = [
    ('c', 4, "create"),
    ('d', 8, "delete"),
    ('r', 1, "read"),
    ('w', 2, "write"),
    ('a', 16, "admin"),
];

/// Refuses JSON whose values would take more than 20 times the limit for its text, as a long list
/// of tiny objects does.
pub fn check_parsed_size(text: &str, max_text_bytes: usize) -> Result<()> {
    let mut parsed_bytes = 0;
    let mut is_in_string = false;
    let mut bytes = text.bytes();
    while let Some(byte) = bytes.next() {
        match byte {
            b'\\' if is_in_string => drop(bytes.next()),
            b'"' => is_in_string = !is_in_string,
            _ if is_in_string => {}
            // Approximate sizes of a B-tree node, a new `Vec` and one more value.
            b'{' => parsed_bytes += 640,
            b'[' => parsed_bytes += 128,
            b',' => parsed_bytes += 64,
            _ => {}
        }
    }
    if parsed_bytes / 20 > max_text_bytes {
        Err(ZnodeInputError::File(ImportFileError::TooManyValues))
    } else {
        Ok(())
    }
}

/// Returns whether `text` is a line of Menagerie's JSON lines export.
pub fn is_export_line(text: &str) -> bool {
    text.starts_with('{')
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
    fn remove_from(&mut self, mut znode: Value) -> Result<Value> {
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
    max_bytes: usize,
) -> impl Iterator<Item = Result<Value>> {
    let mut marks = Marks::default();
    iter::from_fn(move || match lines.next() {
        Some(line) => Some(line.and_then(|line| marks.remove_from(read_line(&line, max_bytes)?))),
        None => marks.check_end().err().map(Err),
    })
}

fn read_line(line: &Line, max_bytes: usize) -> Result<Value> {
    check_parsed_size(&line.text, max_bytes).map_err(|error| at_line(line.number, error))?;
    let znode: Value = serde_json::from_str(line.text.trim())
        .map_err(|_| ZnodeInputError::Line { line: line.number, error: None })?;
    validate(&znode).map_err(|error| at_line(line.number, error))?;
    Ok(znode)
}

/// Checks an object of Menagerie's own format, and returns its path.
pub fn validate(znode: &Value) -> Result<ZnodePath> {
    let path = znode["path"].as_str().ok_or_else(|| invalid_value("path"))?;
    let path = ZnodePath::parse_exported(path).map_err(ZnodeInputError::Path)?;
    for (key, value) in znode.as_object().into_iter().flatten() {
        let is_valid = match (key.as_str(), value) {
            ("path", _)
            | ("text" | "base64" | "null", Value::Null)
            | ("null" | "keepData" | "first" | "last", Value::Bool(_)) => true,
            ("text", Value::String(_)) => znode["base64"].is_null(),
            ("base64", Value::String(text)) => {
                STANDARD.decode(text.split_ascii_whitespace().collect::<String>()).is_ok()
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

/// Reads one JSON value, or several in a row.
pub fn read_document(lines: impl Iterator<Item = Result<Line>>, max_bytes: usize) -> Result<Tree> {
    let mut text = String::new();
    let mut line_numbers = Vec::new();
    for line in lines {
        let line = line?;
        text.extend([line.text.as_str(), "\n"]);
        line_numbers.push(line.number);
    }
    check_parsed_size(&text, max_bytes)?;
    let mut entries = Entries::default();
    for value in Deserializer::from_str(&text).into_iter::<Value>() {
        let value = value.map_err(|error| {
            let line = line_numbers
                .get(error.line().saturating_sub(1))
                .or(line_numbers.last())
                .copied()
                .unwrap_or(1);
            ZnodeInputError::Json { line, column: error.column() as u32 }
        })?;
        entries.read(value).map_err(|error| ZnodeInputError::Entry {
            number: entries.count + 1,
            error: Box::new(error),
        })?;
    }
    entries.marks.check_end()?;
    Ok(entries.tree)
}

#[derive(Default)]
struct Entries {
    tree: Tree,
    count: u32,
    marks: Marks,
}

impl Entries {
    /// Adds the znodes in `value` recursively. serde_json limits the depth.
    fn read(&mut self, value: Value) -> Result<()> {
        match value {
            Value::Array(items) => items.into_iter().try_for_each(|item| self.read(item)),
            Value::Object(fields) if fields.contains_key("path") => self.add(fields.into()),
            // ZooNavigator: `h` is a znode, and `t` lists its children.
            Value::Object(mut fields) if fields.contains_key("h") => {
                self.add(from_zoonavigator(&fields["h"])?)?;
                fields.remove("t").map_or(Ok(()), |children| self.read(children))
            }
            Value::Object(fields) if fields.keys().all(|key| key.starts_with('/')) => {
                fields.iter().try_for_each(|(path, znode)| self.add(from_zk_shell(path, znode)?))
            }
            _ => Err(ZnodeInputError::File(ImportFileError::Unknown)),
        }
    }

    fn add(&mut self, znode: Value) -> Result<()> {
        self.tree.insert(self.marks.remove_from(znode)?)?;
        self.count += 1;
        Ok(())
    }
}

fn from_zoonavigator(head: &Value) -> Result<Value> {
    let fields = check_keys(head, "h", &["path", "data", "acl"])?;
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
    Ok(json!({
        "path": head["path"],
        "base64": base64(fields, "data")?,
        "acl": acl(fields, "acl", entry)?,
    }))
}

fn from_zk_shell(path: &str, znode: &Value) -> Result<Value> {
    let fields = check_keys(znode, path, &["content", "acls"])?;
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
    Ok(json!({
        "path": path,
        "base64": base64(fields, "content")?,
        "acl": acl(fields, "acls", entry)?,
    }))
}

/// Returns the object's fields. Rejects unknown keys, because they may hold data that would be
/// lost.
fn check_keys<'a>(value: &'a Value, name: &str, known: &[&str]) -> Result<&'a Map<String, Value>> {
    let fields = value.as_object().ok_or_else(|| invalid_value(name))?;
    match fields.keys().find(|key| !known.contains(&key.as_str())) {
        Some(key) => Err(ZnodeInputError::File(ImportFileError::UnknownKey { key: shorten(key) })),
        None => Ok(fields),
    }
}

fn base64<'a>(fields: &'a Map<String, Value>, key: &str) -> Result<&'a str> {
    match fields.get(key) {
        None | Some(Value::Null) => Ok(""),
        Some(Value::String(text)) if STANDARD.decode(text).is_ok() => Ok(text),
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
        assert!(validate(&json!({ "path": "/d".repeat(2_000) })).is_ok());
    }
}
