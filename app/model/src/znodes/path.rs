//! A znode's absolute path, checked by the rules of ZooKeeper's `PathUtils.validatePath` (the same
//! from 3.4 to 3.9).

use std::{cmp::Ordering, fmt};

use serde::{Deserialize, Serialize};

/// Limits of a path in a request. Reading a znode costs its length times its depth.
pub const MAX_PATH_BYTES: usize = 32_000;
pub const MAX_PATH_DEPTH: usize = 256;
/// The limit on a path's length times the number of its ancestors whose paths are held at once.
const MAX_ANCESTRY_BYTES: usize = 16 << 20;

/// An absolute path that ZooKeeper accepts.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct ZnodePath(String);

/// The reason why a path is invalid, following `PathUtils.validatePath`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum PathError {
    /// Does not start with `/`.
    NotAbsolute,
    /// Ends with `/`.
    TrailingSlash,
    /// Has an empty, `.` or `..` part.
    EmptyOrRelativePart,
    /// Has a character that ZooKeeper refuses.
    Character(char),
    /// Exceeds [`MAX_PATH_BYTES`] or [`MAX_PATH_DEPTH`].
    TooLong,
    /// Exceeds the limit of [`ZnodePath::can_hold_ancestors`].
    TooLongForItsDepth,
}

impl fmt::Display for PathError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "malformed znode path: {self:?}")
    }
}

impl ZnodePath {
    pub fn root() -> Self {
        Self("/".into())
    }

    /// Parses a path from a request. Also limits its size, and rejects characters in Java's
    /// surrogate range and private use area.
    pub fn parse_input(text: &str) -> Result<Self, PathError> {
        if text.len() > MAX_PATH_BYTES || text.matches('/').count() > MAX_PATH_DEPTH {
            return Err(PathError::TooLong);
        }
        Self::parse_exported(text)
    }

    /// Parses a path that a walk has found, for a caller that holds all of its ancestors: a cursor,
    /// or a selected znode. It may be deeper or longer than those that users can open.
    pub fn parse_exported(text: &str) -> Result<Self, PathError> {
        let path = Self::parse_imported(text)?;
        if !path.can_hold_ancestors(path.depth()) {
            return Err(PathError::TooLongForItsDepth);
        }
        Ok(path)
    }

    /// Parses the path of an imported znode. It may have any depth, so [`Self::ancestry`] isn't
    /// safe to call on it.
    pub fn parse_imported(text: &str) -> Result<Self, PathError> {
        match text.chars().find(|c| matches!(c, '\u{e000}'..='\u{efff}' | '\u{10000}'..)) {
            Some(refused) => Err(PathError::Character(refused)),
            None => Self::parse(text),
        }
    }

    /// Checks a stored path, which may predate the limits of [`Self::parse_input`].
    pub fn parse(text: &str) -> Result<Self, PathError> {
        if !text.starts_with('/') {
            return Err(PathError::NotAbsolute);
        }
        if text == "/" {
            return Ok(Self::root());
        }
        if let Some(c) = text.chars().find(|c| is_refused(*c)) {
            return Err(PathError::Character(c));
        }
        if text.ends_with('/') {
            return Err(PathError::TrailingSlash);
        }
        if text[1..].split('/').any(|part| matches!(part, "" | "." | "..")) {
            return Err(PathError::EmptyOrRelativePart);
        }
        Ok(Self(text.into()))
    }

    pub fn as_str(&self) -> &str {
        &self.0
    }

    pub fn child(&self, name: &str) -> Self {
        let parent = if self.0 == "/" { "" } else { &self.0 };
        Self([parent, "/", name].concat())
    }

    /// Returns a URL's path parameter, or the root if it is empty.
    pub const fn or_root(path: &str) -> &str {
        if path.is_empty() { "/" } else { path }
    }

    /// Returns whether a path is `/zookeeper` or below it, where ZooKeeper keeps its own znodes.
    pub fn is_reserved(path: &str) -> bool {
        path.strip_prefix("/zookeeper").is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
    }

    /// Returns the parent, or `None` for the root.
    pub fn parent(&self) -> Option<Self> {
        match self.0.rsplit_once('/')? {
            (_, "") => None,
            ("", _) => Some(Self::root()),
            (parent, _) => Some(Self(parent.into())),
        }
    }

