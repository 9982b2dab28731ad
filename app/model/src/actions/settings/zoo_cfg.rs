//! Reads and edits the text of a `zoo.cfg`.
//!
//! The format is Java properties: the last line with a key wins, `=` or `:` separates key and
//! value, and lines that start with `#` or `!` are comments.

use super::{SettingKey, SettingValues};

/// Returns the values of the known settings in `text`.
pub fn read(text: &str) -> SettingValues {
    text.lines().filter_map(parse_line).map(|(key, value)| (key, value.to_owned())).collect()
}

/// Sets or removes one setting, leaving all other lines unchanged.
pub fn set(text: &str, key: SettingKey, value: Option<&str>) -> String {
    let has_key = |line: &&str| parse_line(line).is_some_and(|(line_key, _)| line_key == key);
    let new_line = value.map(|value| format!("{}={value}", key.key()));
    let first_match = text.lines().position(|line| has_key(&line));
    let mut lines: Vec<String> = Vec::new();
    for (index, line) in text.lines().enumerate() {
        match (has_key(&line), &new_line) {
            (false, _) => lines.push(line.to_owned()),
            (true, Some(new_line)) if first_match == Some(index) => lines.push(new_line.clone()),
            (true, _) => {}
        }
    }
    if first_match.is_none() {
        lines.extend(new_line);
    }
    lines.join("\n") + "\n"
}

fn parse_line(line: &str) -> Option<(SettingKey, &str)> {
    let line = line.trim();
    if line.starts_with(['#', '!']) {
        return None;
    }
    let (key, value) = line.split_once(['=', ':'])?;
    Some((SettingKey::from_key(key.trim())?, value.trim()))
}
