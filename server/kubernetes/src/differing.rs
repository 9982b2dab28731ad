//! Diffs two pod templates line by line. Secrets are redacted, because plans are displayed, sent and stored.

use std::collections::BTreeMap;

use menagerie_model::plan::DiffLine;
use serde_json::Value;

use super::custom::conceal;

/// Returns the changed lines. `format_item` formats a list element's name as a path suffix.
pub(super) fn differing(before: &Value, after: &Value, item: fn(&str) -> String) -> Vec<DiffLine> {
    let (old, new) = (lines(before, item), lines(after, item));
    let paths = old.keys().chain(new.keys().filter(|path| !old.contains_key(*path))).filter(|path| old.get(*path) != new.get(*path));
    let shown = |template: &Value| {
        let mut template = template.clone();
        conceal(&mut template);
        lines(&template, item)
    };
    let (was, is) = (shown(before), shown(after));
    let line = |path: &String| {
        let said = |value: &String| format!("{path}: {value}");
        let gone = was.get(path).map(said).map(DiffLine::Removed);
        gone.into_iter().chain(is.get(path).map(said).map(DiffLine::Added)).collect::<Vec<_>>()
    };
    paths.flat_map(line).collect()
}

/// Maps the path of every leaf to its value. List elements are keyed by mount path or name, if they have one.
fn lines(template: &Value, item: fn(&str) -> String) -> BTreeMap<String, String> {
    let mut found = BTreeMap::new();
    walk(template, String::new(), item, &mut found);
    found
}

fn walk(value: &Value, path: String, item: fn(&str) -> String, found: &mut BTreeMap<String, String>) {
    match value {
        Value::Object(fields) => {
            for (key, value) in fields.iter().filter(|(key, _)| !key.starts_with('$')) {
                walk(value, if path.is_empty() { key.clone() } else { format!("{path}.{key}") }, item, found);
            }
        }
        Value::Array(items) => {
            for (index, value) in items.iter().enumerate() {
                let name = ["mountPath", "name"].iter().find_map(|key| value[*key].as_str());
                let name = name.map_or_else(|| index.to_string(), str::to_owned);
                walk(value, format!("{path}{}", item(&name)), item, found);
            }
        }
        Value::Null => {}
        Value::String(text) => drop(found.insert(path, text.clone())),
        other => drop(found.insert(path, other.to_string())),
    }
}