    /// Returns whether `other` is this znode or one of its descendants.
    pub fn contains(&self, other: &Self) -> bool {
        self.contains_str(&other.0)
    }

    /// Works like [`Self::contains`], for a path that hasn't been parsed.
    pub fn contains_str(&self, other: &str) -> bool {
        self.0 == "/"
            || other
                .strip_prefix(&self.0)
                .is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
    }

    /// Returns this path after moving `from` to `to`, or `None` if it is outside `from`.
    pub fn rebase(&self, from: &Self, to: &Self) -> Option<Self> {
        if !from.contains(self) {
            return None;
        }
        let suffix = &self.0[from.as_str().trim_end_matches('/').len()..];
        let path = [to.as_str().trim_end_matches('/'), suffix.trim_end_matches('/')].concat();
        if path.is_empty() {
            return Some(Self::root());
        }
        Some(Self(path))
    }

    /// Returns the number of segments, which is zero for the root.
    pub fn depth(&self) -> usize {
        if self.0 == "/" { 0 } else { self.0.matches('/').count() }
    }

    /// Returns the last segment, which is empty for the root.
    pub fn name(&self) -> &str {
        self.0.rsplit('/').next().unwrap_or_default()
    }

    /// Returns whether the paths of `count` of its ancestors may be held in memory at once.
    pub fn can_hold_ancestors(&self, count: usize) -> bool {
        self.0.len().saturating_mul(count) <= MAX_ANCESTRY_BYTES
    }

    /// Returns every path from the root to this one, inclusive.
    pub fn ancestry(&self) -> Vec<ZnodePath> {
        let mut paths = vec![Self::root()];
        paths.extend(self.0.match_indices('/').skip(1).map(|(i, _)| Self(self.0[..i].into())));
        if self.0 != "/" {
            paths.push(self.clone());
        }
        paths
    }
}

fn is_refused(c: char) -> bool {
    c.is_control() || matches!(c, '\u{f000}'..='\u{f8ff}' | '\u{fff0}'..='\u{ffff}')
}

fn is_invisible(c: char) -> bool {
    match c {
        '\u{ad}' | '\u{61c}' | '\u{feff}' => true,
        '\u{200b}'..='\u{200f}' | '\u{2028}'..='\u{202e}' | '\u{2060}'..='\u{2069}' => true,
        _ => c.is_control() || c.is_whitespace(),
    }
}

/// Formats a name or a path so that different ones look different.
///
/// Invisible characters, direction marks and unusual spaces become codes. A space at either end of
/// a name, or beside another, becomes `␣`.
pub fn escape_invisible(text: &str) -> String {
    let mut escaped = String::with_capacity(text.len());
    for (index, c) in text.char_indices() {
        match c {
            ' ' => {
                let neighbours =
                    [text[..index].chars().next_back(), text[index + 1..].chars().next()];
                let is_between_words = neighbours
                    .iter()
                    .all(|neighbour| neighbour.is_some_and(|c| c != ' ' && c != '/'));
                escaped.push(if is_between_words { ' ' } else { '␣' });
            }
            // Escape a literal `\u{`, so that it can't be mistaken for an escape.
            '\\' if text[index..].starts_with(r"\u{") => escaped.extend(c.escape_unicode()),
            _ if c == '␣' || is_invisible(c) => escaped.extend(c.escape_unicode()),
            _ => escaped.push(c),
        }
    }
    escaped
}

impl TryFrom<String> for ZnodePath {
    type Error = PathError;
    fn try_from(text: String) -> Result<Self, PathError> {
        Self::parse(&text)
    }
}

impl From<ZnodePath> for String {
    fn from(path: ZnodePath) -> Self {
        path.0
    }
}

