//! Renders a znode's bytes as indented JSON, text or hex. Long data is truncated, and the page says where.

use std::fmt::Write;

use menagerie_model::znode::{DataForm, DataView, Packing};
use menagerie_zookeeper::decoded::{is_json, readable};

use super::indent;

const SHOWN_TEXT: usize = 64 * 1024;
/// The maximum number of bytes shown as hex. Each takes about four characters.
const SHOWN_HEX: usize = 8 * 1024;
const LINE: usize = 16;

/// Renders the data in the requested form, or else the first that applies: JSON, text, hex.
///
/// Compressed data is shown decompressed, with the raw bytes as an extra form.
pub fn of(bytes: &[u8], opened: Option<&(Packing, Vec<u8>)>, asked: &str) -> DataView {
    let Some((packing, inside)) = opened else { return plain(bytes, asked) };
    let raw = asked == DataForm::Raw.key();
    let mut view = if raw { plain(bytes, DataForm::Hex.key()) } else { plain(inside, asked) };
    view.forms = plain(inside, "").forms;
    view.forms.push(DataForm::Raw);
    if raw {
        view.form = DataForm::Raw;
    }
    DataView { bytes: bytes.len() as u64, packing: Some((*packing, inside.len() as u64)), ..view }
}

fn plain(bytes: &[u8], asked: &str) -> DataView {
    let text = readable(bytes);
    let json = text.filter(|text| is_json(text));
    let forms: Vec<DataForm> =
        [json.map(|_| DataForm::Json), text.map(|_| DataForm::Text), Some(DataForm::Hex)].into_iter().flatten().collect();
    let form = forms.iter().copied().find(|form| form.key() == asked).or_else(|| forms.first().copied()).unwrap_or(DataForm::Hex);
    let (shown, shown_bytes) = match (form, text) {
        (DataForm::Json, Some(text)) => {
            let part = cut(text);
            (indent::json(part), part.len())
        }
        (DataForm::Text, Some(text)) => {
            let part = cut(text);
            (part.to_owned(), part.len())
        }
        _ => {
            let part = &bytes[..bytes.len().min(SHOWN_HEX)];
            (hex(part), part.len())
        }
    };
    DataView {
        bytes: bytes.len() as u64,
        is_null: false,
        packing: None,
        format: None,
        form,
        forms,
        text: shown,
        shown_bytes: shown_bytes as u64,
    }
}

/// Returns a view without content, for data that is too large to read.
pub fn untold(bytes: u64) -> DataView {
    DataView {
        bytes,
        is_null: false,
        packing: None,
        format: None,
        form: DataForm::Hex,
        forms: vec![DataForm::Hex],
        text: String::new(),
        shown_bytes: 0,
    }
}

/// Truncates text to `MAX_TEXT_BYTES`, at a character boundary.
fn cut(text: &str) -> &str {
    &text[..text.floor_char_boundary(SHOWN_TEXT)]
}

/// Formats sixteen bytes per line: offset, hex values and printable characters.
fn hex(bytes: &[u8]) -> String {
    let mut out = String::with_capacity(bytes.len() * 5);
    for (line, chunk) in bytes.chunks(LINE).enumerate() {
        let _ = write!(out, "{:08x} ", line * LINE);
        for index in 0..LINE {
            let gap = if index == LINE / 2 { " " } else { "" };
            let _ = match chunk.get(index) {
                Some(byte) => write!(out, "{gap} {byte:02x}"),
                None => write!(out, "{gap}   "),
            };
        }
        out.push_str("  ");
        out.extend(chunk.iter().map(|byte| if byte.is_ascii_graphic() || *byte == b' ' { char::from(*byte) } else { '.' }));
        out.push('\n');
    }
    out
}

#[cfg(test)]
mod tests {
    use super::{super::opened::opened, *};

    fn of(bytes: &[u8], asked: &str) -> DataView {
        super::of(bytes, opened(bytes).as_ref(), asked)
    }

    #[test]
    fn default_form_matches_data() {
        assert_eq!(of(br#"{"host":"a"}"#, "").form, DataForm::Json);
        assert_eq!(of(b"127.0.0.1:9092", "").form, DataForm::Text);
        assert_eq!(of(b"42", "").form, DataForm::Text);
        assert_eq!(of(&[0xca, 0xfe, 0x00], "").form, DataForm::Hex);
        assert_eq!(of(b"", "").form, DataForm::Text);
    }

    #[test]
    fn compressed_data_is_shown_decompressed_or_raw() {
        let packed = snappy(br#"{"a":1}"#);
        let view = of(&packed, "");
        assert_eq!((view.form, view.packing, view.text.as_str()), (DataForm::Json, Some((Packing::Snappy, 7)), "{\n  \"a\": 1\n}"));
        assert_eq!((view.forms, view.bytes), (vec![DataForm::Json, DataForm::Text, DataForm::Hex, DataForm::Raw], packed.len() as u64));
        assert!(of(&packed, "raw").text.starts_with("00000000  ff 06 00 00 73 4e"));
    }

    fn snappy(inside: &[u8]) -> Vec<u8> {
        let mut packed = Vec::new();
        std::io::Write::write_all(&mut snap::write::FrameEncoder::new(&mut packed), inside).unwrap();
        packed
    }

    #[test]
    fn unavailable_form_falls_back() {
        let view = of(b"not json", "json");
        assert_eq!((view.form, view.forms), (DataForm::Text, vec![DataForm::Text, DataForm::Hex]));
        assert_eq!(of(br#"{"a":1}"#, "hex").form, DataForm::Hex);
    }

    #[test]
    fn hex_has_offsets_bytes_and_characters() {
        let view = of(b"\0\x01ZooKeeper has bytes", "hex");
        assert_eq!(
            view.text,
            "00000000  00 01 5a 6f 6f 4b 65 65  70 65 72 20 68 61 73 20  ..ZooKeeper has \n\
             00000010  62 79 74 65 73                                    bytes\n"
        );
    }

    #[test]
    fn large_binary_is_truncated_with_full_size() {
        let view = of(&vec![0xff; 1_000_000], "");
        assert_eq!((view.form, view.bytes, view.shown_bytes), (DataForm::Hex, 1_000_000, SHOWN_HEX as u64));
        assert!(view.text.len() < 64 * 1024);
    }

    #[test]
    fn long_text_is_truncated_at_char_boundary() {
        let view = of("ü".repeat(50_000).as_bytes(), "");
        assert!(view.shown_bytes <= SHOWN_TEXT as u64 && view.text.ends_with('ü'));
    }

    #[test]
    fn truncated_json_is_still_shown_as_json() {
        let long = format!("[{}]", vec!["12345"; 40_000].join(","));
        let view = of(long.as_bytes(), "");
        assert_eq!((view.form, view.shown_bytes), (DataForm::Json, SHOWN_TEXT as u64));
    }
}
