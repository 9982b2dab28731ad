//! Diffs two pod templates line by line. Secrets are redacted, because plans are displayed, sent
//! and stored.

use std::collections::BTreeMap;

use menagerie_model::plan::DiffLine;
use serde_json::Value;

use super::custom::redact_secrets;

/// Returns the changed lines. `format_item` formats a list element's name as a path suffix.
pub(super) fn diff_lines(
    before: &Value,
    after: &Value,
    format_item: fn(&str) -> String,
) -> Vec<DiffLine> {
    let old = flatten(before, format_item);
    let new = flatten(after, format_item);
    let paths = old
        .keys()
        .chain(new.keys().filter(|path| !old.contains_key(*path)))
        .filter(|path| old.get(*path) != new.get(*path));
    let old_redacted = flatten(&redacted(before), format_item);
    let new_redacted = flatten(&redacted(after), format_item);
    let mut lines = Vec::new();
    for path in paths {
        if let Some(value) = old_redacted.get(path) {
            lines.push(DiffLine::Removed(format!("{path}: {value}")));
        }
        if let Some(value) = new_redacted.get(path) {
            lines.push(DiffLine::Added(format!("{path}: {value}")));
        }
    }
    lines
}

fn redacted(template: &Value) -> Value {
    let mut template = template.clone();
    redact_secrets(&mut template);
    template
}

/// Maps the path of every leaf to its value. List elements are keyed by mount path or name, if they
/// have one.
fn flatten(template: &Value, format_item: fn(&str) -> String) -> BTreeMap<String, String> {
    let mut leaves = BTreeMap::new();
    walk(template, String::new(), format_item, &mut leaves);
    leaves
}

fn walk(
    value: &Value,
    path: String,
    format_item: fn(&str) -> String,
    leaves: &mut BTreeMap<String, String>,
) {
    match value {
        Value::Object(fields) => {
            for (key, value) in fields.iter().filter(|(key, _)| !key.starts_with('$')) {
                let path = if path.is_empty() { key.clone() } else { format!("{path}.{key}") };
                walk(value, path, format_item, leaves);
            }
        }
        Value::Array(items) => {
            for (index, value) in items.iter().enumerate() {
                let name = ["mountPath", "name"].iter().find_map(|key| value[*key].as_str());
                let name = name.map_or_else(|| index.to_string(), str::to_owned);
                walk(value, format!("{path}{}", format_item(&name)), format_item, leaves);
            }
        }
        Value::Null => {}
        Value::String(text) => drop(leaves.insert(path, text.clone())),
        other => drop(leaves.insert(path, other.to_string())),
    }
}
