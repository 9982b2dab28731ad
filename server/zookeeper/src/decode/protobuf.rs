//! Decodes protobuf messages without a schema, showing field numbers and inferred values.

use super::{lines::Lines, message::write};
use crate::decode::as_text;

/// More than one in this many bytes must be text, because random bytes occasionally parse as a
/// message of numbers.
const TEXT_RATIO: usize = 4;

/// Renders the fields if the entire value is one message.
pub fn decode(_: &str, bytes: &[u8]) -> Option<String> {
    let mut lines = Lines::default();
    let text_bytes = if as_text(bytes).is_none() { write(&mut lines, 0, bytes, &[])? } else { 0 };
    (text_bytes * TEXT_RATIO > bytes.len()).then(|| lines.into_text(true)).flatten()
}
