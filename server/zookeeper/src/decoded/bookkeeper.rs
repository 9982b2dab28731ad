//! BookKeeper's ledger metadata: a version line, then `LedgerMetadataFormat` as text (version 2) or length-delimited protobuf (version 3).

use super::{
    lines::Lines,
    message::{
        Kind::{Message, Plain, Secret, Time, Word},
        Names, write,
    },
    number::Timed,
    wire::delimited,
};
use crate::decoded::readable;

const LEDGER: Names = &[
    (1, "quorumSize", Plain),
    (2, "ensembleSize", Plain),
    (3, "length", Plain),
    (4, "lastEntryId", Plain),
    (5, "state", Word(&["", "OPEN", "IN_RECOVERY", "CLOSED"])),
    (6, "segment", Message(&[(1, "ensembleMember", Plain), (2, "firstEntryId", Plain)])),
    (7, "digestType", Word(&["", "CRC32", "HMAC", "CRC32C", "DUMMY"])),
    (8, "password", Secret),
    (9, "ackQuorumSize", Plain),
    (10, "ctime", Time),
    (11, "customMetadata", Message(&[(1, "key", Plain), (2, "value", Plain)])),
];

pub fn decoded(_: &str, bytes: &[u8]) -> Option<String> {
    let (version, metadata) = bytes.strip_prefix(b"BookieMetadataFormatVersion\t")?.split_at_checked(2)?;
    let mut lines = Lines::default();
    match version {
        b"2\n" => readable(metadata)?.lines().for_each(|line| written(&mut lines, line)),
        b"3\n" => {
            let (message, _) = delimited(metadata).filter(|(_, rest)| rest.is_empty())?;
            write(&mut lines, 0, message, LEDGER)?;
        }
        _ => return None,
    }
    lines.into_text(true)
}

/// Copies a line, masking the password and formatting the time.
fn written(lines: &mut Lines, line: &str) {
    match line.split_once(": ") {
        Some(("password", _)) => lines.add(0, format_args!("password: ***")),
        Some(("ctime", time)) if let Ok(time) = time.parse() => lines.add(0, format_args!("ctime: {}", Timed(time))),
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
            let told = decoded("/ledgers/00/0000/L0005", bytes).unwrap();
            for line in
                ["ensembleSize: 2", "lastEntryId: -1", "state: OPEN", "ctime: 1700000000000 (2023-11-14 22:13:20 UTC)", "password: ***"]
            {
                assert!(told.lines().any(|told| told == line), "{line}\n{told}");
            }
            assert!(told.contains("bookie-1:3181") && told.contains("pulsar") && !told.contains("secret"), "{told}");
        }
        assert_eq!(decoded("/ledgers", &binary[..binary.len() - 1]), None);
        assert_eq!(decoded("/ledgers", b"BookieMetadataFormatVersion\t1\n2\n"), None);
    }
}