impl fmt::Display for ZnodePath {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

/// Returns whether a name ends like that of a sequential znode, as in queues and locks.
pub fn is_sequential(name: &str) -> bool {
    name.as_bytes().last_chunk::<10>().is_some_and(|end| end.iter().all(u8::is_ascii_digit))
}

/// Compares two absolute or two relative paths in walk order: a znode before its children, and
/// siblings by name.
pub fn cmp_walk_order(a: &str, b: &str) -> Ordering {
    a.split('/').cmp(b.split('/'))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parse_follows_zookeeper_rules() {
        assert_eq!(ZnodePath::parse("a"), Err(PathError::NotAbsolute));
        assert_eq!(ZnodePath::parse("/a/"), Err(PathError::TrailingSlash));
        assert_eq!(ZnodePath::parse("/a//b"), Err(PathError::EmptyOrRelativePart));
        assert_eq!(ZnodePath::parse("/a/../b"), Err(PathError::EmptyOrRelativePart));
        assert_eq!(ZnodePath::parse("/a\u{0}"), Err(PathError::Character('\u{0}')));
        assert!(ZnodePath::parse("/a b/ü").is_ok());
    }

    #[test]
    fn input_is_limited_in_length_depth_and_characters() {
        assert!(ZnodePath::parse_input(&"/a".repeat(MAX_PATH_DEPTH)).is_ok());
        assert_eq!(
            ZnodePath::parse_input(&"/a".repeat(MAX_PATH_DEPTH + 1)),
            Err(PathError::TooLong)
        );
        assert_eq!(
            ZnodePath::parse_input(&format!("/{}", "a".repeat(MAX_PATH_BYTES))),
            Err(PathError::TooLong)
        );
        assert_eq!(ZnodePath::parse_input("/\u{1f600}"), Err(PathError::Character('\u{1f600}')));
    }

    #[test]
    fn exported_path_is_limited_by_length_times_depth() {
        assert!(ZnodePath::parse_exported(&"/a".repeat(2_000)).is_ok());
        assert!(ZnodePath::parse_exported(&format!("/{}", "a".repeat(MAX_PATH_BYTES))).is_ok());
        assert_eq!(
            ZnodePath::parse_exported(&"/a".repeat(3_000)),
            Err(PathError::TooLongForItsDepth)
        );
    }

    #[test]
    fn escape_marks_ambiguous_spaces() {
        let cases = [
            ("/a b", "/a b"),
            ("/blue ", "/blue␣"),
            ("/a / b", "/a␣/␣b"),
            ("a  b", "a␣␣b"),
            ("a\u{a0}", r"a\u{a0}"),
            ("␣", r"\u{2423}"),
        ];
        for (name, escaped) in cases {
            assert_eq!(escape_invisible(name), escaped);
        }
    }

    #[test]
    fn escape_distinguishes_literal_escape_codes() {
        assert_eq!(escape_invisible(r"a\u{a0}"), r"a\u{5c}u{a0}");
        assert_eq!(escape_invisible(r"DOMAIN\user"), r"DOMAIN\user");
    }

    #[test]
    fn ancestry_starts_at_root() {
        let path = |t: &str| ZnodePath::parse(t).unwrap();
        assert_eq!(path("/a/b").ancestry(), [path("/"), path("/a"), path("/a/b")]);
        assert_eq!(path("/").ancestry(), [path("/")]);
        assert_eq!(path("/").child("x"), path("/x"));
        assert_eq!(
            [path("/a/b").parent(), path("/a").parent(), path("/").parent()],
            [Some(path("/a")), Some(path("/")), None]
        );
        assert_eq!([path("/a/b").depth(), path("/a").depth(), path("/").depth()], [2, 1, 0]);
    }

    #[test]
    fn path_contains_itself_and_descendants() {
        let contains = |parent: &str, other: &str| {
            ZnodePath::parse(parent).unwrap().contains(&ZnodePath::parse(other).unwrap())
        };
        assert!(contains("/", "/a") && contains("/a", "/a") && contains("/a", "/a/b"));
        assert!(!contains("/a", "/ab") && !contains("/a/b", "/a") && !contains("/a", "/"));
    }

    #[test]
    fn paths_sort_in_walk_order() {
        let mut paths = ["a-b", "b", "a/c", "", "a", "a/b/c"];
        paths.sort_by(|a, b| cmp_walk_order(a, b));
        assert_eq!(paths, ["", "a", "a/b/c", "a/c", "a-b", "b"]);
    }
}
