//! Renders a protobuf message as lines, with field names where the schema has them.

use super::{
    lines::{Lines, visible},
    number::Timed,
    wire,
    wire::Value,
};
use crate::decoded::readable;

/// The maximum depth to which nested messages are expanded.
const DEEPEST: usize = 10;
/// Shorter strings don't count as evidence of text.
const WORD: usize = 3;
/// Schemas number their fields from 1, so a larger number suggests random bytes.
const LARGEST: u32 = 1_000;
/// The number of bytes shown of a value that is neither text nor a message.
const SHOWN: usize = 64;

/// The number, name and kind of each known field.
pub type Names = &'static [(u32, &'static str, Kind)];

/// The interpretation of a field's value.
#[derive(Clone, Copy)]
pub enum Kind {
    /// Inferred from the wire type and the content.
    Plain,
    /// Milliseconds since the Unix epoch.
    Time,
    /// An enum with these names, numbered from 0.
    Word(&'static [&'static str]),
    /// A value that is masked.
    Secret,
    /// A nested message.
    Message(Names),
}

/// Writes one line per field, and returns the number of bytes that are text.
///
/// Returns `None` if the bytes aren't a message that a protobuf library would write. Libraries write fields in numeric order.
pub fn write(lines: &mut Lines, depth: usize, bytes: &[u8], names: Names) -> Option<usize> {
    let (mut rest, mut last, mut text) = (bytes, 0, 0);
    while !rest.is_empty() {
        let (number, value, after) = wire::field(rest)?;
        if number < last || number > LARGEST {
            return None;
        }
        (rest, last) = (after, number);
        text += match names.iter().find(|(known, ..)| *known == number) {
            Some((_, name, kind)) => field(lines, depth, name, value, *kind)?,
            None => field(lines, depth, &number.to_string(), value, guessed(value))?,
        };
    }
    Some(text)
}

/// Guesses the kind of an unknown field. A number in the range of millisecond timestamps is rarely anything else.
const fn guessed(value: Value) -> Kind {
    if matches!(value, Value::Number(_)) { Kind::Time } else { Kind::Plain }
}

fn field(lines: &mut Lines, depth: usize, name: &str, value: Value, kind: Kind) -> Option<usize> {
    match (value, kind) {
        (_, Kind::Secret) => lines.add(depth, format_args!("{name}: ***")),
        (Value::Bytes(bytes), Kind::Message(names)) => {
            lines.add(depth, format_args!("{name}"));
            return if depth < DEEPEST { write(lines, depth + 1, bytes, names) } else { None };
        }
        (Value::Bytes(bytes), _) => return Some(open(lines, depth, name, bytes)),
        (_, Kind::Message(_)) => return None,
        (Value::Number(value), Kind::Word(words)) => match usize::try_from(value).ok().and_then(|value| words.get(value)) {
            Some(word) => lines.add(depth, format_args!("{name}: {word}")),
            None => lines.add(depth, format_args!("{name}: {value}")),
        },
        (Value::Number(value), Kind::Time) => lines.add(depth, format_args!("{name}: {}", Timed(value.cast_signed()))),
        (Value::Number(value), Kind::Plain) => lines.add(depth, format_args!("{name}: {}", value.cast_signed())),
        // Treat small fixed-width values as integers: as floats they would be almost zero.
        (Value::Eight(bytes), _) => match u64::from_le_bytes(bytes) {
            whole if whole >> 48 == 0 => lines.add(depth, format_args!("{name}: {whole}")),
            bits => lines.add(depth, format_args!("{name}: {}", f64::from_bits(bits))),
        },
        (Value::Four(bytes), _) => match u32::from_le_bytes(bytes) {
            whole if whole >> 24 == 0 => lines.add(depth, format_args!("{name}: {whole}")),
            bits => lines.add(depth, format_args!("{name}: {}", f32::from_bits(bits))),
        },
    }
    Some(0)
}

/// Writes a length-delimited value as text, a nested message or hex, whichever fits first. Returns the number of bytes that are text.
fn open(lines: &mut Lines, depth: usize, name: &str, bytes: &[u8]) -> usize {
    if let Some(text) = readable(bytes) {
        lines.add(depth, format_args!("{name}: {}", visible(text)));
        return if text.len() < WORD { 0 } else { text.len() };
    }
    let (was_full, end) = (lines.is_full(), lines.end());
    if depth < DEEPEST {
        lines.add(depth, format_args!("{name}"));
        if let Some(text) = write(lines, depth + 1, bytes, &[]) {
            return text;
        }
    }
    if !was_full {
        lines.back_to(end);
    }
    lines.add(depth, format_args!("{name}: {}", Hex(bytes)));
    0
}

/// Bytes displayed as hex, truncated to [`MAX_HEX_BYTES`].
pub struct Hex<'a>(pub &'a [u8]);

impl std::fmt::Display for Hex<'_> {
    fn fmt(&self, to: &mut std::fmt::Formatter) -> std::fmt::Result {
        to.write_str("0x")?;
        self.0.iter().take(SHOWN).try_for_each(|byte| write!(to, "{byte:02x}"))?;
        if self.0.len() > SHOWN { write!(to, "… ({} B)", self.0.len()) } else { Ok(()) }
    }
}
