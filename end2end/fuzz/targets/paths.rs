//! Fuzzes znode paths. The input has up to three lines: a path, and the source and target of a
//! move.

#![no_main]

use menagerie_model::znodes::{MAX_PATH_BYTES, MAX_PATH_DEPTH, ZnodePath, escape_invisible};
use menagerie_view::znodes::pasted::extract_path;

libfuzzer_sys::fuzz_target!(|text: &str| {
    if let Some(path) = extract_path(text) {
        assert_eq!(ZnodePath::parse(path.as_str()), Ok(path));
    }
    assert_eq!(unescape(&escape_invisible(text)), text, "two names look the same");

    let paths: Vec<ZnodePath> = text.split('\n').take(3).filter_map(check_parse).collect();
    paths.iter().for_each(check_relatives);
    if let [path, from, to] = &paths[..] {
        check_move(path, from, to);
    }
});

fn check_parse(text: &str) -> Option<ZnodePath> {
    let is_within_limits =
        text.len() <= MAX_PATH_BYTES && text.matches('/').count() <= MAX_PATH_DEPTH;
    let parsed = ZnodePath::parse_input(text).ok();
    assert_eq!(parsed.is_some(), is_within_limits && is_valid_for_zookeeper(text));
    let path = parsed?;
    assert_eq!(path.as_str(), text);
    assert_eq!(extract_path(text).as_ref(), Some(&path));
    Some(path)
}

/// Applies ZooKeeper's path rules, which work on UTF-16 code units.
fn is_valid_for_zookeeper(text: &str) -> bool {
    let Some(names) = text.strip_prefix('/') else { return false };
    let has_valid_names =
        names.is_empty() || names.split('/').all(|name| !["", ".", ".."].contains(&name));
    has_valid_names
        && text
            .encode_utf16()
            .all(|unit| matches!(unit, 0x20..0x7f | 0xa0..0xd800 | 0xf900..0xfff0))
}

fn check_relatives(path: &ZnodePath) {
    let ancestry = path.ancestry();
    assert_eq!(ancestry.len(), path.depth() + 1);
    assert_eq!(ancestry.last(), Some(path));
    for pair in ancestry.windows(2) {
        let parent = &pair[0];
        let child = &pair[1];
        assert_eq!(child.parent().as_ref(), Some(parent));
        assert_eq!(&parent.child(child.name()), child);
        assert!(parent.contains(path) && !child.contains(parent));
    }
}

fn check_move(path: &ZnodePath, from: &ZnodePath, to: &ZnodePath) {
    let moved = path.rebase(from, to);
    assert_eq!(moved.is_some(), path.ancestry().contains(from));
    if let Some(moved) = moved {
        assert!(is_valid_for_zookeeper(moved.as_str()));
        assert_eq!(moved.rebase(to, from).as_ref(), Some(path));
    }
}

/// Decodes a displayed name as a user would read it. If this always round-trips, no two names look
/// the same.
fn unescape(escaped: &str) -> String {
    let escaped = escaped.replace('␣', " ");
    let mut parts = escaped.split(r"\u{");
    let mut name = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        match part.split_once('}').and_then(|(code, rest)| {
            Some((char::from_u32(u32::from_str_radix(code, 16).ok()?)?, rest))
        }) {
            Some((character, rest)) => {
                name.push(character);
                name.push_str(rest);
            }
            None => name.extend([r"\u{", part]),
        }
    }
    name
}
