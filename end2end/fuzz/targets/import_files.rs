//! Fuzzes the parsers for all import file formats.

#![no_main]

use std::io::Write;

use flate2::{Compression, write::GzEncoder};
use menagerie_core::import_file::{Limits, read};
use menagerie_model::znodes::{ZnodePath, change::ZnodeInputError};
use serde_json::Value;

/// Small enough for the fuzzer to reach.
const TIGHT: Limits = Limits { znode: 2_000, total: 3_000, ..WIDE };
/// Large enough for any re-encoding of a file that is within `TIGHT`.
const WIDE: Limits = Limits::new(1 << 24);
/// Errors are passed in URLs. They quote at most 200 characters, and JSON needs up to six bytes for
/// each.
const MAX_ERROR_BYTES: usize = 1_400;

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let znodes = match read_all(bytes, TIGHT) {
        Ok(znodes) => znodes,
        Err(error) => {
            assert!(serde_json::to_string(&error).unwrap().len() <= MAX_ERROR_BYTES, "{error:?}");
            return;
        }
    };
    assert!(!znodes.is_empty(), "an empty file must be an error");
    for znode in &znodes {
        ZnodePath::parse_imported(znode["path"].as_str().unwrap()).unwrap();
    }

    let lines: String = znodes.iter().map(|znode| format!("{znode}\n")).collect();
    assert_eq!(read_all(lines.as_bytes(), WIDE).as_ref(), Ok(&znodes), "as JSON lines");

    if !bytes.starts_with(&[0x1f, 0x8b]) {
        assert!(bytes.len() as u64 <= TIGHT.total);
        assert_eq!(read_all(&gzip(bytes), TIGHT).as_ref(), Ok(&znodes), "gzipped");
    }
    if let Ok(text) = str::from_utf8(bytes) {
        let text = format!("\u{feff}{}", text.trim_start_matches('\u{feff}'));
        let utf16: Vec<u8> = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
        assert_eq!(read_all(&utf16, WIDE).as_ref(), Ok(&znodes), "as UTF-16");
    }
});

fn read_all(bytes: &[u8], limits: Limits) -> Result<Vec<Value>, ZnodeInputError> {
    let mut znodes = read(bytes, limits)?.znodes;
    let result = znodes.by_ref().collect();
    assert!(znodes.next().is_none(), "znodes follow an error");
    result
}

fn gzip(bytes: &[u8]) -> Vec<u8> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::none());
    encoder.write_all(bytes).unwrap();
    encoder.finish().unwrap()
}
