//! Parses ACLs from user input.

use menagerie_model::znodes::{Acl, change::ZnodeInputError};

/// The maximum length of the input.
const MAX_BYTES: usize = 256_000;

/// Parses one entry per line, or several separated by commas or spaces, as zkCli does.
///
/// An ID may contain both separators, as X.509 names do, so a line is only split between a complete
/// entry and another `scheme:`. Errors never quote text that may be a password.
pub fn parse_acl(text: &str) -> Result<Vec<Acl>, ZnodeInputError> {
    if text.len() > MAX_BYTES {
        return Err(ZnodeInputError::TooLong { bytes: text.len() as u64, max: MAX_BYTES as u64 });
    }
    let lines =
        text.lines().map(|line| line.trim_matches(is_separator)).filter(|line| !line.is_empty());
    lines.flat_map(split_entries).map(parse_entry).collect()
}

fn parse_entry(text: &str) -> Result<Acl, ZnodeInputError> {
    match text.parse::<Acl>() {
        Ok(entry) if entry.has_invalid_digest() => Err(ZnodeInputError::NotADigest),
        Ok(entry) => Ok(entry),
        Err(_) => Err(ZnodeInputError::bad_acl_entry(text)),
    }
}

fn is_separator(c: char) -> bool {
    c == ',' || c.is_whitespace()
}

fn split_entries(line: &str) -> Vec<&str> {
    let mut entries = Vec::new();
    let mut entry_start = 0;
    let mut offset = 0;
    let mut colons = 0;
    let mut complete_at = None;
    for chunk in line.split_inclusive(is_separator) {
        let word = chunk.trim_end_matches(is_separator);
        if !word.is_empty() {
            if let Some(end) = complete_at
                && starts_with_scheme(word)
            {
                entries.push(&line[entry_start..end]);
                entry_start = offset;
                colons = 0;
            }
            colons += word.matches(':').count();
            complete_at =
                (colons >= 2 && ends_with_permissions(word)).then_some(offset + word.len());
        }
        offset += chunk.len();
    }
    entries.push(&line[entry_start..]);
    entries
}

fn starts_with_scheme(word: &str) -> bool {
    word.split_once(':').is_some_and(|(scheme, _)| {
        !scheme.is_empty() && scheme.chars().all(|c| c.is_ascii_alphanumeric() || "_-".contains(c))
    })
}

fn ends_with_permissions(word: &str) -> bool {
    word.rsplit_once(':')
        .is_some_and(|(_, letters)| letters.chars().all(|letter| "cdrwa".contains(letter)))
}

#[cfg(test)]
mod tests {
    use super::*;

    const ENTRIES: [&str; 9] = [
        "world:anyone:cdrwa",
        "world:anyone:",
        "auth::r",
        "x509:CN=broker,O=Example:cdrwa",
        "x509:CN=Acme Inc\\, Ltd, OU=a:b, C=CN:r",
        "ip:fe80::1/64:rw",
        "sasl:kafka/host@EXAMPLE.COM:c",
        "sasl: spaced name :d",
        "digest:ann lee:xQJmxLMiHGwaqBvst5y6rkB6HQs=:rw",
    ];

    #[test]
    fn entries_parse_with_any_separator() {
        for separator in ["\n", "\r\n", ",", ", ", " ", ",\n\n"] {
            for number in 0..ENTRIES.len().pow(3) {
                let entries = [1, ENTRIES.len(), ENTRIES.len().pow(2)]
                    .map(|divisor| ENTRIES[number / divisor % ENTRIES.len()]);
                let parsed = parse_acl(&entries.join(separator)).unwrap();
                assert_eq!(
                    parsed.iter().map(ToString::to_string).collect::<Vec<_>>(),
                    entries,
                    "{separator:?}"
                );
            }
        }
    }

    #[test]
    fn password_as_digest_is_refused_without_echo() {
        for text in [
            "digest:app:hunter2:cdrwa",
            "digest:app:hunter2",
            "digest:hunter2:r",
            "digest:app:hunter2 two:r",
            "Digest:app:hunter2",
        ] {
            let error = parse_acl(text).unwrap_err();
            assert!(!format!("{error:?}").contains("hunter2"), "{text}: {error:?}");
        }
    }

    #[test]
    fn hash_length_hex_password_is_refused() {
        assert_eq!(
            parse_acl(&format!("digest:app:{}:r", "9f".repeat(32))),
            Err(ZnodeInputError::NotADigest)
        );
    }

    #[test]
    fn password_ending_like_mask_is_refused() {
        assert_eq!(parse_acl("digest:ann:hunter2:x:r"), Err(ZnodeInputError::NotADigest));
        assert!(parse_acl("digest:ann:x:r").unwrap()[0].is_masked());
    }
}
