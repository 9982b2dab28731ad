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
    let redacted = |template: &Value| {
        let mut template = template.clone();
        redact_secrets(&mut template);
        flatten(&template, format_item)
    };
    let old_redacted = redacted(before);
    let new_redacted = redacted(after);
    let line = |path: &String| {
        let format_line = |value: &String| format!("{path}: {value}");
        let removed = old_redacted.get(path).map(format_line).map(DiffLine::Removed);
        removed
            .into_iter()
            .chain(new_redacted.get(path).map(format_line).map(DiffLine::Added))
            .collect::<Vec<_>>()
    };
    paths.flat_map(line).collect()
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
                walk(
                    value,
                    if path.is_empty() { key.clone() } else { format!("{path}.{key}") },
                    format_item,
                    leaves,
                );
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
