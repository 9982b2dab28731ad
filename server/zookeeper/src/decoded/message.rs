//! A message of Protocol Buffers as lines, with the names that are known of its fields.

use super::{
    lines::{Lines, visible},
    number::Timed,
    wire,
    wire::Value,
};
use crate::decoded::readable;

/// Messages inside of messages that are opened.
const DEEPEST: usize = 10;
/// Fewer letters are no sign of text.
const WORD: usize = 3;
/// Programs number their fields from 1; a larger number is chance.
const LARGEST: u32 = 1_000;
/// Bytes shown of what is neither text nor a message.
const SHOWN: usize = 64;

/// Known fields: number, name and kind.
pub type Names = &'static [(u32, &'static str, Kind)];

/// What a field holds.
#[derive(Clone, Copy)]
pub enum Kind {
    /// What its bytes tell.
    Plain,
    /// Milliseconds since 1970.
    Time,
    /// One of these words, from 0.
    Word(&'static [&'static str]),
    /// Nothing to show.
    Secret,
    /// A message.
    Message(Names),
}

/// Writes a line for each field. Gives how many bytes are text; nothing where the bytes are no message, or one that no library writes: those write fields in the
/// order of their numbers.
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

/// The milliseconds of a time are rarely anything else.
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
        // A small number in a fixed width would be next to nothing as a fraction.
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

/// Text, or else a message, or else bytes.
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

/// Bytes as hex, cut where they are many.
pub struct Hex<'a>(pub &'a [u8]);

impl std::fmt::Display for Hex<'_> {
    fn fmt(&self, to: &mut std::fmt::Formatter) -> std::fmt::Result {
        to.write_str("0x")?;
        self.0.iter().take(SHOWN).try_for_each(|byte| write!(to, "{byte:02x}"))?;
        if self.0.len() > SHOWN { write!(to, "… ({} B)", self.0.len()) } else { Ok(()) }
    }
}
