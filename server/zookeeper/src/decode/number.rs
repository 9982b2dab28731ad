//! Decodes single numbers: millisecond timestamps, and Java's big-endian integers of four or eight
//! bytes.

use std::fmt::{Display, Formatter, Result};

use chrono::DateTime;

use crate::decode::as_text;

/// Plausible timestamps, from 2001 to 2100.
const TIMESTAMP_RANGE_MS: std::ops::Range<i64> = 1_000_000_000_000..4_102_444_800_000;

/// A number that is displayed with its UTC time if it is a plausible timestamp.
pub struct MaybeTimestamp(pub i64);

impl Display for MaybeTimestamp {
    fn fmt(&self, f: &mut Formatter) -> Result {
        match DateTime::from_timestamp_millis(self.0) {
            Some(time) if TIMESTAMP_RANGE_MS.contains(&self.0) => write!(f, "{} ({time})", self.0),
            _ => write!(f, "{}", self.0),
        }
    }
}

/// Parses text that consists only of a plausible millisecond timestamp.
pub fn parse_millis(text: &str) -> Option<i64> {
    text.parse().ok().filter(|value| TIMESTAMP_RANGE_MS.contains(value))
}

/// Parses eight big-endian bytes as a plausible millisecond timestamp.
pub fn millis_from_bytes(bytes: &[u8]) -> Option<i64> {
    bytes.try_into().ok().map(i64::from_be_bytes).filter(|value| TIMESTAMP_RANGE_MS.contains(value))
}

/// Decodes milliseconds since the Unix epoch, stored as text or as eight bytes.
pub fn decode_time(_: &str, bytes: &[u8]) -> Option<String> {
    let value = millis_from_bytes(bytes).or_else(|| parse_millis(as_text(bytes)?.trim()))?;
    Some(format!("{}\n", MaybeTimestamp(value)))
}

/// Decodes a small integer of four or eight bytes. A large one could just as well be other data.
pub fn decode_number(_: &str, bytes: &[u8]) -> Option<String> {
    let value = match bytes.len() {
        4 => bytes.try_into().ok().map(u32::from_be_bytes).filter(|value| value >> 16 == 0)?.into(),
        8 => bytes.try_into().ok().map(u64::from_be_bytes).filter(|value| value >> 40 == 0)?,
        _ => return None,
    };
    Some(format!("{value}\n"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn timestamp_shows_millis_and_date() {
        let expected = Some("1700000000000 (2023-11-14 22:13:20 UTC)\n".to_owned());
        assert_eq!(decode_time("/a", b"1700000000000\n"), expected);
        assert_eq!(decode_time("/a", &1_700_000_000_000_i64.to_be_bytes()), expected);
        for other in
            [&b"1700000000"[..], b"17000000000000", b"2181", b"", b"1700000000000 a", &[0xff; 8]]
        {
            assert_eq!(decode_time("/a", other), None, "{other:?}");
        }
    }

    #[test]
    fn counter_is_decoded_but_hash_is_not() {
        assert_eq!(decode_number("/a", &7_u32.to_be_bytes()).as_deref(), Some("7\n"));
        assert_eq!(decode_number("/a", &70_000_u64.to_be_bytes()).as_deref(), Some("70000\n"));
        for other in [&[0x1f; 4][..], &[0x1f; 8], &7_u64.to_le_bytes(), &[0, 0, 1], b""] {
            assert_eq!(decode_number("/a", other), None, "{other:?}");
        }
    }
}
