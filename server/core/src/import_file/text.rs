//! Splits a file into lines. Handles gzip, UTF-8, UTF-16 and all line endings.

use std::io::{self, BufRead, BufReader, Cursor, Read, Take};

use flate2::read::MultiGzDecoder;
use menagerie_model::znodes::change::{ImportFileError, ZnodeInputError};

use super::{Limits, Result, at_line, too_large};

/// Long enough to include tar's magic number.
const HEAD_BYTES: u64 = 512;
const GZIP_MAGIC: &[u8] = &[0x1f, 0x8b];
const ENCRYPTED_MAGIC: &[u8] = b"menagerie-enc-";
const ARCHIVE_MAGICS: [&[u8]; 5] =
    [b"PK\x03\x04", b"\xfd7zXZ", b"\x28\xb5\x2f\xfd", b"BZh", b"7z\xbc\xaf"];

pub struct Line {
    /// Counted from 1.
    pub number: u32,
    pub text: String,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Encoding {
    Utf8,
    Utf16Le,
    Utf16Be,
}

pub struct Lines<'a> {
    source: Take<BufReader<Box<dyn Read + 'a>>>,
    encoding: Encoding,
    limits: Limits,
    number: u32,
    /// Whether the last unit was a CR, so that a following LF belongs to the same line ending.
    is_after_cr: bool,
}

impl<'a> Lines<'a> {
    pub fn new(source: impl Read + 'a, limits: Limits) -> Result<Self> {
        let (mut head, mut source) = peek(Box::new(source))?;
        if head.starts_with(GZIP_MAGIC) {
            (head, source) = peek(Box::new(MultiGzDecoder::new(source)))?;
        }
        let encoding = match head[..] {
            [b'Z', b'K', b'S', b'N', ..] | [b'Z', b'K', b'L', b'G', ..] => {
                return Err(ZnodeInputError::File(ImportFileError::ServerData));
            }
            _ if head.starts_with(ENCRYPTED_MAGIC) => {
                return Err(ZnodeInputError::File(ImportFileError::Encrypted));
            }
            _ if is_archive(&head) => return Err(ZnodeInputError::File(ImportFileError::Archive)),
            [0xff, 0xfe, ..] | [1..0x80, 0, ..] => Encoding::Utf16Le,
            [0xfe, 0xff, ..] | [0, 1..0x80, ..] => Encoding::Utf16Be,
            _ => Encoding::Utf8,
        };
        Ok(Self {
            source: BufReader::new(source).take(limits.total.saturating_add(1)),
            encoding,
            limits,
            number: 0,
            is_after_cr: false,
        })
    }

    fn read_line(&mut self) -> Result<Option<Line>> {
        let mut bytes = Vec::new();
        loop {
            if self.encoding == Encoding::Utf8 {
                self.copy_plain_bytes(&mut bytes).map_err(read_error)?;
            }
            let unit = self.next_unit().map_err(read_error)?;
            if self.source.limit() == 0 {
                return Err(too_large(self.limits.total));
            }
            if bytes.len() > self.limits.in_memory {
                return Err(at_line(self.number + 1, too_large(self.limits.in_memory as u64)));
            }
            let follows_cr = std::mem::replace(&mut self.is_after_cr, unit == Some(0x0d));
            match unit {
                None if bytes.is_empty() => return Ok(None),
                Some(0x0a) if follows_cr && bytes.is_empty() => {}
                None | Some(0x0a | 0x0d) => break,
                Some(unit) if self.encoding == Encoding::Utf8 => bytes.push(unit as u8),
                Some(unit) => bytes.extend(unit.to_le_bytes()),
            }
        }
        self.number = self.number.saturating_add(1);
        let text = match self.encoding {
            Encoding::Utf8 => String::from_utf8(bytes).ok(),
            _ => char::decode_utf16(
                bytes.chunks(2).map(|pair| u16::from_le_bytes([pair[0], pair[1]])),
            )
            .map(|c| c.ok())
            .collect(),
        };
        let mut text = text.ok_or_else(|| {
            at_line(self.number, ZnodeInputError::File(ImportFileError::Encoding))
        })?;
        // Concatenated files have byte order marks in the middle too.
        if text.starts_with('\u{feff}') {
            text.remove(0);
        }
        Ok(Some(Line { number: self.number, text }))
    }

    /// Copies buffered bytes up to the end of the line.
    fn copy_plain_bytes(&mut self, line: &mut Vec<u8>) -> io::Result<()> {
        let buffered = self.source.fill_buf()?;
        let length =
            buffered.iter().position(|byte| b"\r\n".contains(byte)).unwrap_or(buffered.len());
        line.extend_from_slice(&buffered[..length]);
        self.source.consume(length);
        Ok(())
    }

    fn next_unit(&mut self) -> io::Result<Option<u16>> {
        let Some(first) = (&mut self.source).bytes().next().transpose()? else { return Ok(None) };
        if self.encoding == Encoding::Utf8 {
            return Ok(Some(first.into()));
        }
        // Half a unit becomes a lone surrogate, which is reported with its line.
        let Some(second) = (&mut self.source).bytes().next().transpose()? else {
            return Ok(Some(0xd800));
        };
        Ok(Some(if self.encoding == Encoding::Utf16Le {
            u16::from_le_bytes([first, second])
        } else {
            u16::from_be_bytes([first, second])
        }))
    }
}

impl Iterator for Lines<'_> {
    type Item = Result<Line>;

    fn next(&mut self) -> Option<Self::Item> {
        self.read_line().transpose()
    }
}

/// Returns the first bytes, and a reader that still has them.
fn peek<'a>(mut source: Box<dyn Read + 'a>) -> Result<(Vec<u8>, Box<dyn Read + 'a>)> {
    let mut head = Vec::new();
    source.by_ref().take(HEAD_BYTES).read_to_end(&mut head).map_err(read_error)?;
    Ok((head.clone(), Box::new(Cursor::new(head).chain(source))))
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
