//! The event log of a run.
//!
//! All events go to a file. Operation results are also printed, as is each violation with the
//! events that led up to it.

use std::{fmt::Display, fs::File, io::Write, path::Path};

use parking_lot::Mutex;

use crate::{ChaosResult, clock::Timestamp};

/// The number of preceding events printed with a violation.
const CONTEXT_EVENTS: usize = 40;

/// The label of events that concern every ensemble.
pub const ALL: &str = "*";

pub struct EventLog {
    seed: u64,
    inner: Mutex<Inner>,
}

struct Inner {
    events: Vec<(String, String)>,
    violations: Vec<String>,
    file: File,
}

impl EventLog {
    /// Creates a log that writes to `file`.
    pub fn new(seed: u64, file: &Path) -> ChaosResult<Self> {
        let inner = Inner { events: Vec::new(), violations: Vec::new(), file: File::create(file)? };
        Ok(Self { seed, inner: Mutex::new(inner) })
    }

    /// Records an event for one ensemble, or for `ALL`.
    pub fn record(&self, ensemble: &str, message: impl Display) {
        let line = format!("{} {ensemble:<9} {message}", Timestamp::now());
        let mut inner = self.inner.lock();
        // A full disk must not end the run; the events are kept in memory as well.
        drop(writeln!(inner.file, "{line}"));
        inner.events.push((ensemble.to_owned(), line));
    }

    /// Records an event and also prints it.
    pub fn print(&self, ensemble: &str, message: impl Display) {
        println!("{} {ensemble:<9} {message}", Timestamp::now());
        self.record(ensemble, message);
    }

    /// Reports a violated invariant, with the seed, the operation's number and the preceding
    /// events.
    pub fn violation(&self, ensemble: &str, operation: u32, message: impl Display) {
        let message = message.to_string();
        let summary = format!(
            "VIOLATION: {message}\n  seed {}, ensemble {ensemble}, operation {operation}",
            self.seed
        );
        self.record(ensemble, format!("VIOLATION: {message}"));
        let mut inner = self.inner.lock();
        let mut context: Vec<&str> = inner
            .events
            .iter()
            .rev()
            .filter(|(label, _)| label == ensemble || label == ALL)
            .take(CONTEXT_EVENTS)
            .map(|(_, line)| line.as_str())
            .collect();
        context.reverse();
        // Violations found at the end of the run are unrelated to the latest events.
        let report = if ensemble == ALL {
            summary.clone()
        } else {
            format!("{summary}\n  the last events:\n    {}", context.join("\n    "))
        };
        println!("\n{report}\n");
        inner.violations.push(summary);
    }

    pub fn violations(&self) -> Vec<String> {
        self.inner.lock().violations.clone()
    }
}
