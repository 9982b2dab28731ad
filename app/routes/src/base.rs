//! The path below which the panel is, as `/tools/menagerie`, for those who have it behind a proxy with others. One for the whole process: the server is told it at
//! start, the browser by the document.

use std::sync::OnceLock;

static BASE: OnceLock<String> = OnceLock::new();

/// Tells it, once and before any page is made.
pub fn set_base(path: &str) {
    // A second one would come from another panel in this process, which only tests have, and none of them a base.
    let _ = BASE.set(path.trim_end_matches('/').to_owned());
}

/// What stands before every address; nothing where the panel has a host of its own.
pub fn base() -> &'static str {
    BASE.get().map_or("", String::as_str)
}

/// An address as it is below the base. One that is elsewhere stays as it is: some proxies take the base away.
pub fn below_base(address: &str) -> &str {
    without(base(), address)
}

/// The base at the beginning of an address, if it is there, and the rest.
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
    fn only_the_whole_base_is_taken_away() {
        let cases = [("/a/b/audit?q=1", "/audit?q=1"), ("/a/b", "/"), ("/a/b/", "/"), ("/a/bc", "/a/bc"), ("/audit", "/audit")];
        for (address, below) in cases {
            assert_eq!(without("/a/b", address), below);
            assert_eq!(without("", address), address);
        }
    }
}
