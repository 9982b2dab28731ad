//! BookKeeper's ledger metadata: a version line, then `LedgerMetadataFormat` as text (version 2) or
//! length-delimited protobuf (version 3).

use super::{
    lines::Lines,
    message::{
        Kind::{Enum, Message, Plain, Secret, Time},
        Schema, write,
    },
    number::MaybeTimestamp,
    wire::read_delimited,
};
use crate::decode::as_text;

const LEDGER: Schema = &[
    (1, "quorumSize", Plain),
    (2, "ensembleSize", Plain),
    (3, "length", Plain),
    (4, "lastEntryId", Plain),
    (5, "state", Enum(&["", "OPEN", "IN_RECOVERY", "CLOSED"])),
    (6, "segment", Message(&[(1, "ensembleMember", Plain), (2, "firstEntryId", Plain)])),
    (7, "digestType", Enum(&["", "CRC32", "HMAC", "CRC32C", "DUMMY"])),
    (8, "password", Secret),
    (9, "ackQuorumSize", Plain),
    (10, "ctime", Time),
    (11, "customMetadata", Message(&[(1, "key", Plain), (2, "value", Plain)])),
];

pub fn decode(_: &str, bytes: &[u8]) -> Option<String> {
    let (version, metadata) =
        bytes.strip_prefix(b"BookieMetadataFormatVersion\t")?.split_at_checked(2)?;
    let mut lines = Lines::default();
    match version {
        b"2\n" => as_text(metadata)?.lines().for_each(|line| add_text_line(&mut lines, line)),
        b"3\n" => {
            let (message, _) = read_delimited(metadata).filter(|(_, rest)| rest.is_empty())?;
            write(&mut lines, 0, message, LEDGER)?;
        }
        _ => return None,
    }
    lines.into_text(true)
}

/// Copies a line, masking the password and formatting the time.
fn add_text_line(lines: &mut Lines, line: &str) {
    match line.split_once(": ") {
        Some(("password", _)) => lines.add(0, format_args!("password: ***")),
        Some(("ctime", time)) if let Ok(time) = time.parse() => {
            lines.add(0, format_args!("ctime: {}", MaybeTimestamp(time)))
        }
        _ => lines.add(0, format_args!("{line}")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Both written by BookKeeper 4.16.6.
    #[test]
    fn ledger_shows_time_and_masks_password() {
        let binary = hex::decode(include_str!("fixtures/bookkeeper-3.hex").trim()).unwrap();
        for bytes in [binary.as_slice(), include_bytes!("fixtures/bookkeeper-2.txt")] {
            let text = decode("/ledgers/00/0000/L0005", bytes).unwrap();
            for line in [
                "ensembleSize: 2",
                "lastEntryId: -1",
                "state: OPEN",
                "ctime: 1700000000000 (2023-11-14 22:13:20 UTC)",
                "password: ***",
            ] {
                assert!(text.lines().any(|text| text == line), "{line}\n{text}");
            }
            assert!(
                text.contains("bookie-1:3181")
                    && text.contains("pulsar")
                    && !text.contains("secret"),
                "{text}"
            );
        }
        assert_eq!(decode("/ledgers", &binary[..binary.len() - 1]), None);
        assert_eq!(decode("/ledgers", b"BookieMetadataFormatVersion\t1\n2\n"), None);
    }
}
