//! The base path, such as `/tools/menagerie`, for installations that share a host behind a proxy.
//!
//! It is global to the process. The server sets it at startup, and the browser reads it from the
//! document.

use std::sync::OnceLock;

static BASE: OnceLock<String> = OnceLock::new();

/// Sets the base path. Call it once, before any page is rendered.
pub fn set_base(path: &str) {
    // Ignore a second call. Only tests run several servers in one process, and none of those has a
    // base path.
    let _ = BASE.set(path.trim_end_matches('/').to_owned());
}

/// Returns the prefix of every URL. Empty if Menagerie has its own host.
pub fn base() -> &'static str {
    BASE.get().map_or("", String::as_str)
}

/// Removes the base path from a URL. A URL without it is unchanged, because some proxies strip it.
pub fn strip_base(url: &str) -> &str {
    strip_prefix(base(), url)
}

/// Splits a URL into its base path, which is empty if absent, and the rest.
pub fn split_base(url: &str) -> (&str, &str) {
    split_prefix(base(), url)
}

fn strip_prefix<'a>(base: &str, url: &'a str) -> &'a str {
    match split_prefix(base, url) {
        (_, "") => "/",
        (_, rest) => rest,
    }
}

fn split_prefix<'a>(base: &str, url: &'a str) -> (&'a str, &'a str) {
    let has_base =
        url.strip_prefix(base).is_some_and(|rest| rest.is_empty() || rest.starts_with(['/', '?']));
    url.split_at(if has_base { base.len() } else { 0 })
}

#[cfg(test)]
mod tests {
    use super::strip_prefix;

    #[test]
    fn base_is_stripped_only_at_segment_boundary() {
        let cases = [
            ("/a/b/audit?q=1", "/audit?q=1"),
            ("/a/b", "/"),
            ("/a/b/", "/"),
            ("/a/bc", "/a/bc"),
            ("/audit", "/audit"),
        ];
        for (url, expected) in cases {
            assert_eq!(strip_prefix("/a/b", url), expected);
            assert_eq!(strip_prefix("", url), url);
        }
    }
}
