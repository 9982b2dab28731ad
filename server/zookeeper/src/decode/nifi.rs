//! Decodes the state of a NiFi component: version 1, an entry count, then keys and values, each
//! preceded by a presence flag.

use super::{
    lines::{Lines, quote_if_empty},
    number::{MaybeTimestamp, parse_millis},
    utf,
};

/// Renders one line per entry.
pub fn decode(path: &str, bytes: &[u8]) -> Option<String> {
    path.rsplit('/').nth(1).filter(|parent| *parent == "components")?;
    let (count, mut rest) = bytes.strip_prefix(&[1])?.split_first_chunk()?;
    let count = u32::from_be_bytes(*count);
    let mut lines = Lines::default();
    lines.add(0, format_args!("state ({count})"));
    for _ in 0..count {
        let (key, after) = read_nullable(rest)?;
        let (value, after) = read_nullable(after)?;
        match parse_millis(&value) {
            Some(time) if key.to_ascii_lowercase().contains("time") => {
                lines.add(1, format_args!("{key}: {}", MaybeTimestamp(time)))
            }
            _ => lines.add(1, format_args!("{}: {}", quote_if_empty(&key), quote_if_empty(&value))),
        }
        rest = after;
    }
    if rest.is_empty() { lines.into_text(true) } else { None }
}

fn read_nullable(bytes: &[u8]) -> Option<(String, &[u8])> {
    match bytes.split_first()? {
        (0, rest) => Some(("null".into(), rest)),
        (1, rest) => utf::read_string(rest),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const PATH: &str = "/nifi/components/a";

    /// Written by NiFi 1.28.1.
    fn sample() -> Vec<u8> {
        hex::decode(include_str!("fixtures/nifi.hex").trim()).unwrap()
    }

    #[test]
    fn state_shows_one_line_per_entry() {
        let expected = "state (3)\n  listing.timestamp: 1700000000000 (2023-11-14 22:13:20 UTC)\n  \
            id.0: /in/ü中😀.csv\n  cursor: null\n";
        assert_eq!(decode(PATH, &sample()).as_deref(), Some(expected));
        assert_eq!(decode(PATH, &[1, 0, 0, 0, 0]).as_deref(), Some("state (0)\n"));
    }

    #[test]
    fn path_count_and_length_must_match() {
        assert_eq!(decode("/nifi/a", &sample()), None);
        assert_eq!(decode(PATH, &[sample(), vec![0]].concat()), None);
        assert_eq!(decode(PATH, &[1, 0xff, 0xff, 0xff, 0xff, 0, 0]), None);
    }
}
