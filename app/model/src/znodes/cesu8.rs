//! The encoding in which ZooKeeper writes strings, to its files and to clients.

/// Decodes CESU-8: ZooKeeper writes each half of a character above U+FFFF as a character of its
/// own. Other faults become U+FFFD, as in Java.
pub fn join_surrogates(mut bytes: &[u8]) -> String {
    let mut joined = Vec::with_capacity(bytes.len());
    let ten_bits = |high: u8, low: u8| u32::from(high & 0x0f) << 6 | u32::from(low & 0x3f);
    loop {
        bytes = match bytes {
            [] => return String::from_utf8_lossy(&joined).into_owned(),
            [
                0xed,
                a @ 0xa0..=0xaf,
                b @ 0x80..=0xbf,
                0xed,
                c @ 0xb0..=0xbf,
                d @ 0x80..=0xbf,
                rest @ ..,
            ] => {
                let character =
                    char::from_u32(0x10000 + (ten_bits(*a, *b) << 10 | ten_bits(*c, *d)));
                joined.extend(
                    character
                        .unwrap_or(char::REPLACEMENT_CHARACTER)
                        .encode_utf8(&mut [0; 4])
                        .bytes(),
                );
                rest
            }
            [byte, rest @ ..] => {
                joined.push(*byte);
                rest
            }
        };
    }
}
