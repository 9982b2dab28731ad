//! What happened, in order: all of it in a file, the ends of operations on the screen, and with each violation what came just before.

use std::{
    fmt::Display,
    fs::File,
    io::Write,
    path::Path,
    sync::{Mutex, MutexGuard, PoisonError},
};

use crate::{Outcome, clock::At};

/// With a violation so many events are told again.
const LAST: usize = 40;

/// Of an event that concerns every ensemble.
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

/// A lock; whoever panicked with it left nothing half done here.
pub fn held<T>(lock: &Mutex<T>) -> MutexGuard<'_, T> {
    lock.lock().unwrap_or_else(PoisonError::into_inner)
}

impl Story {
    /// A story that is written into that file.
    pub fn new(seed: u64, file: &Path) -> Outcome<Self> {
        let inside = Inside { events: Vec::new(), violations: Vec::new(), file: File::create(file)? };
        Ok(Self { seed, inside: Mutex::new(inside) })
    }

    /// An event of an ensemble, or of all.
    pub fn tell(&self, of: &str, says: impl Display) {
        let line = format!("{} {of:<9} {says}", At::now());
        let mut inside = held(&self.inside);
        // A full disk must not end the run; the events are kept in memory as well.
        drop(writeln!(inside.file, "{line}"));
        inside.events.push((of.to_owned(), line));
    }

    /// One that whoever runs this sees at once.
    pub fn say(&self, of: &str, says: impl Display) {
        println!("{} {of:<9} {says}", At::now());
        self.tell(of, says);
    }

    /// What must never happen, with the seed, the number of the operation and what came before.
    pub fn violation(&self, of: &str, operation: u32, says: impl Display) {
        let says = says.to_string();
        let head = format!("VIOLATION: {says}\n  seed {}, ensemble {of}, operation {operation}", self.seed);
        self.tell(of, format!("VIOLATION: {says}"));
        let mut inside = held(&self.inside);
        let mut before: Vec<&str> =
            inside.events.iter().rev().filter(|(whose, _)| whose == of || whose == ALL).take(LAST).map(|(_, line)| line.as_str()).collect();
        before.reverse();
        // What is found at the very end has no moment of its own.
        let whole = if of == ALL { head.clone() } else { format!("{head}\n  the last events:\n    {}", before.join("\n    ")) };
        println!("\n{whole}\n");
        inside.violations.push(head);
    }

    pub fn violations(&self) -> Vec<String> {
        held(&self.inside).violations.clone()
    }
}
