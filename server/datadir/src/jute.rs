//! Decodes jute, ZooKeeper's serialization: big-endian numbers, and lists and bytes that follow
//! their length.

use std::io::{BufRead, ErrorKind::Interrupted};

use menagerie_model::{Zxid, znodes::join_surrogates};
use simd_adler32::Adler32;

use crate::{Error, ErrorKind};

/// The limit on a znode's data, a path or a transaction. By default, ZooKeeper's own is 1 MiB.
pub const MAX_FIELD_BYTES: usize = 128 << 20;
/// The length that stands for null.
pub const NULL: i32 = -1;
pub const FORMAT_VERSION: i32 = 2;

/// A reader that keeps its offset.
pub struct Decoder<R> {
    source: R,
    pub offset: u64,
    checksum: Option<Adler32>,
}

impl<R: BufRead> Decoder<R> {
    pub fn new(source: R) -> Self {
        Self { source, offset: 0, checksum: None }
    }

    /// Creates a decoder that also keeps the checksum of all that it has read, as a snapshot needs.
    /// A log has one for each record.
    pub fn with_checksum(source: R) -> Self {
        Self { checksum: Some(Adler32::new()), ..Self::new(source) }
    }

    pub fn checksum(&self) -> Option<u64> {
        self.checksum.as_ref().map(|checksum| checksum.finish().into())
    }

    /// Passes up to `limit` bytes to `take`, in pieces. Returns whether the file had that many.
    pub fn consume(
        &mut self,
        mut limit: usize,
        mut take: impl FnMut(&[u8]),
    ) -> Result<bool, Error> {
        while limit > 0 {
            let buffer = match self.source.fill_buf() {
                Ok([]) => return Ok(false),
                Ok(buffer) => buffer,
                Err(error) if error.kind() == Interrupted => continue,
                Err(error) => return Err(ErrorKind::from(error).at(self.offset)),
            };
            let length = buffer.len().min(limit);
            if let Some(checksum) = &mut self.checksum {
                checksum.write(&buffer[..length]);
            }
            take(&buffer[..length]);
            self.source.consume(length);
            self.offset += length as u64;
            limit -= length;
        }
        Ok(true)
    }

    pub fn is_at_end(&mut self) -> Result<bool, Error> {
        self.source
            .fill_buf()
            .map(<[u8]>::is_empty)
            .map_err(|error| ErrorKind::from(error).at(self.offset))
    }

    pub fn array<const N: usize>(&mut self) -> Result<[u8; N], Error> {
        let start = self.offset;
        let mut array = [0; N];
        let mut filled = 0;
        let is_whole = self.consume(N, |piece| {
            array[filled..filled + piece.len()].copy_from_slice(piece);
            filled += piece.len();
        })?;
        if is_whole { Ok(array) } else { Err(ErrorKind::Truncated.at(start)) }
    }

    pub fn bool(&mut self) -> Result<bool, Error> {
        self.array().map(|[byte]| byte != 0)
    }

    pub fn i32(&mut self) -> Result<i32, Error> {
        self.array().map(i32::from_be_bytes)
    }

    pub fn i64(&mut self) -> Result<i64, Error> {
        self.array().map(i64::from_be_bytes)
    }

    pub fn u64(&mut self) -> Result<u64, Error> {
        self.array().map(u64::from_be_bytes)
    }

    /// Reads a zxid. ZooKeeper writes -1 for "none yet", which becomes 0.
    pub fn zxid(&mut self) -> Result<Zxid, Error> {
        self.i64().map(|zxid| Zxid(zxid.try_into().unwrap_or(0)))
    }

    /// Reads the length of bytes or of a list. Returns `None` for null.
    pub fn length(&mut self) -> Result<Option<usize>, Error> {
        let start = self.offset;
        match self.i32()? {
            NULL => Ok(None),
            length => {
                let length =
                    usize::try_from(length).ok().filter(|length| *length <= MAX_FIELD_BYTES);
                length.map(Some).ok_or(ErrorKind::Invalid("length").at(start))
            }
        }
    }

