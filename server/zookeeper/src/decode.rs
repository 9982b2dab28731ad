//! Decodes application-specific znode data into readable text. A decoder returns `None` when
//! unsure, because a wrong guess is worse than hex.

mod bookkeeper;
mod clickhouse;
mod curator;
mod druid;
mod flink;
mod hadoop;
mod hbase;
mod helix;
mod java;
mod json;
mod kafka;
mod lines;
mod message;
mod nifi;
mod number;
mod outline;
mod properties;
mod protobuf;
mod pulsar;
mod solr;
mod url;
mod utf;
mod wire;
mod xml;

use menagerie_model::znodes::DataFormat;

pub use self::url::percent_decode;

/// Decodes a znode, given its path and data.
type Decoder = fn(&str, &[u8]) -> Option<String>;

/// Tried in order: formats with a magic prefix, those known by their path, then heuristics. Flink's
/// records are Java streams, so Flink precedes Java.
const DECODERS: [(DataFormat, Decoder); 22] = [
    (DataFormat::Flink, flink::decode),
    (DataFormat::Java, java::decode),
    (DataFormat::Hbase, hbase::decode),
    (DataFormat::Bookkeeper, bookkeeper::decode),
    (DataFormat::Clickhouse, clickhouse::decode_entry),
    (DataFormat::Clickhouse, clickhouse::decode_header),
    (DataFormat::Curator, curator::decode_queue),
    (DataFormat::Hadoop, hadoop::decode),
    (DataFormat::Pulsar, pulsar::decode),
    (DataFormat::Kafka, kafka::decode),
    (DataFormat::Solr, solr::decode),
    (DataFormat::Druid, druid::decode),
    (DataFormat::Nifi, nifi::decode),
    (DataFormat::Helix, helix::decode),
    (DataFormat::Curator, curator::decode_instance),
    (DataFormat::Xml, xml::decode),
    (DataFormat::Time, number::decode_time),
    (DataFormat::Number, number::decode_number),
    (DataFormat::Url, url::decode_data),
    (DataFormat::UrlName, url::decode_name),
    (DataFormat::Properties, properties::decode),
    (DataFormat::Protobuf, protobuf::decode),
];

/// Returns the detected format and the decoded text.
pub fn decode(path: &str, bytes: &[u8]) -> Option<(DataFormat, String)> {
    DECODERS.iter().find_map(|(format, decoder)| decoder(path, bytes).map(|text| (*format, text)))
}

#[cfg(test)]
mod tests;

/// Returns the bytes as text if they are UTF-8 without control characters that a page can't show.
pub fn as_text(bytes: &[u8]) -> Option<&str> {
    str::from_utf8(bytes).ok().filter(|text| !has_control_character(text))
}

/// Ignores line breaks and tabs. Matches bytes instead of decoding characters, because an export
/// checks all of its data.
const fn has_control_character(text: &str) -> bool {
    let mut rest = text.as_bytes();
    loop {
        match rest {
            [] => return false,
            [b' '..=b'~' | b'\n' | b'\r' | b'\t', tail @ ..] => rest = tail,
            // The rest of ASCII, and U+0080 to U+009F.
            [0..=0x7f, ..] | [0xc2, 0x80..=0x9f, ..] => return true,
            [_, tail @ ..] => rest = tail,
        }
    }
}

/// Returns whether the text is a JSON object or array. Scalars count as plain text.
pub fn is_json(text: &str) -> bool {
    text.trim_start().starts_with(['{', '['])
        && serde_json::from_str::<serde::de::IgnoredAny>(text).is_ok()
}
