//! The base path, such as `/tools/menagerie`, for installations that share a host behind a proxy.
//!
//! It is global to the process. The server sets it at startup, and the browser reads it from the document.

use std::sync::OnceLock;

static BASE: OnceLock<String> = OnceLock::new();

/// Sets the base path. Call it once, before any page is rendered.
pub fn set_base(path: &str) {
    // Ignore a second call. Only tests run several servers in one process, and none of those has a base path.
    let _ = BASE.set(path.trim_end_matches('/').to_owned());
}

/// Returns the prefix of every URL. Empty if Menagerie has its own host.
pub fn base() -> &'static str {
    BASE.get().map_or("", String::as_str)
}

/// Removes the base path from a URL. A URL without it is unchanged, because some proxies strip it.
pub fn below_base(address: &str) -> &str {
    without(base(), address)
}

/// Splits a URL into its base path, which is empty if absent, and the rest.
pub fn parted(address: &str) -> (&str, &str) {
    parted_at(base(), address)
}

fn without<'a>(base: &str, address: &'a str) -> &'a str {
    match parted_at(base, address) {
        (_, "") => "/",
        (_, rest) => rest,
    }
}

fn parted_at<'a>(base: &str, address: &'a str) -> (&'a str, &'a str) {
    let is_whole = address.strip_prefix(base).is_some_and(|rest| rest.is_empty() || rest.starts_with(['/', '?']));
    address.split_at(if is_whole { base.len() } else { 0 })
}

#[cfg(test)]
mod tests {
    use super::without;

    #[test]
    fn base_is_stripped_only_at_segment_boundary() {
        let cases = [("/a/b/audit?q=1", "/audit?q=1"), ("/a/b", "/"), ("/a/b/", "/"), ("/a/bc", "/a/bc"), ("/audit", "/audit")];
        for (address, below) in cases {
            assert_eq!(without("/a/b", address), below);
            assert_eq!(without("", address), address);
        }
    }
}
