//! The protobuf wire format: a sequence of numbered fields.

/// A field's value, by wire type.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Value<'a> {
    /// An integer, boolean or enum. A negative number has the bits of an `i64`.
    Varint(u64),
    Fixed64([u8; 8]),
    Fixed32([u8; 4]),
    /// A string, bytes or a nested message.
    Bytes(&'a [u8]),
}

/// Returns the first field's number and value, and the remaining bytes.
pub fn read_field(bytes: &[u8]) -> Option<(u32, Value<'_>, &[u8])> {
    let (tag, rest) = read_varint(bytes)?;
    let number = u32::try_from(tag >> 3).ok().filter(|number| *number > 0)?;
    let (value, rest) = match tag & 7 {
        0 => read_varint(rest).map(|(value, rest)| (Value::Varint(value), rest))?,
        1 => rest.split_first_chunk().map(|(value, rest)| (Value::Fixed64(*value), rest))?,
        2 => read_delimited(rest).map(|(value, rest)| (Value::Bytes(value), rest))?,
        5 => rest.split_first_chunk().map(|(value, rest)| (Value::Fixed32(*value), rest))?,
        _ => return None,
    };
    Some((number, value, rest))
}

/// Returns a length-prefixed value and the remaining bytes.
pub fn read_delimited(bytes: &[u8]) -> Option<(&[u8], &[u8])> {
    let (length, rest) = read_varint(bytes)?;
    rest.split_at_checked(usize::try_from(length).ok()?)
}

/// Returns a varint and the remaining bytes. Accepts only the shortest encoding, which is what
/// libraries write.
pub fn read_varint(bytes: &[u8]) -> Option<(u64, &[u8])> {
    let end = bytes.iter().take(10).position(|byte| byte & 0x80 == 0)?;
    let (number, rest) = bytes.split_at(end + 1);
    let is_shortest = end == 0 || number[end] != 0;
    let fits = end < 9 || number[end] == 1;
    let value = number.iter().rev().fold(0, |value, byte| value << 7 | u64::from(byte & 0x7f));
    (is_shortest && fits).then_some((value, rest))
}
