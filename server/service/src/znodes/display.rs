//! Prepares a znode's data for display, decoding it if it has the format of a known application.

use menagerie_model::znodes::DataFormat;
use menagerie_view::znodes::{DataView, DisplayMode};
use menagerie_zookeeper::decode::decode;

use super::{compression::decompress, view};

/// Renders the data in the requested form.
///
/// The default is the decoded form, except for JSON and properties, which users edit. An
/// unavailable form falls back to JSON, text or hex.
pub fn render(path: &str, bytes: &[u8], requested: &str) -> DataView {
    let decompressed = decompress(bytes);
    let mut view = view::render(bytes, decompressed.as_ref(), requested);
    let data = decompressed.as_ref().map_or(bytes, |(_, data)| data);
    if let Some((format, text)) = decode(path, data) {
        view.format = Some(format);
        view.forms.insert(0, DisplayMode::Decoded);
        let is_editable =
            view.forms.contains(&DisplayMode::Json) || format == DataFormat::Properties;
        if (requested.is_empty() && !is_editable) || requested == DisplayMode::Decoded.into_str() {
            view.form = DisplayMode::Decoded;
            view.text = text;
            view.shown_bytes = data.len() as u64;
        }
    }
    view
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn known_format_is_decoded_by_default() {
        let counter = 7_u64.to_be_bytes();
        let view = render("/counter", &counter, "");
        assert_eq!(
            (view.format, view.form, view.text.as_str()),
            (Some(DataFormat::Number), DisplayMode::Decoded, "7\n")
        );
        assert_eq!(
            (view.forms, view.shown_bytes),
            (vec![DisplayMode::Decoded, DisplayMode::Hex], 8)
        );
        assert!(render("/counter", &counter, "hex").text.starts_with("00000000  00 00"));
    }

    #[test]
    fn unavailable_form_never_falls_back_to_decoded() {
        assert_eq!(render("/counter", &7_u64.to_be_bytes(), "json").form, DisplayMode::Hex);
        assert_eq!(render("/time", b"1700000000000", "json").form, DisplayMode::Text);
        assert_eq!(render("/config", b"{}", "decoded").form, DisplayMode::Json);
    }

    #[test]
    fn json_and_properties_are_decoded_only_on_request() {
        let controller =
            &include_bytes!("../../../zookeeper/src/decode/fixtures/kafka-controller.json")[..];
        for (path, bytes, form) in [
            ("/controller", controller, DisplayMode::Json),
            ("/a.properties", b"a=1", DisplayMode::Text),
        ] {
            let view = render(path, bytes, "");
            assert_eq!((view.form, view.forms[0]), (form, DisplayMode::Decoded));
            assert_eq!(render(path, bytes, "decoded").form, DisplayMode::Decoded);
        }
    }

    #[test]
    fn compressed_data_is_decoded() {
        let mut compressed = Vec::new();
        let mut encoder = snap::write::FrameEncoder::new(&mut compressed);
        std::io::Write::write_all(&mut encoder, b"1700000000000").unwrap();
        drop(encoder);
        let view = render("/time", &compressed, "");
        assert_eq!((view.format, view.shown_bytes), (Some(DataFormat::Time), 13));
        assert_eq!(
            view.forms,
            [DisplayMode::Decoded, DisplayMode::Text, DisplayMode::Hex, DisplayMode::Raw]
        );
    }
}
