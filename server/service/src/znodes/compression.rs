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
    let compression = match bytes {
        [0x1f, 0x8b, ..] => DataCompression::Gzip,
        // The two-byte header of a zlib stream is a multiple of 31.
        [0x78, second, ..] if (0x7800 + u16::from(*second)) % 31 == 0 => DataCompression::Zlib,
        [0x28, 0xb5, 0x2f, 0xfd, ..] => DataCompression::Zstd,
        [0x04, 0x22, 0x4d, 0x18, ..] => DataCompression::Lz4,
        [0xff, 0x06, 0x00, 0x00, b's', b'N', b'a', b'P', b'p', b'Y', ..] => DataCompression::Snappy,
        _ => return None,
    };
    let decompressed = match compression {
        DataCompression::Gzip => read_limited(GzDecoder::new(bytes)),
        DataCompression::Zlib => read_limited(ZlibDecoder::new(bytes)),
        DataCompression::Zstd => read_limited(ruzstd::decoding::StreamingDecoder::new(bytes).ok()?),
        DataCompression::Lz4 => read_limited(lz4_flex::frame::FrameDecoder::new(bytes)),
        DataCompression::Snappy => read_limited(snap::read::FrameDecoder::new(bytes)),
    };
    decompressed.filter(|data| !data.is_empty()).map(|data| (compression, data))
}

fn read_limited(reader: impl Read) -> Option<Vec<u8>> {
    let mut data = Vec::new();
    reader.take(MAX_DECOMPRESSED_BYTES + 1).read_to_end(&mut data).ok()?;
    if data.len() as u64 > MAX_DECOMPRESSED_BYTES {
        return None;
    }
    Some(data)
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
}
