//! Diffs and merges concurrent edits of a znode's text.

use diffy::{Line, create_patch, merge};
use menagerie_model::{plan::DiffLine, znode::change::Conflict};
use menagerie_zookeeper::decoded::is_json;

use super::super::indent;

/// Longer texts are not compared, because the diff would be too long to read in a browser.
const LONGEST: usize = 64 * 1024;

/// Describes the conflict between the `current` text and the user's `edited` one. `base` is the text that the user started from, if still
/// known.
pub fn conflict(version: i32, was: Option<&str>, now: &str, own: &str) -> Conflict {
    let was = was.filter(|was| was.len() <= LONGEST);
    let merged = was.and_then(|was| merge(was, own, now).ok()).filter(|merged| merged != own && merged != now);
    Conflict { version, theirs: was.map_or_else(Vec::new, |was| lines(was, now)), own: lines(now, own), merged }
}

/// Returns the differing lines with some context. JSON is pretty-printed first, so that it is compared field by field.
fn lines(old: &str, new: &str) -> Vec<DiffLine> {
    if old.len().max(new.len()) > LONGEST {
        return Vec::new();
    }
    let shown = |text: &str| if is_json(old) && is_json(new) { indent::json(text) } else { text.to_owned() };
    let (old, new) = (shown(old), shown(new));
    let patch = create_patch(&old, &new);
    let mut all = Vec::new();
    for (index, hunk) in patch.hunks().iter().enumerate() {
        if index > 0 {
            all.push(DiffLine::Same("⋯".into()));
        }
        let text = |line: &str| line.trim_end_matches(['\n', '\r']).to_owned();
        all.extend(hunk.lines().iter().map(|line| match line {
            Line::Context(line) => DiffLine::Same(text(line)),
            Line::Delete(line) => DiffLine::Removed(text(line)),
            Line::Insert(line) => DiffLine::Added(text(line)),
        }));
    }
    all
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn separate_edits_are_merged() {
        let found = conflict(15, Some("a\nb\nc\nd\ne\n"), "A\nb\nc\nd\ne\n", "a\nb\nc\nd\nE\n");
        assert_eq!(found.merged.as_deref(), Some("A\nb\nc\nd\nE\n"));
        assert_eq!(found.theirs[..2], [DiffLine::Removed("a".into()), DiffLine::Added("A".into())]);
        assert_eq!(found.own.iter().filter(|line| !matches!(line, DiffLine::Same(_))).count(), 4);
    }

    #[test]
    fn edits_of_the_same_line_are_not_merged() {
        assert_eq!(conflict(2, Some("a"), "b", "c").merged, None);
        assert_eq!(conflict(2, None, "b", "c").theirs, []);
    }

    #[test]
    fn single_line_json_is_compared_by_field() {
        let found = conflict(2, None, r#"{"a":1,"b":2}"#, r#"{"a":1,"b":3}"#);
        let changed: Vec<_> = found.own.iter().filter(|line| !matches!(line, DiffLine::Same(_))).collect();
        assert_eq!(changed, [&DiffLine::Removed("  \"b\": 2".into()), &DiffLine::Added("  \"b\": 3".into())]);
    }
}
