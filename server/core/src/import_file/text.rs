//! Splits a text file into lines. Handles gzip and all line endings, and leaves out comments.

use std::io::{self, BufRead, BufReader, Cursor, Read, Take};

use encoding_rs_rw::MalformedError;
use flate2::read::MultiGzDecoder;
use menagerie_model::znodes::change::{ImportFileError, ZnodeInputError};

use super::{Limits, Result, at_line, too_large};
use crate::text::{self, DecodingReader};

/// Long enough to include tar's magic number.
const HEAD_BYTES: u64 = 512;
/// The size of the pieces in which the rest of a cut line is read.
const PIECE_BYTES: usize = 64 << 10;
const BYTE_ORDER_MARK: char = '\u{feff}';
const GZIP_MAGIC: &[u8] = &[0x1f, 0x8b];
const ENCRYPTED_MAGIC: &[u8] = b"menagerie-enc-";
const ARCHIVE_MAGICS: [&[u8]; 5] =
    [b"PK\x03\x04", b"\xfd7zXZ", b"\x28\xb5\x2f\xfd", b"BZh", b"7z\xbc\xaf"];

/// A line without its end. One that exceeds [`Limits::znode`] is cut, and its rest follows in
/// pieces with the same number.
pub struct Line {
    /// Counted from 1.
    pub number: u32,
    pub text: String,
}

impl Line {
    pub const fn is_cut(&self, limits: Limits) -> bool {
        self.text.len() > limits.znode
    }

    /// Fails if the line is cut.
    pub fn into_whole(self, limits: Limits) -> Result<Self> {
        if self.is_cut(limits) {
            return Err(at_line(self.number, too_large(limits.znode as u64)));
        }
        Ok(self)
    }

    /// Returns whether the line is blank, a comment or a Markdown fence.
    fn is_comment(&self) -> bool {
        let text = self.text.trim();
        text.is_empty() || ["#", "//", "```"].iter().any(|start| text.starts_with(start))
    }
}

/// The bytes after decompression, up to one more than [`Limits::total`].
type Bytes<'a> = BufReader<Take<Box<dyn Read + 'a>>>;

pub struct Lines<'a> {
    text: BufReader<DecodingReader<Bytes<'a>>>,
    limits: Limits,
    /// The line that is being read.
    number: u32,
    /// Whether the last line ended with a CR, so that a following LF belongs to it.
    is_after_cr: bool,
    /// Whether the line that is being read was cut, and has more pieces.
    is_in_line: bool,
}

impl<'a> Lines<'a> {
    pub fn new(source: impl Read + 'a, limits: Limits) -> Result<Self> {
        let (mut head, mut source) = peek(Box::new(source))?;
        if head.starts_with(GZIP_MAGIC) {
            (head, source) = peek(Box::new(MultiGzDecoder::new(source)))?;
        }
        if let Some(error) = refuse_binary(&head) {
            return Err(ZnodeInputError::File(error));
        }
        let bytes = BufReader::new(source.take(limits.total.saturating_add(1)));
        Ok(Self {
            text: BufReader::new(text::decode(bytes)),
            limits,
            number: 0,
            is_after_cr: false,
            is_in_line: false,
        })
    }

    fn read_content(&mut self) -> Result<Option<Line>> {
        if self.is_in_line {
            return Ok(Some(Line { number: self.number, text: self.read_piece(PIECE_BYTES)? }));
        }
        while let Some(line) = self.read_line()? {
            if !line.is_comment() {
                return Ok(Some(line));
            }
            line.into_whole(self.limits)?;
        }
        Ok(None)
    }

    fn read_line(&mut self) -> Result<Option<Line>> {
        self.number = self.number.saturating_add(1);
        if self.is_after_cr && self.fill_buffer()?.starts_with(b"\n") {
            self.text.consume(1);
        }
        if self.fill_buffer()?.is_empty() {
            return Ok(None);
        }
        // Concatenated files have byte order marks in the middle too. A cut line must still exceed
        // the limit without its mark.
        let mut text = self.read_piece(self.limits.znode + BYTE_ORDER_MARK.len_utf8())?;
        if text.starts_with(BYTE_ORDER_MARK) {
            text.remove(0);
        }
        Ok(Some(Line { number: self.number, text }))
    }

    /// Reads to the end of the line, or stops between two characters soon after `max_bytes`.
    fn read_piece(&mut self, max_bytes: usize) -> Result<String> {
        let mut piece = Vec::new();
        self.is_in_line = false;
        while let buffered @ [next, ..] = self.fill_buffer()? {
            let starts_character = next & 0xc0 != 0x80;
            if piece.len() > max_bytes && starts_character {
                self.is_in_line = true;
                break;
            }
            let length =
                buffered.iter().position(|byte| b"\r\n".contains(byte)).unwrap_or(buffered.len());
            let line_end = buffered.get(length).copied();
            piece.extend_from_slice(&buffered[..length]);
            self.text.consume(length);
            if let Some(line_end) = line_end {
                self.text.consume(1);
                self.is_after_cr = line_end == b'\r';
                break;
            }
        }
        String::from_utf8(piece).map_err(|_| self.encoding_error())
    }

    /// Returns the next decoded bytes, or none at the end of the file.
    fn fill_buffer(&mut self) -> Result<&[u8]> {
        let failure = self.text.fill_buf().err();
        // First, because the limit may have cut a character in two.
        if self.text.get_ref().reader_ref().get_ref().limit() == 0 {
            return Err(too_large(self.limits.total));
        }
        match failure {
            None => Ok(self.text.buffer()),
            Some(error) if MalformedError::wrapped_in(&error).is_some() => {
                Err(self.encoding_error())
            }
            Some(error) => Err(read_error(error)),
        }
    }

    fn encoding_error(&self) -> ZnodeInputError {
        at_line(self.number, ZnodeInputError::File(ImportFileError::Encoding))
    }
}

impl Iterator for Lines<'_> {
    type Item = Result<Line>;

    fn next(&mut self) -> Option<Self::Item> {
        self.read_content().transpose()
    }
}

/// Returns the first bytes, and a reader that still has them.
fn peek<'a>(mut source: Box<dyn Read + 'a>) -> Result<(Vec<u8>, Box<dyn Read + 'a>)> {
    let mut head = Vec::new();
    source.by_ref().take(HEAD_BYTES).read_to_end(&mut head).map_err(read_error)?;
    Ok((head.clone(), Box::new(Cursor::new(head).chain(source))))
}

/// Recognises the binary files that users mistake for an export.
fn refuse_binary(head: &[u8]) -> Option<ImportFileError> {
    if head.starts_with(b"ZKSN") || head.starts_with(b"ZKLG") {
        Some(ImportFileError::ServerData)
    } else if head.starts_with(ENCRYPTED_MAGIC) {
        Some(ImportFileError::Encrypted)
    } else if is_archive(head) {
        Some(ImportFileError::Archive)
    } else {
        None
    }
}

fn is_archive(head: &[u8]) -> bool {
    let is_tar = head.get(257..262) == Some(b"ustar") && head.contains(&0);
    is_tar
        || head.starts_with(GZIP_MAGIC)
        || ARCHIVE_MAGICS.iter().any(|magic| head.starts_with(magic))
}

fn read_error(_: io::Error) -> ZnodeInputError {
    ZnodeInputError::File(ImportFileError::Damaged)
}
