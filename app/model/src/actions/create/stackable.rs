//! The quantity formats and derived values of the Stackable operator (26.7), according to its
//! documented schema.
//!
//! If the operator can't parse a value, it creates nothing and reports the error only in its own
//! log.

use crate::kubernetes::quantity::Quantity;

/// The only role group. Scaling needs its name.
pub const ROLE_GROUP: &str = "default";
/// The operator accepts 40 characters, but from 38 on it truncates the StatefulSet's name, which is
/// needed to find the volumes.
pub const MAX_NAME_LEN: u8 = 37;
/// The operator always sets the heap to four fifths of the memory.
const HEAP_SHARE: (u64, u64) = (4, 5);

/// Returns the name of the StatefulSet that the operator creates. Services and claims are named
/// after it.
pub fn stateful_set_name(cluster: &str) -> String {
    format!("{cluster}-server-{ROLE_GROUP}")
}

/// Formats memory in whole MiB, because the operator only parses numbers with a binary unit.
pub fn format_memory(input: &str) -> String {
    Quantity::parse(input).map_or_else(|| input.to_owned(), |amount| format!("{}Mi", amount.mib()))
}

/// Returns the heap of a member in MiB.
pub fn heap_mb(memory: Quantity) -> u32 {
    u32::try_from(memory.mib().saturating_mul(HEAP_SHARE.0) / HEAP_SHARE.1).unwrap_or(u32::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn memory_is_sent_with_a_binary_unit() {
        for (input, expected) in [
            ("1Gi", "1024Mi"),
            ("512Mi", "512Mi"),
            ("500M", "476Mi"),
            ("1e9", "953Mi"),
            ("0.5Gi", "512Mi"),
        ] {
            assert_eq!(format_memory(input), expected);
        }
    }

    #[test]
    fn heap_is_four_fifths_of_memory() {
        assert_eq!(Quantity::parse("512Mi").map(heap_mb), Some(409));
    }
}
