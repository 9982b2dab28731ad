//! ClickHouse's replicated tables: entries of the log and of a replica's queue, and the headers of
//! parts.

use super::{lines::Lines, wire::read_varint};
use crate::decode::as_text;

/// The action keywords of log entries, with the type that ClickHouse reports for each.
const ACTIONS: [(&str, &str); 12] = [
    ("get", "GET_PART"),
    ("attach", "ATTACH_PART"),
    ("merge", "MERGE_PARTS"),
    ("mutate", "MUTATE_PART"),
    ("drop", "DROP_RANGE or DROP_PART"),
    ("detach", "DROP_RANGE or DROP_PART"),
    ("alter", "ALTER_METADATA"),
    ("clear_column", "CLEAR_COLUMN"),
    ("clear_index", "CLEAR_INDEX"),
    ("REPLACE_RANGE", "REPLACE_RANGE"),
    ("clone_part_from_shard", "CLONE_PART_FROM_SHARD"),
    ("sync_pinned_part_uuids", "SYNC_PINNED_PART_UUIDS"),
];

/// Decodes a log entry, annotating its type and part names.
pub fn decode_entry(_: &str, bytes: &[u8]) -> Option<String> {
    let [b'1'..=b'7', b'\n', ..] = bytes.strip_prefix(b"format version: ")? else { return None };
    let mut rest = as_text(bytes)?.lines().peekable();
    let mut lines = Lines::default();
    let mut has_source = false;
    while let Some(line) = rest.next_if(|line| line.contains(':')) {
        has_source |= line.starts_with("source replica:");
        lines.add(0, format_args!("{}", line.trim_end()));
    }
    if !has_source {
        return None;
    }
    let action = rest.next()?;
    let (_, kind) = ACTIONS.iter().find(|(word, _)| *word == action)?;
    lines.add(0, format_args!("{action} ({kind})"));
    for line in rest {
        lines.add(1, format_args!("{line}{}", explain_part(line).unwrap_or_default()));
    }
    lines.into_text(true)
}

fn explain_part(name: &str) -> Option<String> {
    let (partition, numbers) = name.split_once('_')?;
    partition.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-').then_some(())?;
    let numbers: Vec<u64> =
        numbers.split('_').map(|number| number.parse().ok()).collect::<Option<_>>()?;
    let (first, last, level, mutation) = match numbers[..] {
        [first, last, level] => (first, last, level, String::new()),
        // Tables of the old syntax begin names with two dates.
        [date, ..] if partition.len() == 8 && date.checked_ilog10() == Some(7) => return None,
        [first, last, level, mutation] => (first, last, level, format!(", mutation {mutation}")),
        _ => return None,
    };
    Some(format!(" (partition {partition}, blocks {first} to {last}, level {level}{mutation})"))
}

/// Decodes a part's file counts and hashes. Hash bytes stay in their stored order.
pub fn decode_header(_: &str, bytes: &[u8]) -> Option<String> {
    let (columns, mut rest) =
        bytes.strip_prefix(b"part header format version: 1\n")?.split_first_chunk::<16>()?;
    let mut lines = Lines::default();
    lines.add(0, format_args!("part header format version: 1"));
    lines.add(0, format_args!("columns_hash: {}", hex::encode(columns)));
    for name in ["num_compressed_files", "num_uncompressed_files"] {
        let (count, after) = read_varint(rest)?;
        lines.add(0, format_args!("{name}: {count}"));
        rest = after;
    }
    for name in
        ["hash_of_all_files", "hash_of_uncompressed_files", "uncompressed_hash_of_compressed_files"]
    {
        let (hash, after) = rest.split_first_chunk::<16>()?;
        lines.add(0, format_args!("{name}: {}", hex::encode(hash)));
        rest = after;
    }
    if rest.is_empty() { lines.into_text(true) } else { None }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The samples follow ClickHouse's source; no server wrote them.
    const MERGE: &str = include_str!("fixtures/clickhouse-merge.txt");

    #[test]
    fn entry_explains_part_names() {
        let text = decode_entry("/a", MERGE.as_bytes()).unwrap();
        assert!(
            text.contains(
                "merge (MERGE_PARTS)\n  202311_0_4_1 (partition 202311, blocks 0 to 4, level 1)\n"
            ),
            "{text}"
        );
        assert_eq!(text.lines().count(), MERGE.lines().count());
        assert_eq!(
            explain_part("all_1_2_3_9").as_deref(),
            Some(" (partition all, blocks 1 to 2, level 3, mutation 9)")
        );
        assert_eq!(explain_part("20231101_20231114_1_5_2"), None);
    }

    #[test]
    fn unknown_versions_and_actions_stay_text() {
        for (known, other) in
            [("version: 4", "version: 40"), ("merge", "split"), ("source replica", "source")]
        {
            assert_eq!(decode_entry("/a", MERGE.replace(known, other).as_bytes()), None, "{other}");
        }
    }

    #[test]
    fn header_needs_exact_length() {
        let bytes = hex::decode(include_str!("fixtures/clickhouse-part.hex").trim()).unwrap();
        let text = decode_header("/a", &bytes).unwrap();
        assert!(text.contains("0e0f\nnum_compressed_files: 130\nnum_uncompressed_files: 5\nhash_of_all_files: 1011"), "{text}");
        assert_eq!(decode_header("/a", &bytes[..bytes.len() - 1]), None);
        assert_eq!(decode_header("/a", &[bytes, vec![0]].concat()), None);
    }
}
