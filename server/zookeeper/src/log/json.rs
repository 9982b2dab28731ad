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
    let entry: Value = line.starts_with('{').then(|| serde_json::from_str(line).ok())??;
    let field =
        |pointers: &[&str]| pointers.iter().find_map(|pointer| entry.pointer(pointer)?.as_str());
    let mut text = field(&MESSAGES)?.to_owned();
    let thrown = || {
        Some(format!(
            "{}: {}",
            field(&["/thrown/name", "/throwable/className"])?,
            field(&["/thrown/message", "/throwable/message"])?
        ))
    };
    if let Some(trace) = field(&TRACES).map(str::to_owned).or_else(thrown) {
        text.extend(["\n", trace.trim_end()]);
    }
    Some((field(&LEVELS).and_then(|word| super::entries::parse_level(&word.to_uppercase())), text))
}

/// Finds the level of a truncated line.
pub fn level_of_fragment(line: &str) -> Option<LogLevel> {
    let (_, rest) = line.strip_prefix('{')?.split_once(r#""level":"#)?;
    super::entries::parse_level(&rest.split(',').next()?.to_uppercase())
}
