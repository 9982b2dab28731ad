//! Renders a znode's bytes as indented JSON, text or hex. Long data is truncated, and the page says
//! where.

use std::fmt::Write;

use menagerie_view::znodes::{DataCompression, DataView, DisplayMode};
use menagerie_zookeeper::decode::{as_text, is_json};

use super::indent;

const MAX_TEXT_BYTES: usize = 64 * 1024;
/// The maximum number of bytes shown as hex. Each takes about four characters.
const MAX_HEX_BYTES: usize = 8 * 1024;
const HEX_LINE_BYTES: usize = 16;

/// Renders the data in the requested form, or else the first that applies: JSON, text, hex.
///
/// Compressed data is shown decompressed, with the raw bytes as an extra form.
pub fn render(
    bytes: &[u8],
    decompressed: Option<&(DataCompression, Vec<u8>)>,
    requested: &str,
) -> DataView {
    let Some((compression, data)) = decompressed else {
        return render_uncompressed(bytes, requested);
    };
    let is_raw = requested == DisplayMode::Raw.into_str();
    let mut view = if is_raw {
        render_uncompressed(bytes, DisplayMode::Hex.into_str())
    } else {
        render_uncompressed(data, requested)
    };
    view.forms = render_uncompressed(data, "").forms;
    view.forms.push(DisplayMode::Raw);
    if is_raw {
        view.form = DisplayMode::Raw;
    }
    DataView {
        bytes: bytes.len() as u64,
        compression: Some((*compression, data.len() as u64)),
        ..view
    }
}

fn render_uncompressed(bytes: &[u8], requested: &str) -> DataView {
    let text = as_text(bytes);
    let json = text.filter(|text| is_json(text));
    let forms: Vec<DisplayMode> =
        [json.map(|_| DisplayMode::Json), text.map(|_| DisplayMode::Text), Some(DisplayMode::Hex)]
            .into_iter()
            .flatten()
            .collect();
    let form = forms
        .iter()
        .copied()
        .find(|form| form.into_str() == requested)
        .or_else(|| forms.first().copied())
        .unwrap_or(DisplayMode::Hex);
    let (rendered, shown_bytes) = match (form, text) {
        (DisplayMode::Json, Some(text)) => {
            let part = truncate(text);
            (indent::json(part), part.len())
        }
        (DisplayMode::Text, Some(text)) => {
            let part = truncate(text);
            (part.to_owned(), part.len())
        }
        _ => {
            let part = &bytes[..bytes.len().min(MAX_HEX_BYTES)];
            (hex_dump(part), part.len())
        }
    };
    DataView {
        bytes: bytes.len() as u64,
        is_null: false,
        compression: None,
        format: None,
        form,
        forms,
        text: rendered,
        shown_bytes: shown_bytes as u64,
    }
}

/// Returns a view without content, for data that is too large to read.
pub fn size_only(bytes: u64) -> DataView {
    DataView {
        bytes,
        is_null: false,
        compression: None,
        format: None,
        form: DisplayMode::Hex,
        forms: vec![DisplayMode::Hex],
        text: String::new(),
        shown_bytes: 0,
    }
}

/// Truncates text to `MAX_TEXT_BYTES`, at a character boundary.
fn truncate(text: &str) -> &str {
    &text[..text.floor_char_boundary(MAX_TEXT_BYTES)]
}

/// Formats sixteen bytes per line: offset, hex values and printable characters.
fn hex_dump(bytes: &[u8]) -> String {
    let mut out = String::with_capacity(bytes.len() * 5);
    for (line, chunk) in bytes.chunks(HEX_LINE_BYTES).enumerate() {
        let _ = write!(out, "{:08x} ", line * HEX_LINE_BYTES);
        for index in 0..HEX_LINE_BYTES {
            let gap = if index == HEX_LINE_BYTES / 2 { " " } else { "" };
            let _ = match chunk.get(index) {
                Some(byte) => write!(out, "{gap} {byte:02x}"),
                None => write!(out, "{gap}   "),
            };
        }
        out.push_str("  ");
        out.extend(chunk.iter().map(|byte| {
            if byte.is_ascii_graphic() || *byte == b' ' { char::from(*byte) } else { '.' }
        }));
        out.push('\n');
    }
    out
}

#[cfg(test)]
mod tests {
    use super::{super::compression::decompress, *};

    fn render(bytes: &[u8], requested: &str) -> DataView {
        super::render(bytes, decompress(bytes).as_ref(), requested)
    }

    #[test]
    fn default_form_matches_data() {
        assert_eq!(render(br#"{"host":"a"}"#, "").form, DisplayMode::Json);
        assert_eq!(render(b"127.0.0.1:9092", "").form, DisplayMode::Text);
        assert_eq!(render(b"42", "").form, DisplayMode::Text);
        assert_eq!(render(&[0xca, 0xfe, 0x00], "").form, DisplayMode::Hex);
        assert_eq!(render(b"", "").form, DisplayMode::Text);
    }

    #[test]
    fn compressed_data_is_shown_decompressed_or_raw() {
        let compressed = snappy(br#"{"a":1}"#);
        let view = render(&compressed, "");
        assert_eq!(
            (view.form, view.compression, view.text.as_str()),
            (DisplayMode::Json, Some((DataCompression::Snappy, 7)), "{\n  \"a\": 1\n}")
        );
        assert_eq!(
            (view.forms, view.bytes),
            (
                vec![DisplayMode::Json, DisplayMode::Text, DisplayMode::Hex, DisplayMode::Raw],
                compressed.len() as u64
            )
        );
        assert!(render(&compressed, "raw").text.starts_with("00000000  ff 06 00 00 73 4e"));
    }

    fn snappy(data: &[u8]) -> Vec<u8> {
        let mut compressed = Vec::new();
        std::io::Write::write_all(&mut snap::write::FrameEncoder::new(&mut compressed), data)
            .unwrap();
        compressed
    }

    #[test]
    fn unavailable_form_falls_back() {
        let view = render(b"not json", "json");
        assert_eq!(
            (view.form, view.forms),
            (DisplayMode::Text, vec![DisplayMode::Text, DisplayMode::Hex])
        );
        assert_eq!(render(br#"{"a":1}"#, "hex").form, DisplayMode::Hex);
    }

    #[test]
    fn hex_has_offsets_bytes_and_characters() {
        let view = render(b"\0\x01ZooKeeper has bytes", "hex");
        assert_eq!(
            view.text,
            "00000000  00 01 5a 6f 6f 4b 65 65  70 65 72 20 68 61 73 20  ..ZooKeeper has \n\
             00000010  62 79 74 65 73                                    bytes\n"
        );
    }

    #[test]
    fn large_binary_is_truncated_with_full_size() {
        let view = render(&vec![0xff; 1_000_000], "");
        assert_eq!(
            (view.form, view.bytes, view.shown_bytes),
            (DisplayMode::Hex, 1_000_000, MAX_HEX_BYTES as u64)
        );
        assert!(view.text.len() < 64 * 1024);
    }

    #[test]
    fn long_text_is_truncated_at_char_boundary() {
        let view = render("ü".repeat(50_000).as_bytes(), "");
        assert!(view.shown_bytes <= MAX_TEXT_BYTES as u64 && view.text.ends_with('ü'));
    }

    #[test]
    fn truncated_json_is_still_shown_as_json() {
        let long = format!("[{}]", vec!["12345"; 40_000].join(","));
        let view = render(long.as_bytes(), "");
        assert_eq!((view.form, view.shown_bytes), (DisplayMode::Json, MAX_TEXT_BYTES as u64));
    }
}
