//! Decodes application-specific znode data into readable text. A decoder returns `None` when unsure, because a wrong guess is worse than
//! hex.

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

use menagerie_model::znode::DataFormat;

/// Decodes a znode, given its path and data.
type Decode = fn(&str, &[u8]) -> Option<String>;

/// Tried in order: formats with a magic prefix, those known by their path, then heuristics. Flink's records are Java streams, so Flink
/// precedes Java.
const DECODERS: [(DataFormat, Decode); 22] = [
    (DataFormat::Flink, flink::decoded),
    (DataFormat::Java, java::decoded),
    (DataFormat::Hbase, hbase::decoded),
    (DataFormat::Bookkeeper, bookkeeper::decoded),
    (DataFormat::Clickhouse, clickhouse::entry),
    (DataFormat::Clickhouse, clickhouse::header),
    (DataFormat::Curator, curator::queue),
    (DataFormat::Hadoop, hadoop::decoded),
    (DataFormat::Pulsar, pulsar::decoded),
    (DataFormat::Kafka, kafka::decoded),
    (DataFormat::Solr, solr::decoded),
    (DataFormat::Druid, druid::decoded),
    (DataFormat::Nifi, nifi::decoded),
    (DataFormat::Helix, helix::decoded),
    (DataFormat::Curator, curator::instance),
    (DataFormat::Xml, xml::decoded),
    (DataFormat::Time, number::time),
    (DataFormat::Number, number::number),
    (DataFormat::Url, url::of_data),
    (DataFormat::UrlName, url::of_name),
    (DataFormat::Properties, properties::decoded),
    (DataFormat::Protobuf, protobuf::decoded),
];

/// Returns the detected format and the decoded text.
pub fn decoded(path: &str, bytes: &[u8]) -> Option<(DataFormat, String)> {
    DECODERS.iter().find_map(|(format, decode)| decode(path, bytes).map(|text| (*format, text)))
}

#[cfg(test)]
mod tests;

/// Returns the bytes as text if they are UTF-8 without control characters that a page can't show.
pub fn readable(bytes: &[u8]) -> Option<&str> {
    str::from_utf8(bytes).ok().filter(|text| !text.chars().any(|c| c.is_control() && !matches!(c, '\n' | '\r' | '\t')))
}

/// Returns whether the text is a JSON object or array. Scalars count as plain text.
pub fn is_json(text: &str) -> bool {
    text.trim_start().starts_with(['{', '[']) && serde_json::from_str::<serde::de::IgnoredAny>(text).is_ok()
}
