//! Renders a protobuf message as lines, with field names where the schema has them.

use super::{
    lines::{Lines, quote_if_empty},
    number::MaybeTimestamp,
    wire,
    wire::Value,
};
use crate::decode::as_text;

/// The maximum depth to which nested messages are expanded.
const MAX_DEPTH: usize = 10;
/// Shorter strings don't count as evidence of text.
const MIN_TEXT_BYTES: usize = 3;
/// Schemas number their fields from 1, so a larger number suggests random bytes.
const MAX_FIELD_NUMBER: u32 = 1_000;
/// The number of bytes shown of a value that is neither text nor a message.
const MAX_HEX_BYTES: usize = 64;

/// The number, name and kind of each known field.
pub type Schema = &'static [(u32, &'static str, Kind)];

/// The interpretation of a field's value.
#[derive(Clone, Copy)]
pub enum Kind {
    /// Inferred from the wire type and the content.
    Plain,
    /// Milliseconds since the Unix epoch.
    Time,
    /// An enum with these names, numbered from 0.
    Enum(&'static [&'static str]),
    /// A value that is masked.
    Secret,
    /// A nested message.
    Message(Schema),
}

/// Writes one line per field, and returns the number of bytes that are text.
///
/// Returns `None` if the bytes aren't a message that a protobuf library would write. Libraries
/// write fields in numeric order.
pub fn write(lines: &mut Lines, depth: usize, bytes: &[u8], schema: Schema) -> Option<usize> {
    let mut rest = bytes;
    let mut last_number = 0;
    let mut text_bytes = 0;
    while !rest.is_empty() {
        let (number, value, after) = wire::read_field(rest)?;
        if number < last_number || number > MAX_FIELD_NUMBER {
            return None;
        }
        rest = after;
        last_number = number;
        text_bytes += match schema.iter().find(|(field_number, ..)| *field_number == number) {
            Some((_, name, kind)) => write_field(lines, depth, name, value, *kind)?,
            None => write_field(lines, depth, &number.to_string(), value, guess_kind(value))?,
        };
    }
    Some(text_bytes)
}

/// Guesses the kind of an unknown field. A number in the range of millisecond timestamps is rarely
/// anything else.
const fn guess_kind(value: Value) -> Kind {
    if matches!(value, Value::Varint(_)) { Kind::Time } else { Kind::Plain }
}

fn write_field(
    lines: &mut Lines,
    depth: usize,
    name: &str,
    value: Value,
    kind: Kind,
) -> Option<usize> {
    match (value, kind) {
        (_, Kind::Secret) => lines.add(depth, format_args!("{name}: ***")),
        (Value::Bytes(bytes), Kind::Message(schema)) => {
            lines.add(depth, format_args!("{name}"));
            return if depth < MAX_DEPTH { write(lines, depth + 1, bytes, schema) } else { None };
        }
        (Value::Bytes(bytes), _) => return Some(write_delimited(lines, depth, name, bytes)),
        (_, Kind::Message(_)) => return None,
        (Value::Varint(value), Kind::Enum(variants)) => {
            match usize::try_from(value).ok().and_then(|value| variants.get(value)) {
                Some(variant) => lines.add(depth, format_args!("{name}: {variant}")),
                None => lines.add(depth, format_args!("{name}: {value}")),
            }
        }
        (Value::Varint(value), Kind::Time) => {
            lines.add(depth, format_args!("{name}: {}", MaybeTimestamp(value.cast_signed())))
        }
        (Value::Varint(value), Kind::Plain) => {
            lines.add(depth, format_args!("{name}: {}", value.cast_signed()))
        }
        // Treat small fixed-width values as integers: as floats they would be almost zero.
        (Value::Fixed64(bytes), _) => match u64::from_le_bytes(bytes) {
            integer if integer >> 48 == 0 => lines.add(depth, format_args!("{name}: {integer}")),
            bits => lines.add(depth, format_args!("{name}: {}", f64::from_bits(bits))),
        },
        (Value::Fixed32(bytes), _) => match u32::from_le_bytes(bytes) {
            integer if integer >> 24 == 0 => lines.add(depth, format_args!("{name}: {integer}")),
            bits => lines.add(depth, format_args!("{name}: {}", f32::from_bits(bits))),
        },
    }
    Some(0)
}

/// Writes a length-delimited value as text, a nested message or hex, whichever fits first. Returns
/// the number of bytes that are text.
fn write_delimited(lines: &mut Lines, depth: usize, name: &str, bytes: &[u8]) -> usize {
    if let Some(text) = as_text(bytes) {
        lines.add(depth, format_args!("{name}: {}", quote_if_empty(text)));
        return if text.len() < MIN_TEXT_BYTES { 0 } else { text.len() };
    }
    let was_full = lines.is_full();
    let position = lines.position();
    if depth < MAX_DEPTH {
        lines.add(depth, format_args!("{name}"));
        if let Some(text) = write(lines, depth + 1, bytes, &[]) {
            return text;
        }
    }
    if !was_full {
        lines.rewind(position);
    }
    lines.add(depth, format_args!("{name}: {}", Hex(bytes)));
    0
}

/// Bytes displayed as hex, truncated to [`MAX_HEX_BYTES`].
pub struct Hex<'a>(pub &'a [u8]);

impl std::fmt::Display for Hex<'_> {
    fn fmt(&self, f: &mut std::fmt::Formatter) -> std::fmt::Result {
        f.write_str("0x")?;
        self.0.iter().take(MAX_HEX_BYTES).try_for_each(|byte| write!(f, "{byte:02x}"))?;
        if self.0.len() > MAX_HEX_BYTES { write!(f, "… ({} B)", self.0.len()) } else { Ok(()) }
    }
}
