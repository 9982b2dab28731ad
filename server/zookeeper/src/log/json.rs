//! Parses JSON log lines in the Logstash, Log4j, Logback and ECS layouts.

use menagerie_model::ensemble::log::LogLevel;
use serde_json::Value;

const LEVELS: [&str; 6] =
    ["/level", "/severity", "/log.level", "/log/level", "/loglevel", "/priority"];
const MESSAGES: [&str; 3] = ["/formattedMessage", "/message", "/msg"];
const TRACES: [&str; 7] = [
    "/stack_trace",
    "/stackTrace",
    "/stacktrace",
    "/exception/stacktrace",
    "/exception",
    "/error.stack_trace",
    "/thrown/extendedStackTrace",
];

/// Returns the level, and the message followed by its stack trace.
pub fn parse(line: &str) -> Option<(Option<LogLevel>, String)> {
    if !line.starts_with('{') {
        return None;
    }
    let entry: Value = serde_json::from_str(line).ok()?;
    let mut text = field(&entry, &MESSAGES)?.to_owned();
    if let Some(trace) = stack_trace(&entry) {
        text.extend(["\n", trace.trim_end()]);
    }
    let level =
        field(&entry, &LEVELS).and_then(|word| super::entries::parse_level(&word.to_uppercase()));
    Some((level, text))
}

/// Returns the stack trace, or else the exception's class and message.
fn stack_trace(entry: &Value) -> Option<String> {
    if let Some(trace) = field(entry, &TRACES) {
        return Some(trace.to_owned());
    }
    let class = field(entry, &["/thrown/name", "/throwable/className"])?;
    let message = field(entry, &["/thrown/message", "/throwable/message"])?;
    Some(format!("{class}: {message}"))
}

/// Returns the first string that one of the pointers finds.
fn field<'a>(entry: &'a Value, pointers: &[&str]) -> Option<&'a str> {
    pointers.iter().find_map(|pointer| entry.pointer(pointer)?.as_str())
}

/// Finds the level of a truncated line.
pub fn level_of_fragment(line: &str) -> Option<LogLevel> {
    let (_, rest) = line.strip_prefix('{')?.split_once(r#""level":"#)?;
    super::entries::parse_level(&rest.split(',').next()?.to_uppercase())
}
