//! Diffs and merges concurrent edits of a znode's text.

use diffy::{Line, create_patch, merge};
use menagerie_model::plan::DiffLine;
use menagerie_view::znodes::change::conflict::Conflict;
use menagerie_zookeeper::decode::is_json;

use crate::znodes::indent;

/// Longer texts are not compared, because the diff would be too long to read in a browser.
const MAX_DIFF_BYTES: usize = 64 * 1024;

/// Describes the conflict between the `current` text and the user's `edited` one. `base` is the
/// text that the user started from, if still known.
pub fn conflict(version: i32, base: Option<&str>, current: &str, edited: &str) -> Conflict {
    let base = base.filter(|base| base.len() <= MAX_DIFF_BYTES);
    let merged = base
        .and_then(|base| merge(base, edited, current).ok())
        .filter(|merged| merged != edited && merged != current);
    Conflict {
        version,
        theirs: base.map(|base| diff_lines(base, current)).unwrap_or_default(),
        ours: diff_lines(current, edited),
        merged,
    }
}

/// Returns the differing lines with some context. JSON is pretty-printed first, so that it is
/// compared field by field.
pub fn diff_lines(old: &str, new: &str) -> Vec<DiffLine> {
    if old.len().max(new.len()) > MAX_DIFF_BYTES {
        return Vec::new();
    }
    let (old, new) = if is_json(old) && is_json(new) {
        (indent::json(old), indent::json(new))
    } else {
        (old.to_owned(), new.to_owned())
    };
    let patch = create_patch(&old, &new);
    let mut all = Vec::new();
    for (index, hunk) in patch.hunks().iter().enumerate() {
        if index > 0 {
            all.push(DiffLine::Same("⋯".into()));
        }
        all.extend(hunk.lines().iter().map(to_diff_line));
    }
    all
}

fn to_diff_line(line: &Line<'_, str>) -> DiffLine {
    let (Line::Context(text) | Line::Delete(text) | Line::Insert(text)) = line;
    let text = text.trim_end_matches(['\n', '\r']).to_owned();
    match line {
        Line::Context(_) => DiffLine::Same(text),
        Line::Delete(_) => DiffLine::Removed(text),
        Line::Insert(_) => DiffLine::Added(text),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn separate_edits_are_merged() {
        let result = conflict(15, Some("a\nb\nc\nd\ne\n"), "A\nb\nc\nd\ne\n", "a\nb\nc\nd\nE\n");
        assert_eq!(result.merged.as_deref(), Some("A\nb\nc\nd\nE\n"));
        assert_eq!(
            result.theirs[..2],
            [DiffLine::Removed("a".into()), DiffLine::Added("A".into())]
        );
        assert_eq!(result.ours.iter().filter(|line| !matches!(line, DiffLine::Same(_))).count(), 4);
    }

    #[test]
    fn edits_of_the_same_line_are_not_merged() {
        assert_eq!(conflict(2, Some("a"), "b", "c").merged, None);
        assert_eq!(conflict(2, None, "b", "c").theirs, []);
    }

    #[test]
    fn single_line_json_is_compared_by_field() {
        let result = conflict(2, None, r#"{"a":1,"b":2}"#, r#"{"a":1,"b":3}"#);
        let changed: Vec<_> =
            result.ours.iter().filter(|line| !matches!(line, DiffLine::Same(_))).collect();
        assert_eq!(
            changed,
            [&DiffLine::Removed("  \"b\": 2".into()), &DiffLine::Added("  \"b\": 3".into())]
        );
    }
}
