//! Fuzzes the parsing of ZooKeeper logs: entries, masking and failure causes.

#![no_main]

use menagerie_model::{MyId, ensemble::log::LogEntry};
use menagerie_zookeeper::{log, log::EntryParser};

/// The timestamp that Kubernetes puts before each line.
const TIME: &str = "2026-01-02T03:04:05.000000006Z";
const SECRET: &str = "hunter2!";
/// The size at which an entry accepts no more lines.
const FULL_ENTRY_BYTES: usize = 8_000;
/// A mask may be longer than what it hides.
const MAX_GROWTH: usize = 8;

libfuzzer_sys::fuzz_target!(|text: &str| {
    let mut scanner = log::LogScanner::new(Default::default());
    text.lines().for_each(|line| scanner.push(&format!("{TIME} {line}")));
    assert!(
        scanner.finish().sightings.iter().all(|sighting| !sighting.text.contains(char::is_control))
    );

    let longest_line = text.lines().map(str::len).max().unwrap_or(0).max(1);
    let entries = read_entries(text);
    assert!(entries.is_sorted_by(|one, next| one.at_ns < next.at_ns));
    assert_eq!(entries.is_empty(), text.is_empty());
    for entry in &entries {
        assert!(entry.text.len() <= FULL_ENTRY_BYTES + MAX_GROWTH * longest_line);
        assert!(
            !entry.text.contains(|c: char| c.is_control() && c != '\n' && c != '\t'),
            "{:?}",
            entry.text
        );
        log::is_from_probe(&entry.text);
        log::find_refusal(&entry.text);
        log::find_session(&entry.text);
    }

    // A password must be masked whatever precedes it.
    if !entries.iter().any(|entry| entry.text.contains(SECRET)) {
        let last_line = text.lines().last().unwrap_or_default();
        let entries = read_entries(&format!("{last_line} password={SECRET}"));
        assert!(!entries.iter().any(|entry| entry.text.contains(SECRET)), "{entries:?}");
    }
});

fn read_entries(text: &str) -> Vec<LogEntry> {
    let mut reader = EntryParser::new(MyId::default(), "zk-0", false);
    let mut entries: Vec<LogEntry> =
        text.lines().filter_map(|line| reader.push(&format!("{TIME} {line}"))).collect();
    entries.extend(reader.flush());
    entries
}
