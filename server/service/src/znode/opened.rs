//! Decompresses znode data that a client compressed. Data that would exceed a limit stays compressed, which stops decompression bombs.

use std::io::Read;

use flate2::read::{GzDecoder, ZlibDecoder};
use menagerie_model::znode::Packing;

const MOST: u64 = 8 << 20;

/// Detects the compression format by its magic bytes, and returns it with the decompressed data.
///
/// Returns `None` if the data can't be decompressed. It is then shown as it is.
pub fn opened(bytes: &[u8]) -> Option<(Packing, Vec<u8>)> {
    let packing = match bytes {
        [0x1f, 0x8b, ..] => Packing::Gzip,
        // The two-byte header of a zlib stream is a multiple of 31.
        [0x78, second, ..] if (0x7800 + u16::from(*second)) % 31 == 0 => Packing::Zlib,
        [0x28, 0xb5, 0x2f, 0xfd, ..] => Packing::Zstd,
        [0x04, 0x22, 0x4d, 0x18, ..] => Packing::Lz4,
        [0xff, 0x06, 0x00, 0x00, b's', b'N', b'a', b'P', b'p', b'Y', ..] => Packing::Snappy,
        _ => return None,
    };
    let unpacked = match packing {
        Packing::Gzip => read(GzDecoder::new(bytes)),
        Packing::Zlib => read(ZlibDecoder::new(bytes)),
        Packing::Zstd => read(ruzstd::decoding::StreamingDecoder::new(bytes).ok()?),
        Packing::Lz4 => read(lz4_flex::frame::FrameDecoder::new(bytes)),
        Packing::Snappy => read(snap::read::FrameDecoder::new(bytes)),
    };
    unpacked.filter(|inside| !inside.is_empty()).map(|inside| (packing, inside))
}

fn read(from: impl Read) -> Option<Vec<u8>> {
    let mut inside = Vec::new();
    from.take(MOST + 1).read_to_end(&mut inside).ok()?;
    (inside.len() as u64 <= MOST).then_some(inside)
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

    fn packed(inside: &[u8]) -> [(Packing, Vec<u8>); 5] {
        let written = |mut to: Box<dyn Write + '_>| to.write_all(inside).unwrap();
        let (mut lz4, mut snappy) = (lz4_flex::frame::FrameEncoder::new(Vec::new()), Vec::new());
        lz4.write_all(inside).unwrap();
        written(Box::new(snap::write::FrameEncoder::new(&mut snappy)));
        let mut gzip = GzEncoder::new(Vec::new(), Compression::default());
        gzip.write_all(inside).unwrap();
        let mut zlib = ZlibEncoder::new(Vec::new(), Compression::default());
        zlib.write_all(inside).unwrap();
        [
            (Packing::Gzip, gzip.finish().unwrap()),
            (Packing::Zlib, zlib.finish().unwrap()),
            (Packing::Zstd, compress_to_vec(inside, CompressionLevel::Fastest)),
            (Packing::Lz4, lz4.finish().unwrap()),
            (Packing::Snappy, snappy),
        ]
    }

    #[test]
    fn decompresses_every_format() {
        for (packing, bytes) in packed(br#"{"a":1}"#) {
            assert_eq!(opened(&bytes), Some((packing, br#"{"a":1}"#.to_vec())));
        }
    }

    #[test]
    fn rejects_decompression_bomb() {
        for (packing, bytes) in packed(&vec![0; 30_000_000]) {
            assert_eq!(opened(&bytes).map(|(_, inside)| inside.len() as u64), None, "{packing:?}");
        }
    }

    #[test]
    fn rejects_invalid_data_after_magic_bytes() {
        for bytes in [&b""[..], b"x\x9cno zlib", b"\x1f\x8bno gzip", b"\x28\xb5\x2f\xfdno", b"\x04\x22\x4d\x18no", b"xylophone", b"{}"] {
            assert_eq!(opened(bytes), None, "{bytes:?}");
        }
    }
}
