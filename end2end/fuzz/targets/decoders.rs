//! Fuzzes the display of znode data: decompression, decoding and indentation. The input is the
//! path, a line feed, and the data.

#![no_main]

use menagerie_model::znodes::ZnodePath;
use menagerie_service::znodes::display;
use menagerie_view::znodes::{DataView, DisplayMode};
use serde_json::Value;

/// 64 KiB, plus the rest of the line that crosses the limit.
const MAX_DECODED_BYTES: usize = 64 * 1024 + 100;
const MAX_UNPACKED_BYTES: u64 = 8 << 20;
/// One bracket can start a line with 40 spaces.
const MAX_INDENT_GROWTH: usize = 42;

libfuzzer_sys::fuzz_target!(|input: &[u8]| {
    let mut parts = input.splitn(2, |byte| *byte == b'\n');
    let path = String::from_utf8_lossy(parts.next().unwrap_or_default());
    let path = ZnodePath::parse(&path).unwrap_or_else(|_| ZnodePath::root());
    let data = parts.next().unwrap_or_default();

    let view = display::render(path.as_str(), data, DisplayMode::Decoded.into_str());
    check_view(&view, data);
    if view.form == DisplayMode::Decoded && view.forms.contains(&DisplayMode::Json) {
        check_view(&display::render(path.as_str(), data, DisplayMode::Json.into_str()), data);
    }
});

fn check_view(view: &DataView, data: &[u8]) {
    assert_eq!(view.bytes, data.len() as u64);
    assert!(view.forms.contains(&view.form));
    assert!(view.compression.is_none_or(|(_, bytes)| bytes <= MAX_UNPACKED_BYTES));
    assert!(
        !view.text.contains(|c: char| c.is_control() && !"\n\r\t".contains(c)),
        "{:?}",
        view.text
    );

    let is_complete = view.compression.is_none() && view.shown_bytes == view.bytes;
    match view.form {
        DisplayMode::Decoded => {
            assert!(view.text.len() <= MAX_DECODED_BYTES, "{} bytes", view.text.len())
        }
        DisplayMode::Text if is_complete => assert_eq!(view.text.as_bytes(), data),
        DisplayMode::Json if is_complete => {
            check_indented(&view.text, str::from_utf8(data).unwrap())
        }
        _ => {}
    }
}

fn check_indented(indented: &str, json: &str) {
    assert!(indented.len() <= MAX_INDENT_GROWTH * json.len());
    assert_eq!(
        indented.split_whitespace().collect::<String>(),
        json.split_whitespace().collect::<String>()
    );
    // Compares the spaces inside strings.
    assert_eq!(
        serde_json::from_str::<Value>(indented).ok(),
        serde_json::from_str::<Value>(json).ok()
    );
}
