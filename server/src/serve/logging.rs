//! The format of the log, and which lines and spans it shows.

use menagerie_core::{config::LogFormat, span};
use tracing::{Metadata, Subscriber};
use tracing_subscriber::{
    EnvFilter, Layer,
    filter::filter_fn,
    fmt::{self, MakeWriter},
    layer::SubscriberExt,
};

/// Builds the subscriber that writes the lines which `filter` selects.
pub(super) fn subscriber(
    format: LogFormat,
    mut filter: EnvFilter,
    writer: impl for<'a> MakeWriter<'a> + Send + Sync + 'static,
) -> impl Subscriber + Send + Sync {
    if let Ok(own_spans) = format!("{}=error", span::TARGET).parse() {
        filter = filter.add_directive(own_spans);
    }
    let lines = fmt::layer().with_writer(writer);
    let lines = match format {
        LogFormat::Json => lines.json().flatten_event(true).with_span_list(false).boxed(),
        LogFormat::Text => lines.boxed(),
    };
    tracing_subscriber::registry()
        .with(filter)
        .with(filter_fn(|metadata| !is_session_span(metadata)))
        .with(lines.with_filter(filter_fn(is_shown)))
}

/// The session layer wraps each handler in a span. Hiding it isn't enough: a task that the handler
/// spawns would get it, not the request's.
fn is_session_span(metadata: &Metadata<'_>) -> bool {
    metadata.is_span() && metadata.target() == "tower_sessions::service"
}

/// Hides the spans of libraries. They would take the place of the request or the operation, and
/// their fields may contain user input.
fn is_shown(metadata: &Metadata<'_>) -> bool {
    !metadata.is_span() || metadata.target() == span::TARGET
}

#[cfg(test)]
mod tests {
    use std::{
        io::{Read, Seek},
        sync::Arc,
    };

    use serde_json::{Value, json};
    use tracing::{Span, info, info_span, subscriber::with_default, warn};

    use super::*;

    fn written(format: LogFormat, filter: &str, work: impl FnOnce()) -> String {
        let mut file = Arc::new(tempfile::tempfile().unwrap());
        with_default(subscriber(format, EnvFilter::new(filter), file.clone()), work);
        let mut text = String::new();
        file.rewind().unwrap();
        file.read_to_string(&mut text).unwrap();
        text
    }

    #[test]
    fn json_line_has_the_released_fields() {
        let log = || {
            info!(
                target: "elsewhere",
                { http.path = "/a\"b\n配置", http.status = 200, ms = 0.25, cause = ?Some(1) },
                "request"
            )
        };
        let text = written(LogFormat::Json, "info", log).replace(|c: char| c.is_ascii_digit(), "0");
        let expected = r#"{"timestamp":"0000-00-00T00:00:00.000000Z","level":"INFO","message":"request","http.path":"/a\"b\n配置","http.status":000,"ms":0.00,"cause":"Some(0)","target":"elsewhere"}"#;
        assert_eq!(text, format!("{expected}\n"));
    }

    #[test]
    fn line_names_its_request_under_any_filter_and_inside_the_span_of_a_library() {
        let log = || {
            let _request = span::request("0194").entered();
            let _library = info_span!(target: "library", "call", url = "/?secret").entered();
            warn!(target: "library", "slow");
        };
        for filter in ["trace", "warn", "off,library=info", "[call]=warn,library=info"] {
            let line: Value = written(LogFormat::Json, filter, log).parse().unwrap();
            assert_eq!(line["span"], json!({"name": "request", "request.id": "0194"}), "{filter}");
            let text = written(LogFormat::Text, filter, log);
            assert!(text.contains("0194") && !text.contains("secret"), "{filter}: {text}");
        }
        assert_eq!(written(LogFormat::Json, "error", log), "");
    }

    #[test]
    fn work_that_a_handler_passes_on_names_its_request() {
        let log = || {
            let session = || info_span!(target: "tower_sessions::service", "call");
            let current = span::request("0194").in_scope(|| session().in_scope(Span::current));
            current.in_scope(|| info!("made a backup"));
        };
        let line: Value = written(LogFormat::Json, "info", log).parse().unwrap();
        assert_eq!(line["span"]["request.id"], "0194");
    }
}
