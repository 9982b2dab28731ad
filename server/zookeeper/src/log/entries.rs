//! Groups a container's log lines into entries with a level and a stack trace, and masks secrets.

use std::{borrow::Cow, sync::LazyLock};

use menagerie_model::{
    MyId,
    ensemble::log::{LogEntry, LogLevel},
};
use regex::Regex;
use time::{OffsetDateTime, format_description::well_known::Rfc3339};

use super::{
    json,
    secrets::{MASK, mask_secrets},
};

/// A continuation line starts a new entry once the current one has reached this size, or is
/// [`MAX_ENTRY_SPAN_NS`] old.
const MAX_ENTRY_BYTES: usize = 8_000;
const MAX_ENTRY_SPAN_NS: i64 = 1_000_000_000;
/// The number of leading words that are searched for the level.
const LEVEL_SEARCH_WORDS: usize = 12;

/// ANSI escape sequences, control characters other than tab, and bidirectional text controls.
static CONTROL_CODES: LazyLock<Result<Regex, regex::Error>> =
    LazyLock::new(|| Regex::new(r"\x1b\[[0-9;]*[A-Za-z]|[\p{Cc}\p{Bidi_Control}--\t]"));

/// An incremental parser for one container's log.
pub struct EntryParser {
    myid: MyId,
    pod: String,
    previous: bool,
    pending: Option<LogEntry>,
    is_in_key: bool,
}

impl EntryParser {
    pub fn new(myid: MyId, pod: &str, previous: bool) -> Self {
        Self { myid, pod: pod.into(), previous, pending: None, is_in_key: false }
    }

    /// Adds a line that starts with a Kubernetes timestamp. Returns the previous entry if this line
    /// starts a new one.
    pub fn push(&mut self, line: &str) -> Option<LogEntry> {
        let (timestamp, text) = line.split_once(' ')?;
        let at_ns =
            i64::try_from(OffsetDateTime::parse(timestamp, &Rfc3339).ok()?.unix_timestamp_nanos())
                .ok()?;
        let (mut level, text) = match json::parse(text) {
            Some((level, text)) => {
                let lines: Vec<String> = text.lines().map(|line| self.sanitise(line)).collect();
                (level.or(Some(LogLevel::Info)), lines.join("\n"))
            }
            None => {
                let sanitised = self.sanitise(text);
                (json::level_of_fragment(text).or_else(|| parse_level(&sanitised)), sanitised)
            }
        };
        if let Some(pending) = &mut self.pending
            && level.is_none()
            && is_trace_line(&text)
            && at_ns.saturating_sub(pending.at_ns) < MAX_ENTRY_SPAN_NS
        {
            if pending.text.len() < MAX_ENTRY_BYTES {
                pending.text.extend(["\n", &text]);
                return None;
            }
            level = Some(pending.level);
        }
        // Some runtimes give all lines of one write the same time.
        let at_ns = self
            .pending
            .as_ref()
            .map_or(at_ns, |pending| at_ns.max(pending.at_ns.saturating_add(1)));
        let level = level.unwrap_or(if is_exception(&text) || text.starts_with("Exception in ") {
            LogLevel::Error
        } else {
            LogLevel::Info
        });
        self.pending.replace(LogEntry {
            at_ns,
            myid: self.myid,
            pod: self.pod.clone(),
            previous: self.previous,
            level,
            text,
            known: None,
        })
    }

    /// Takes the pending entry.
    pub const fn flush(&mut self) -> Option<LogEntry> {
        self.pending.take()
    }

    fn sanitise(&mut self, text: &str) -> String {
        let text =
            CONTROL_CODES.as_ref().map_or(Cow::from(text), |regex| regex.replace_all(text, ""));
        // A private key ends at the first line that isn't base64.
        if self.is_in_key && !text.trim().contains(' ') {
            return MASK.into();
        }
        self.is_in_key = text.ends_with("PRIVATE KEY-----") && text.contains("BEGIN");
        mask_secrets(&text)
    }
}

pub(super) fn parse_level(text: &str) -> Option<LogLevel> {
    let words =
        text.split(|c: char| !c.is_ascii_alphabetic() && c != '_').filter(|word| !word.is_empty());
    words.take(LEVEL_SEARCH_WORDS).find_map(|word| match word {
        "TRACE" | "DEBUG" => Some(LogLevel::Debug),
        "INFO" => Some(LogLevel::Info),
        "WARN" | "WARNING" => Some(LogLevel::Warn),
        "ERROR" | "FATAL" => Some(LogLevel::Error),
        _ => None,
    })
}

