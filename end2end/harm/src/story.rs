//! The event log of a run.
//!
//! All events go to a file. Operation results are also printed, as is each violation with the events that led up to it.

use std::{
    fmt::Display,
    fs::File,
    io::Write,
    path::Path,
    sync::{Mutex, MutexGuard, PoisonError},
};

use crate::{Outcome, clock::At};

/// The number of preceding events printed with a violation.
const LAST: usize = 40;

/// The label of events that concern every ensemble.
pub const ALL: &str = "*";

pub struct Story {
    seed: u64,
    inside: Mutex<Inside>,
}

struct Inside {
    events: Vec<(String, String)>,
    violations: Vec<String>,
    file: File,
}

/// Locks a mutex and ignores poisoning: no critical section in this crate leaves partial state.
pub fn held<T>(lock: &Mutex<T>) -> MutexGuard<'_, T> {
    lock.lock().unwrap_or_else(PoisonError::into_inner)
}

impl Story {
    /// Creates a log that writes to `file`.
    pub fn new(seed: u64, file: &Path) -> Outcome<Self> {
        let inside = Inside { events: Vec::new(), violations: Vec::new(), file: File::create(file)? };
        Ok(Self { seed, inside: Mutex::new(inside) })
    }

    /// Records an event for one ensemble, or for `ALL`.
    pub fn tell(&self, of: &str, says: impl Display) {
        let line = format!("{} {of:<9} {says}", At::now());
        let mut inside = held(&self.inside);
        // A full disk must not end the run; the events are kept in memory as well.
        drop(writeln!(inside.file, "{line}"));
        inside.events.push((of.to_owned(), line));
    }

    /// Records an event and also prints it.
    pub fn say(&self, of: &str, says: impl Display) {
        println!("{} {of:<9} {says}", At::now());
        self.tell(of, says);
    }

    /// Reports a violated invariant, with the seed, the operation's number and the preceding events.
    pub fn violation(&self, of: &str, operation: u32, says: impl Display) {
        let says = says.to_string();
        let head = format!("VIOLATION: {says}\n  seed {}, ensemble {of}, operation {operation}", self.seed);
        self.tell(of, format!("VIOLATION: {says}"));
        let mut inside = held(&self.inside);
        let mut before: Vec<&str> =
            inside.events.iter().rev().filter(|(whose, _)| whose == of || whose == ALL).take(LAST).map(|(_, line)| line.as_str()).collect();
        before.reverse();
        // Violations found at the end of the run are unrelated to the latest events.
        let whole = if of == ALL { head.clone() } else { format!("{head}\n  the last events:\n    {}", before.join("\n    ")) };
        println!("\n{whole}\n");
        inside.violations.push(head);
    }

    pub fn violations(&self) -> Vec<String> {
        held(&self.inside).violations.clone()
    }
}
