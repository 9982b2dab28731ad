//! Decompresses znode data that a client compressed. Data that would exceed a limit stays
//! compressed, which stops decompression bombs.

use std::io::Read;

use flate2::read::{GzDecoder, ZlibDecoder};
use menagerie_view::znodes::DataCompression;

const MAX_DECOMPRESSED_BYTES: u64 = 8 << 20;

/// Detects the compression format by its magic bytes, and returns it with the decompressed data.
///
/// Returns `None` if the data can't be decompressed. It is then shown as it is.
pub fn decompress(bytes: &[u8]) -> Option<(DataCompression, Vec<u8>)> {
    let compression = detect(bytes)?;
    let data = read_start(compression, bytes, MAX_DECOMPRESSED_BYTES + 1)?;
    (data.len() as u64 <= MAX_DECOMPRESSED_BYTES).then_some((compression, data))
}

/// Returns up to `max_bytes` from the start of compressed data, however large the rest is.
///
/// Decoders work ahead by a block or a window, which is at most [`MAX_DECOMPRESSED_BYTES`] here.
pub fn decompress_start(bytes: &[u8], max_bytes: u64) -> Option<Vec<u8>> {
    let compression = detect(bytes)?;
    if compression == DataCompression::Zstd && zstd_window_bytes(bytes)? > MAX_DECOMPRESSED_BYTES {
        return None;
    }
    read_start(compression, bytes, max_bytes)
}

/// Returns the format that the magic bytes name.
pub fn detect(bytes: &[u8]) -> Option<DataCompression> {
    Some(match bytes {
        [0x1f, 0x8b, ..] => DataCompression::Gzip,
        // The two-byte header of a zlib stream is a multiple of 31.
        [0x78, second, ..] if (0x7800 + u16::from(*second)) % 31 == 0 => DataCompression::Zlib,
        [0x28, 0xb5, 0x2f, 0xfd, ..] => DataCompression::Zstd,
        [0x04, 0x22, 0x4d, 0x18, ..] => DataCompression::Lz4,
        [0xff, 0x06, 0x00, 0x00, b's', b'N', b'a', b'P', b'p', b'Y', ..] => DataCompression::Snappy,
        _ => return None,
    })
}

/// Reads the window size from a frame's header (RFC 8878, section 3.1.1.1).
fn zstd_window_bytes(frame: &[u8]) -> Option<u64> {
    let [_, _, _, _, flags, rest @ ..] = frame else { return None };
    let is_single_segment = flags & 0x20 != 0;
    if !is_single_segment {
        let descriptor = *rest.first()?;
        let base = 1_u64 << (10 + (descriptor >> 3));
        return Some(base + base / 8 * u64::from(descriptor & 7));
    }
    // The window is the whole content, whose size follows the dictionary's ID.
    let id_bytes: usize = [0, 1, 2, 4][usize::from(flags & 3)];
    let size_bytes = 1_usize << (flags >> 6);
    let size = rest.get(id_bytes..id_bytes + size_bytes)?;
    Some(size.iter().rev().fold(0, |size, byte| (size << 8) | u64::from(*byte)))
}

fn read_start(compression: DataCompression, bytes: &[u8], max_bytes: u64) -> Option<Vec<u8>> {
    let decoder: Box<dyn Read + '_> = match compression {
        DataCompression::Gzip => Box::new(GzDecoder::new(bytes)),
        DataCompression::Zlib => Box::new(ZlibDecoder::new(bytes)),
        DataCompression::Zstd => Box::new(ruzstd::decoding::StreamingDecoder::new(bytes).ok()?),
        DataCompression::Lz4 => Box::new(lz4_flex::frame::FrameDecoder::new(bytes)),
        DataCompression::Snappy => Box::new(snap::read::FrameDecoder::new(bytes)),
    };
    let mut data = Vec::new();
    decoder.take(max_bytes).read_to_end(&mut data).ok()?;
    (!data.is_empty()).then_some(data)
}

#[cfg(test)]
mod tests {
    use std::io::Write;

    use flate2::{
        Compression,
        write::{GzEncoder, ZlibEncoder},
    };
    use ruzstd::encoding::{CompressionLevel, compress_to_vec};

    use super::*;

    fn compress_all(data: &[u8]) -> [(DataCompression, Vec<u8>); 5] {
        let write_to = |mut writer: Box<dyn Write + '_>| writer.write_all(data).unwrap();
        let mut lz4 = lz4_flex::frame::FrameEncoder::new(Vec::new());
        let mut snappy = Vec::new();
        lz4.write_all(data).unwrap();
        write_to(Box::new(snap::write::FrameEncoder::new(&mut snappy)));
        let mut gzip = GzEncoder::new(Vec::new(), Compression::default());
        gzip.write_all(data).unwrap();
        let mut zlib = ZlibEncoder::new(Vec::new(), Compression::default());
        zlib.write_all(data).unwrap();
        [
            (DataCompression::Gzip, gzip.finish().unwrap()),
            (DataCompression::Zlib, zlib.finish().unwrap()),
            (DataCompression::Zstd, compress_to_vec(data, CompressionLevel::Fastest)),
            (DataCompression::Lz4, lz4.finish().unwrap()),
            (DataCompression::Snappy, snappy),
        ]
    }

    #[test]
    fn decompresses_every_format() {
        for (compression, bytes) in compress_all(br#"{"a":1}"#) {
            assert_eq!(decompress(&bytes), Some((compression, br#"{"a":1}"#.to_vec())));
        }
    }

    #[test]
    fn rejects_decompression_bomb() {
        for (compression, bytes) in compress_all(&vec![0; 30_000_000]) {
            assert_eq!(
                decompress(&bytes).map(|(_, data)| data.len() as u64),
                None,
                "{compression:?}"
            );
        }
    }

    #[test]
    fn rejects_invalid_data_after_magic_bytes() {
        for bytes in [
            &b""[..],
            b"x\x9cno zlib",
            b"\x1f\x8bno gzip",
            b"\x28\xb5\x2f\xfdno",
            b"\x04\x22\x4d\x18no",
            b"xylophone",
            b"{}",
        ] {
            assert_eq!(decompress(bytes), None, "{bytes:?}");
        }
    }

    #[test]
    fn start_of_every_format_is_read_alone() {
        for (compression, bytes) in compress_all(&b"abc".repeat(1_000)) {
            assert_eq!(decompress_start(&bytes, 4), Some(b"abca".to_vec()), "{compression:?}");
        }
    }

    #[test]
    fn zstd_window_is_read_from_the_header() {
        let window =
            |header: &[u8]| zstd_window_bytes(&[&b"\x28\xb5\x2f\xfd"[..], header].concat());
        assert_eq!(window(&[0x00, 0x80]), Some(64 << 20));
        assert_eq!(window(&[0xa0, 0, 0, 0, 4]), Some(64 << 20));
        assert_eq!(window(&[0xa0, 0]), None);
    }
}
