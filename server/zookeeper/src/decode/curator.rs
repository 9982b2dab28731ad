//! Curator's recipes: an instance in service discovery, and the items of a queue.

use super::{
    java,
    json::Json,
    lines::{Lines, quote_if_empty},
    outline::{Style, render_outline},
};
use crate::decode::as_text;

const QUEUE_VERSION: [u8; 4] = [0, 1, 0, 1];
const ITEM: u8 = 1;
const END: u8 = 2;

/// Decodes a `ServiceInstance`, formatting its registration time.
pub fn decode_instance(_: &str, bytes: &[u8]) -> Option<String> {
    let json =
        Json::parse_with_fields(bytes, &["registrationTimeUTC", "serviceType", "name", "id"])?;
    render_outline(&json, &|names, _| {
        if names == ["registrationTimeUTC"] { Style::Time } else { Style::Plain }
    })
}

/// Decodes each item as text, a Java object or hex, since the application chooses the
/// serialization.
pub fn decode_queue(path: &str, bytes: &[u8]) -> Option<String> {
    let mut rest = bytes.strip_prefix(&QUEUE_VERSION)?;
    let mut lines = Lines::default();
    while rest != [END] {
        let (length, after) = rest.strip_prefix(&[ITEM])?.split_first_chunk()?;
        let (item, after) =
            after.split_at_checked(usize::try_from(u32::from_be_bytes(*length)).ok()?)?;
        rest = after;
        if lines.is_full() {
            continue;
        }
        if let Some(text) = as_text(item) {
            lines.add(0, format_args!("item: {}", quote_if_empty(text)));
        } else if let Some(object) = java::decode(path, item) {
            lines.add(0, format_args!("item (Java): {}", object.trim_end()));
        } else {
            lines.add(0, format_args!("item (hex): {}", hex::encode(item)));
        }
    }
    lines.into_text(true)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The samples were written by Curator 5.7.1.
    #[test]
    fn instance_shows_registration_date() {
        let text = decode_instance("/a", include_bytes!("fixtures/curator-instance.json")).unwrap();
        assert!(
            text.contains("registrationTimeUTC: 1700000000000 (2023-11-14 22:13:20 UTC)\n"),
            "{text}"
        );
        assert_eq!(decode_instance("/a", br#"{"name":"a","id":"b"}"#), None);
    }

    #[test]
    fn truncated_queue_is_not_decoded() {
        let bytes = hex::decode(include_str!("fixtures/curator-queue.hex").trim()).unwrap();
        assert_eq!(
            decode_queue("/a", &bytes).as_deref(),
            Some("item: order 7\nitem (Java): order 8\nitem (hex): 00ff\n")
        );
        assert!((0..bytes.len()).all(|end| decode_queue("/a", &bytes[..end]).is_none()));
        assert_eq!(decode_queue("/a", &[&bytes[..], &[END]].concat()), None);
    }
}
