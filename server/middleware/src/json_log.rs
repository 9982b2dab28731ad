//! Writes the log as JSON lines, in the format of tracing-subscriber's flattened JSON.
//!
//! It replaces tracing-subscriber's formatter, which checks each piece of a line for UTF-8 and makes a system call for each line.
//!
//! A request's line waits in a buffer for a moment. Server errors and all other lines are written at once, after those before them.

use std::{
    io::{self, Write},
    sync::Arc,
    thread,
    time::Duration,
};

use parking_lot::Mutex;
use serde::{Serializer, ser::SerializeMap};
use tracing::{Event, Level, Subscriber};
use tracing_log::NormalizeEvent;
use tracing_serde::SerdeMapVisitor;
use tracing_subscriber::{Layer, layer::Context};

use crate::trace;

/// The longest time that a request's line stays in the buffer.
const FLUSH_INTERVAL: Duration = Duration::from_millis(100);
/// The size at which the buffer is written earlier.
const MAX_BUFFERED_BYTES: usize = 16 * 1024;
/// Enough for a request's line.
const LINE_CAPACITY: usize = 512;

/// The layer that formats and writes events.
pub struct JsonLog(Arc<Mutex<Output>>);

/// Writes the buffered lines when it is dropped.
#[must_use]
pub struct LogGuard(Arc<Mutex<Output>>);

struct Output {
    buffer: Vec<u8>,
    writer: Box<dyn Write + Send>,
}

impl JsonLog {
    /// Creates a layer that writes to standard error, and starts the thread that flushes it.
    pub fn to_stderr() -> (Self, LogGuard) {
        let (log, guard) = Self::new(Box::new(io::stderr()));
        let output = log.0.clone();
        thread::spawn(move || {
            loop {
                thread::sleep(FLUSH_INTERVAL);
                output.lock().flush();
            }
        });
        (log, guard)
    }

    fn new(writer: Box<dyn Write + Send>) -> (Self, LogGuard) {
        let output = Arc::new(Mutex::new(Output { buffer: Vec::new(), writer }));
        (Self(output.clone()), LogGuard(output))
    }

    fn write(&self, event: &Event<'_>) {
        // Format before locking, because a field's `Display` may log.
        let Ok(line) = format_line(event) else { return };
        let may_wait = event.metadata().target() == trace::LOG_TARGET && *event.metadata().level() == Level::INFO;
        let mut output = self.0.lock();
        output.buffer.extend_from_slice(&line);
        if !may_wait || output.buffer.len() >= MAX_BUFFERED_BYTES {
            output.flush();
        }
    }
}

impl<S: Subscriber> Layer<S> for JsonLog {
    fn on_event(&self, event: &Event<'_>, _: Context<'_, S>) {
        self.write(event);
    }
}

impl Drop for LogGuard {
    fn drop(&mut self) {
        self.0.lock().flush();
    }
}

impl Output {
    fn flush(&mut self) {
        // There is nowhere to report that the log can't be written.
        let _ = self.writer.write_all(&self.buffer);
        self.buffer.clear();
    }
}

fn format_line(event: &Event<'_>) -> serde_json::Result<Vec<u8>> {
    // Messages from the `log` crate have their target in a field.
    let normalized = event.normalized_metadata();
    let metadata = normalized.as_ref().unwrap_or_else(|| event.metadata());
    let mut serializer = serde_json::Serializer::new(Vec::with_capacity(LINE_CAPACITY));
    let mut line = serializer.serialize_map(None)?;
    line.serialize_entry("timestamp", &format_args!("{:.6}", jiff::Timestamp::now()))?;
    line.serialize_entry("level", metadata.level().as_str())?;
    let mut fields = SerdeMapVisitor::new(line);
    event.record(&mut fields);
    let mut line = fields.take_serializer()?;
    line.serialize_entry("target", metadata.target())?;
    line.end()?;
    let mut bytes = serializer.into_inner();
    bytes.push(b'\n');
    Ok(bytes)
}

#[cfg(test)]
mod tests {
    use tracing::{error, info, subscriber::with_default, warn};
    use tracing_subscriber::{Registry, layer::SubscriberExt};

    use super::*;

    #[derive(Clone, Default)]
    struct Written(Arc<Mutex<Vec<u8>>>);

    impl Written {
        fn lines(&self) -> Vec<String> {
            String::from_utf8(self.0.lock().clone()).unwrap().lines().map(str::to_owned).collect()
        }
    }

    impl Write for Written {
        fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
            self.0.lock().write(bytes)
        }

        fn flush(&mut self) -> io::Result<()> {
            Ok(())
        }
    }

    fn log_to(written: &Written) -> (impl Subscriber + use<>, LogGuard) {
        let (log, guard) = JsonLog::new(Box::new(written.clone()));
        (Registry::default().with(log), guard)
    }

    #[test]
    fn lines_equal_those_of_tracing_subscriber() {
        let events = || {
            info!(http.path = "/a\"b\\\n配置", http.status = 200, ms = 0.25, is_up = true, "request");
            warn!(error = %"could not\u{1b}[0m", cause = ?Some("x"), missing = None::<&str>, "{} of {}", 1, 2);
            error!(target: "elsewhere", count = -1);
        };
        let (ours, theirs) = (Written::default(), Written::default());
        let (subscriber, _guard) = log_to(&ours);
        with_default(subscriber, events);
        let writer = theirs.clone();
        let format = tracing_subscriber::fmt().json().flatten_event(true).with_current_span(false).with_span_list(false);
        with_default(format.with_writer(move || writer.clone()).finish(), events);

        let without_time = |line: String| {
            let (time, rest) = line.split_once(',').unwrap();
            format!("{},{rest}", time.replace(|c: char| c.is_ascii_digit(), "0"))
        };
        let [ours, theirs] = [ours, theirs].map(|written| written.lines().into_iter().map(without_time).collect::<Vec<_>>());
        assert_eq!((ours.len(), ours), (3, theirs));
    }

    #[test]
    fn only_requests_without_a_server_error_wait_and_order_is_kept() {
        let written = Written::default();
        let (subscriber, guard) = log_to(&written);
        with_default(subscriber, || {
            info!(target: trace::LOG_TARGET, "line 0");
            assert_eq!(written.lines().len(), 0);
            error!(target: trace::LOG_TARGET, "line 1");
            assert_eq!(written.lines().len(), 2);
            info!("line 2");
            info!(target: trace::LOG_TARGET, "line 3");
            assert_eq!(written.lines().len(), 3);
        });
        drop(guard);
        let lines = written.lines();
        assert!((0..4).all(|index| lines[index].contains(&format!("line {index}"))), "{lines:?}");
    }

    #[test]
    fn buffer_is_bounded() {
        let written = Written::default();
        let (subscriber, guard) = log_to(&written);
        with_default(subscriber, || (0..1_000).for_each(|_| info!(target: trace::LOG_TARGET, "request")));
        assert!(guard.0.lock().buffer.len() < MAX_BUFFERED_BYTES && !written.lines().is_empty());
    }
}
