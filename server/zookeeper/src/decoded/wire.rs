//! The wire format of Protocol Buffers: numbered fields, one after the other.

/// A field's value, as far as the bytes tell.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Value<'a> {
    /// Any number, flag or choice; the bits of a negative one are those of an `i64`.
    Number(u64),
    /// Eight bytes.
    Eight([u8; 8]),
    /// Four bytes.
    Four([u8; 4]),
    /// Text, bytes, or a message.
    Bytes(&'a [u8]),
}

/// Number and value of the first field, and the bytes after it.
pub fn field(bytes: &[u8]) -> Option<(u32, Value<'_>, &[u8])> {
    let (tag, rest) = varint(bytes)?;
    let number = u32::try_from(tag >> 3).ok().filter(|number| *number > 0)?;
    let (value, rest) = match tag & 7 {
        0 => varint(rest).map(|(value, rest)| (Value::Number(value), rest))?,
        1 => rest.split_first_chunk().map(|(value, rest)| (Value::Eight(*value), rest))?,
        2 => delimited(rest).map(|(value, rest)| (Value::Bytes(value), rest))?,
        5 => rest.split_first_chunk().map(|(value, rest)| (Value::Four(*value), rest))?,
        _ => return None,
    };
    Some((number, value, rest))
}

/// Bytes after their length, and those after them.
pub fn delimited(bytes: &[u8]) -> Option<(&[u8], &[u8])> {
    let (length, rest) = varint(bytes)?;
    rest.split_at_checked(usize::try_from(length).ok()?)
}

/// A number of seven bits a byte, as short as libraries write it.
pub fn varint(bytes: &[u8]) -> Option<(u64, &[u8])> {
    let end = bytes.iter().take(10).position(|byte| byte & 0x80 == 0)?;
    let (number, rest) = bytes.split_at(end + 1);
    let is_shortest = end == 0 || number[end] != 0;
    let fits = end < 9 || number[end] == 1;
    let value = number.iter().rev().fold(0, |value, byte| value << 7 | u64::from(byte & 0x7f));
    (is_shortest && fits).then_some((value, rest))
}
