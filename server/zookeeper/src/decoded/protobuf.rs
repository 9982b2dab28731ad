//! Protocol Buffers of an unknown schema: the numbers of the fields, and what their bytes tell.

use super::{lines::Lines, message::write};
use crate::decoded::readable;

/// One byte of so many is text, or it is taken for something else: random bytes are a message of numbers now and then.
const TEXT_OF: usize = 4;

/// The fields, where the whole value is a message.
pub fn decoded(_: &str, bytes: &[u8]) -> Option<String> {
    let mut lines = Lines::default();
    let text = if readable(bytes).is_none() { write(&mut lines, 0, bytes, &[])? } else { 0 };
    (text * TEXT_OF > bytes.len()).then(|| lines.into_text(true)).flatten()
}