    pub fn bytes(&mut self) -> Result<Option<Vec<u8>>, Error> {
        let start = self.offset;
        let Some(length) = self.length()? else { return Ok(None) };
        let mut bytes = Vec::new();
        if self.consume(length, |piece| bytes.extend_from_slice(piece))? {
            Ok(Some(bytes))
        } else {
            Err(ErrorKind::Truncated.at(start))
        }
    }

    /// Reads a string, whatever its bytes. Null becomes empty.
    pub fn string(&mut self) -> Result<String, Error> {
        Ok(String::from_utf8(self.bytes()?.unwrap_or_default())
            .unwrap_or_else(|error| join_surrogates(error.as_bytes())))
    }

    /// Reads a list. Null becomes empty.
    pub fn list<T>(
        &mut self,
        mut item: impl FnMut(&mut Self) -> Result<T, Error>,
    ) -> Result<Vec<T>, Error> {
        let start = self.offset;
        let mut items = Vec::new();
        for _ in 0..self.length()?.unwrap_or(0) {
            items.push(item(self)?);
            if self.offset - start > MAX_FIELD_BYTES as u64 {
                return Err(ErrorKind::Invalid("length").at(start));
            }
        }
        Ok(items)
    }

    /// Reads the start of a snapshot or a log.
    pub fn header(&mut self, magic: [u8; 4]) -> Result<(), Error> {
        if self.array()? != magic {
            return Err(ErrorKind::Invalid("magic number").at(0));
        }
        if self.i32()? != FORMAT_VERSION {
            return Err(ErrorKind::Invalid("format version").at(4));
        }
        // The database ID, which ZooKeeper doesn't use.
        self.i64().map(drop)
    }
}

/// Encodes a length. Every field comes from a reader, which limits it to far less than 4 GiB.
pub const fn length(length: usize) -> [u8; 4] {
    (length as u32).to_be_bytes()
}

/// Appends bytes after their length, or null.
pub fn push_field(record: &mut Vec<u8>, field: Option<&[u8]>) {
    record.extend(field.map_or(NULL.to_be_bytes(), |field| length(field.len())));
    record.extend_from_slice(field.unwrap_or_default());
}

#[cfg(test)]
mod tests {
    use proptest::{prelude::*, test_runner::RngSeed};

    use super::*;

    fn read_string(bytes: &[u8]) -> String {
        Decoder::new([&length(bytes.len()), bytes].concat().as_slice()).string().unwrap()
    }

    /// Encodes each UTF-16 unit by itself, as ZooKeeper does.
    fn encode_units(text: &str) -> Vec<u8> {
        let encode = |unit: u16| match char::from_u32(unit.into()) {
            Some(character) => character.to_string().into_bytes(),
            None => vec![0xed, 0x80 | (unit >> 6 & 0x3f) as u8, 0x80 | (unit & 0x3f) as u8],
        };
        text.encode_utf16().flat_map(encode).collect()
    }

    #[test]
    fn character_above_u_ffff_is_read_from_its_halves() {
        assert_eq!(read_string(b"\xed\xa1\x82\xed\xbe\xb7:x"), "\u{20bb7}:x");
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(70), failure_persistence: None, ..ProptestConfig::default() })]

        #[test]
        fn every_string_is_read_as_it_was_written(text in ".*") {
            prop_assert_eq!(read_string(&encode_units(&text)), text);
        }

        #[test]
        fn invalid_bytes_keep_the_text_around_them(bytes in prop::collection::vec(0x80..=0xff_u8, 0..12)) {
            let text = read_string(&[b"a", bytes.as_slice(), b"z"].concat());
            prop_assert!(text.starts_with('a') && text.ends_with('z'));
        }
    }
}