pub(super) fn is_trace_line(text: &str) -> bool {
    text.starts_with([' ', '\t']) || text.starts_with("Caused by: ") || is_exception(text)
}

fn is_exception(text: &str) -> bool {
    let class = text.split([':', ' ']).next().unwrap_or_default();
    class.ends_with("Exception") || (class.ends_with("Error") && class.contains('.'))
}

#[cfg(test)]
mod tests {
    use menagerie_model::{ServerFault, ensemble::log::KnownLine};
    use rand::{RngExt as _, SeedableRng as _, rngs::StdRng};

    use super::*;

    fn parse_log(log: &str) -> Vec<LogEntry> {
        let mut parser = EntryParser::new(1, "zk-0", false);
        let mut all: Vec<_> = log
            .lines()
            .filter_map(|line| parser.push(&format!("2026-12-21T17:58:52.943000000+08:00 {line}")))
            .collect();
        all.extend(parser.flush());
        all
    }

    #[test]
    fn stack_trace_joins_entry_and_identifies_fault() {
        let first = parse_log(include_str!("../fixtures/log/disk-full.txt")).remove(0);
        assert_eq!((first.level, first.at().format_time().as_str()), (LogLevel::Error, "09:58:52"));
        assert!(
            first
                .message()
                .starts_with("Unexpected exception, exiting abnormally\njava.io.IOException"),
            "{first:?}"
        );
        assert_eq!(
            crate::log::classify(&first.text),
            Some(KnownLine::Fault(ServerFault::DiskFull { volumes: vec![] }))
        );
    }

    #[test]
    fn other_layouts_give_levels_and_keys_are_masked() {
        let log = "\x1b[38;5;6mzookeeper \x1b[38;5;3mWARN \x1b[0m ==> anonymous\n\
            {\"level\":\"ERROR\"}\n[2026-12-21 09:58:52,943] DEBUG no ERROR\nplain";
        let levels: Vec<_> = parse_log(log).iter().map(|entry| entry.level.into_str()).collect();
        assert_eq!(levels, ["warn", "error", "debug", "info"]);
        let key =
            parse_log("-----BEGIN PRIVATE KEY-----\nMIIEvQ\n-----END PRIVATE KEY-----\nafter");
        assert_eq!([&key[1].text, &key[3].text], [MASK, "after"]);
    }

    #[test]
    fn json_lines_are_parsed_by_field() {
        let words = "one two three four five six seven eight nine ten eleven twelve";
        let log = [
            format!(
                r#"{{"@timestamp":"2026","message":"{words} INFO","level":"ERROR","stack_trace":"a.IOException: No space left on device\n\tat b"}}"#
            ),
            r#"{"msg":"password=hunter2","severity":"warning"}"#.to_owned(),
            format!(r#"{{"message":"{words}","level":"WARN","stack_trace":"cut …"#),
        ];
        let entries = parse_log(&log.join("\n"));
        assert_eq!(
            entries.iter().map(|entry| entry.level.into_str()).collect::<Vec<_>>(),
            ["error", "warn", "warn"]
        );
        assert_eq!(
            entries[0].text,
            format!("{words} INFO\na.IOException: No space left on device\n\tat b")
        );
        assert_eq!(entries[1].text, "password=[masked]");
    }

    #[test]
    fn random_text_gives_ordered_complete_entries() {
        let mut rng = StdRng::seed_from_u64(20);
        let fragments = [
            "\n",
            "\n\tat ",
            "WARN",
            " ",
            "é",
            "@1] - ",
            "\x1b[0m",
            "\u{202e}",
            "\0",
            "a.IOException",
            "词",
        ];
        for _ in 0..2_000 {
            let log: String = (0..rng.random_range(0..30))
                .map(|_| fragments[rng.random_range(0..fragments.len())])
                .collect();
            let entries = parse_log(&log);
            assert!(entries.is_sorted_by(|entry, next| entry.at_ns < next.at_ns));
            assert!(entries.iter().all(|entry| entry.text.ends_with(entry.message())
                && !entry.text.contains(['\x1b', '\0', '\u{202e}'])));
            assert_eq!(
                entries.iter().map(|entry| entry.text.matches('词').count()).sum::<usize>(),
                log.matches('词').count()
            );
        }
    }
}
