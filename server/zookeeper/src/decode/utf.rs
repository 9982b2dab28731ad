//! Modified UTF-8, as written by Java's `DataOutput.writeUTF`: a two-byte length, then each UTF-16
//! code unit in one to three bytes.

/// Returns the string and the remaining bytes, or `None` if it is malformed.
pub fn read_string(bytes: &[u8]) -> Option<(String, &[u8])> {
    let (length, rest) = bytes.split_first_chunk()?;
    let (mut encoded, rest) = rest.split_at_checked(u16::from_be_bytes(*length).into())?;
    let mut units = Vec::new();
    while let Some((first, after)) = encoded.split_first() {
        let (bits, continuation) = match first {
            0x01..=0x7f => (*first, 0),
            0xc0..=0xdf => (first & 0x1f, 1),
            0xe0..=0xef => (first & 0x0f, 2),
            _ => return None,
        };
        let (continuation, after) = after.split_at_checked(continuation)?;
        units.push(continuation.iter().try_fold(u16::from(bits), |unit, byte| {
            (byte >> 6 == 2).then(|| unit << 6 | u16::from(byte & 0x3f))
        })?);
        encoded = after;
    }
    Some((String::from_utf16(&units).ok()?, rest))
}
