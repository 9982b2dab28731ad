//! Prepares a znode's data for display, decoding it if it has the format of a known application.

use menagerie_model::znode::{DataForm, DataFormat, DataView};
use menagerie_zookeeper::decoded::decoded;

use super::{opened::opened, view};

/// Renders the data in the requested form.
///
/// The default is the decoded form, except for JSON and properties, which users edit. An unavailable form falls back to JSON, text or hex.
pub fn of(path: &str, bytes: &[u8], asked: &str) -> DataView {
    let opened = opened(bytes);
    let mut view = view::of(bytes, opened.as_ref(), asked);
    let inside = opened.as_ref().map_or(bytes, |(_, inside)| inside);
    if let Some((format, text)) = decoded(path, inside) {
        view.format = Some(format);
        view.forms.insert(0, DataForm::Decoded);
        let is_edited = view.forms.contains(&DataForm::Json) || format == DataFormat::Properties;
        if (asked.is_empty() && !is_edited) || asked == DataForm::Decoded.key() {
            (view.form, view.text, view.shown_bytes) = (DataForm::Decoded, text, inside.len() as u64);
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
        let view = of("/counter", &counter, "");
        assert_eq!((view.format, view.form, view.text.as_str()), (Some(DataFormat::Number), DataForm::Decoded, "7\n"));
        assert_eq!((view.forms, view.shown_bytes), (vec![DataForm::Decoded, DataForm::Hex], 8));
        assert!(of("/counter", &counter, "hex").text.starts_with("00000000  00 00"));
    }

    #[test]
    fn unavailable_form_never_falls_back_to_decoded() {
        assert_eq!(of("/counter", &7_u64.to_be_bytes(), "json").form, DataForm::Hex);
        assert_eq!(of("/time", b"1700000000000", "json").form, DataForm::Text);
        assert_eq!(of("/config", b"{}", "decoded").form, DataForm::Json);
    }

    #[test]
    fn json_and_properties_are_decoded_only_on_request() {
        let controller = &include_bytes!("../../../zookeeper/src/decoded/fixtures/kafka-controller.json")[..];
        for (path, bytes, form) in [("/controller", controller, DataForm::Json), ("/a.properties", b"a=1", DataForm::Text)] {
            let view = of(path, bytes, "");
            assert_eq!((view.form, view.forms[0]), (form, DataForm::Decoded));
            assert_eq!(of(path, bytes, "decoded").form, DataForm::Decoded);
        }
    }

    #[test]
    fn compressed_data_is_decoded() {
        let mut packed = Vec::new();
        let mut encoder = snap::write::FrameEncoder::new(&mut packed);
        std::io::Write::write_all(&mut encoder, b"1700000000000").unwrap();
        drop(encoder);
        let view = of("/time", &packed, "");
        assert_eq!((view.format, view.shown_bytes), (Some(DataFormat::Time), 13));
        assert_eq!(view.forms, [DataForm::Decoded, DataForm::Text, DataForm::Hex, DataForm::Raw]);
    }
}
