//! Finds what names have in common apart from their numbers and IDs.

/// A word of the letters `a` to `f` counts as an ID from this length on, or as a part of a UUID.
const MIN_HEX_ID_LEN: usize = 8;
const UUID_PART_LEN: usize = 4;

/// Replaces each number or ID with `*`, and several in a row with one.
pub fn pattern_of(name: &str) -> String {
    let mut pattern = String::with_capacity(name.len());
    // The separators since the last word.
    let mut separators = "";
    let mut rest = name;
    while !rest.is_empty() {
        let (word, after) =
            rest.split_at(rest.find(|c: char| !c.is_ascii_alphanumeric()).unwrap_or(rest.len()));
        let follows_id = pattern.ends_with('*');
        match fixed_start(word, follows_id) {
            Some("") if follows_id => {}
            Some(start) => pattern.extend([separators, start, "*"]),
            None => pattern.extend([separators, word]),
        }
        (separators, rest) =
            after.split_at(after.find(|c: char| c.is_ascii_alphanumeric()).unwrap_or(after.len()));
    }
    pattern + separators
}

/// Returns the part of a word before its number, which is empty for an ID. Returns `None` for an
/// ordinary word.
fn fixed_start(word: &str, follows_id: bool) -> Option<&str> {
    let is_hex = word.bytes().all(|byte| byte.is_ascii_hexdigit());
    let continues_uuid = follows_id && word.len() == UUID_PART_LEN;
    if is_hex && (word.len() >= MIN_HEX_ID_LEN || continues_uuid) {
        return Some("");
    }
    let (start, number) = word.split_at(word.find(|c: char| c.is_ascii_digit())?);
    let is_numbered = !follows_id && number.bytes().all(|byte| byte.is_ascii_digit());
    if is_numbered { Some(start) } else { Some("") }
}

#[cfg(test)]
mod tests {
    use proptest::{prelude::*, test_runner::RngSeed};

    use super::*;

    #[test]
    fn names_of_common_clients_have_short_patterns() {
        for (name, expected) in [
            ("_c_0e1f7c52-face-4b1a-9d3e-5a6b7c8d9e0f-lock-0000000412", "_c_*-lock-*"),
            ("4f0c2d9be1a84f6c9a7d3b5e8c1f2a60__lock__0000000007", "*__lock__*"),
            ("log-0000018233", "log-*"),
            ("202701_4_9_1", "*"),
            ("10.20.4.18:8080", "*"),
            ("worker17", "worker*"),
            ("api-7d9f8b6c5-x2x4z", "api-*"),
            ("订单-12.json", "订单-*.json"),
            ("cafe", "cafe"),
            ("__consumer_offsets_", "__consumer_offsets_"),
        ] {
            assert_eq!(pattern_of(name), expected);
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(74), failure_persistence: None, ..ProptestConfig::default() })]

        #[test]
        fn pattern_has_no_digit_and_is_no_longer_than_its_name(name in "[a-h0-9*_é-]{0,24}") {
            let pattern = pattern_of(&name);
            prop_assert!(pattern.len() <= name.len() && !pattern.contains(|c: char| c.is_ascii_digit()), "{pattern}");
        }
    }
}
