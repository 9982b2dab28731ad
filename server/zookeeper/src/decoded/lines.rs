//! Lines of a bounded length in all, indented by what they belong to.

use std::fmt::{self, Write};

/// Bytes of text that are written.
pub const MOST: usize = 64 * 1024;

/// The text, or quotes where there is none.
pub const fn visible(text: &str) -> &str {
    if text.is_empty() { "\"\"" } else { text }
}

/// The lines written so far.
#[derive(Default)]
pub struct Lines {
    text: String,
    depth: usize,
    full: bool,
}

impl Lines {
    /// Writes a line. Once there is no more room, nothing is written.
    pub fn add(&mut self, depth: usize, line: fmt::Arguments) {
        if !self.full {
            self.depth = depth;
            self.indent();
            self.full = self.write_fmt(line).is_err();
            self.text.push('\n');
        }
    }

    /// Whether there is no more room.
    pub const fn is_full(&self) -> bool {
        self.full
    }

    /// Where the text ends now, to come back to. There is room.
    pub const fn end(&self) -> usize {
        self.text.len()
    }

    /// Takes back what was written since.
    pub fn back_to(&mut self, end: usize) {
        self.text.truncate(end);
        self.full = false;
    }

    /// The text; nothing where there is none. A last line tells that something is missing.
    pub fn into_text(mut self, is_whole: bool) -> Option<String> {
        if self.text.is_empty() {
            return None;
        }
        if self.full || !is_whole {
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
            if self.text.len() >= MOST {
                return Err(fmt::Error);
            }
            match char {
                '\r' => {}
                '\n' => {
                    self.text.push('\n');
                    self.indent();
                    self.text.push_str("  ");
                }
                char if char.is_control() && char != '\t' => self.text.extend(char.escape_default()),
                char => self.text.push(char),
            }
        }
        Ok(())
    }
}
