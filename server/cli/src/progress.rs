//! One line of progress on standard error, if that is a terminal. It appears after a second without
//! output, and is erased at the end.
//!
//! All other output must go through [`suspend`], or it would be appended to that line.

use std::{
    io::{self, IsTerminal},
    sync::{Mutex, MutexGuard, PoisonError},
    thread,
    time::{Duration, Instant},
};

use indicatif::{ProgressBar, ProgressStyle};
use menagerie_model::znodes::escape_invisible;

const DELAY: Duration = Duration::from_secs(1);
const REDRAW_INTERVAL: Duration = Duration::from_millis(100);
const TEMPLATE: &str = "{spinner} {elapsed_precise} {wide_msg}";

static LINE: Mutex<Option<Line>> = Mutex::new(None);

struct Line {
    message: String,
    started_at: Instant,
    quiet_since: Instant,
    /// Present while the line is on the screen.
    bar: Option<ProgressBar>,
}

impl Line {
    fn new(now: Instant) -> Self {
        Self {
            message: "Waiting for the server".into(),
            started_at: now,
            quiet_since: now,
            bar: None,
        }
    }

    fn draw(&mut self, now: Instant) {
        if now.duration_since(self.quiet_since) < DELAY {
            return;
        }
        let bar = self.bar.get_or_insert_with(|| {
            let style = ProgressStyle::with_template(TEMPLATE)
                .unwrap_or_else(|_| ProgressStyle::default_spinner());
            ProgressBar::new_spinner().with_style(style).with_elapsed(self.started_at.elapsed())
        });
        bar.set_message(escape_invisible(&self.message));
        bar.tick();
    }

    fn erase(&mut self) {
        if let Some(bar) = self.bar.take() {
            bar.finish_and_clear();
        }
    }

    fn suspend<T>(&mut self, write: impl FnOnce() -> T) -> T {
        self.erase();
        let result = write();
        self.quiet_since = Instant::now();
        result
    }
}

fn lock() -> MutexGuard<'static, Option<Line>> {
    LINE.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Shows progress until [`stop`]. A thread draws it, because reading a large file blocks the
/// command's task.
pub fn start() {
    if !io::stderr().is_terminal() {
        return;
    }
    *lock() = Some(Line::new(Instant::now()));
    thread::spawn(|| {
        loop {
            thread::sleep(REDRAW_INTERVAL);
            let mut guard = lock();
            let Some(line) = guard.as_mut() else { return };
            line.draw(Instant::now());
        }
    });
}

pub fn stop() {
    if let Some(mut line) = lock().take() {
        line.erase();
    }
}

/// Says what the command is doing.
pub fn set(message: impl Into<String>) {
    if let Some(line) = lock().as_mut() {
        line.message = message.into();
    }
}

/// Erases the line while `write` uses the terminal. `write` must not call this module.
pub fn suspend<T>(write: impl FnOnce() -> T) -> T {
    match lock().as_mut() {
        Some(line) => line.suspend(write),
        None => write(),
    }
}

/// Prints a line that stays to standard error, also without a terminal.
pub fn note(text: &str) {
    suspend(|| eprintln!("{text}"));
}

/// Returns standard input. If a person types it, progress stops, because it would overwrite their
/// text.
pub fn stdin() -> io::Stdin {
    if io::stdin().is_terminal() {
        stop();
    }
    io::stdin()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn line_appears_only_after_a_second_without_output() {
        let start = Instant::now() - DELAY;
        let mut line = Line::new(start);
        line.draw(start + DELAY / 2);
        assert!(line.bar.is_none());
        line.draw(start + DELAY);
        assert!(line.bar.is_some());
        line.suspend(|| ());
        line.draw(start + DELAY);
        assert!(line.bar.is_none());
    }
}
