//! Unpacks a snapshot. Its first bytes tell the compression, because a downloaded file has often
//! lost its name.

use std::io::{self, BufRead, BufReader, Cursor, Read};

use flate2::read::GzDecoder;

pub const BUFFER_BYTES: usize = 64 << 10;
const GZIP_MAGIC: &[u8] = b"\x1f\x8b";
/// snappy-java has a framing of its own. Two version numbers follow the magic number.
const SNAPPY_MAGIC: &[u8] = b"\x82SNAPPY\0";
const SNAPPY_HEADER_BYTES: u64 = 16;
/// snappy-java writes blocks of 32 KiB.
const MAX_BLOCK_BYTES: usize = 4 << 20;

pub fn unpack<'a>(mut source: impl Read + 'a) -> io::Result<Box<dyn BufRead + 'a>> {
    let mut start = Vec::new();
    source.by_ref().take(SNAPPY_HEADER_BYTES).read_to_end(&mut start)?;
    if start.starts_with(SNAPPY_MAGIC) {
        return Ok(Box::new(BufReader::with_capacity(
            BUFFER_BYTES,
            SnappyBlocks { source, block: Cursor::default() },
        )));
    }
    let is_gzip = start.starts_with(GZIP_MAGIC);
    let whole = Cursor::new(start).chain(source);
    let unpacked: Box<dyn Read + 'a> =
        if is_gzip { Box::new(GzDecoder::new(whole)) } else { Box::new(whole) };
    Ok(Box::new(BufReader::with_capacity(BUFFER_BYTES, unpacked)))
}

/// Snappy blocks, each after its packed length.
struct SnappyBlocks<R> {
    source: R,
    block: Cursor<Vec<u8>>,
}

impl<R: Read> SnappyBlocks<R> {
    fn next_block(&mut self) -> io::Result<Option<Vec<u8>>> {
        let too_large =
            || io::Error::new(io::ErrorKind::InvalidData, "a snappy block is too large");
        let mut length = Vec::new();
        if self.source.by_ref().take(4).read_to_end(&mut length)? == 0 {
            return Ok(None);
        }
        let length =
            u32::from_be_bytes(length.try_into().map_err(|_| io::ErrorKind::UnexpectedEof)?)
                as usize;
        if length > MAX_BLOCK_BYTES {
            return Err(too_large());
        }
        let mut packed = vec![0; length];
        self.source.read_exact(&mut packed)?;
        if snap::raw::decompress_len(&packed)? > MAX_BLOCK_BYTES {
            return Err(too_large());
        }
        Ok(Some(snap::raw::Decoder::new().decompress_vec(&packed)?))
    }
}

impl<R: Read> Read for SnappyBlocks<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        while self.block.fill_buf()?.is_empty() {
            let Some(block) = self.next_block()? else { return Ok(0) };
            self.block = Cursor::new(block);
        }
        self.block.read(buffer)
    }
}
