//! A size-limited buffer of indented lines.

use std::fmt::{self, Write};

/// The size at which the output is truncated.
pub const MAX_BYTES: usize = 64 * 1024;

/// Returns the text, or a pair of quotes if it is empty.
pub const fn quote_if_empty(text: &str) -> &str {
    if text.is_empty() { "\"\"" } else { text }
}

/// The lines written so far.
#[derive(Default)]
pub struct Lines {
    text: String,
    depth: usize,
    is_full: bool,
}

impl Lines {
    /// Appends a line. Does nothing once the buffer is full.
    pub fn add(&mut self, depth: usize, line: fmt::Arguments) {
        if !self.is_full {
            self.depth = depth;
            self.indent();
            self.is_full = self.write_fmt(line).is_err();
            self.text.push('\n');
        }
    }

    pub const fn is_full(&self) -> bool {
        self.is_full
    }

    /// Returns the current position, for [`Self::rewind`]. Only valid if the buffer isn't full.
    pub const fn position(&self) -> usize {
        self.text.len()
    }

    /// Discards everything written after the position `end`.
    pub fn rewind(&mut self, end: usize) {
        self.text.truncate(end);
        self.is_full = false;
    }

    /// Returns the text, or `None` if it is empty. Truncated or incomplete text ends with a `…`
    /// line.
    pub fn into_text(mut self, is_complete: bool) -> Option<String> {
        if self.text.is_empty() {
            return None;
        }
        if self.is_full || !is_complete {
            self.text.push_str("…\n");
        }
        Some(self.text)
    }

    fn indent(&mut self) {
        self.text.extend(std::iter::repeat_n("  ", self.depth));
    }
}

impl Write for Lines {
    fn write_str(&mut self, text: &str) -> fmt::Result {
        for char in text.chars() {
            if self.text.len() >= MAX_BYTES {
                return Err(fmt::Error);
            }
            match char {
                '\r' => {}
                '\n' => {
                    self.text.push('\n');
                    self.indent();
                    self.text.push_str("  ");
                }
                char if char.is_control() && char != '\t' => {
                    self.text.extend(char.escape_default())
                }
                char => self.text.push(char),
            }
        }
        Ok(())
    }
}
