//! Decodes the text files that users supply.

use std::io::BufRead;

pub use encoding_rs_rw::DecodingReader;

/// Reads UTF-8, or UTF-16 with a byte order mark, as UTF-8 without the mark. Windows PowerShell
/// writes such UTF-16.
///
/// Invalid bytes are never replaced. The reader returns the text before them, and then an error.
pub fn decode<R: BufRead>(bytes: R) -> DecodingReader<R> {
    DecodingReader::new(bytes, encoding_rs::UTF_8.new_decoder())
}
