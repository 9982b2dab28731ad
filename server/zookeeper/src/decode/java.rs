//! Decodes the output of Java's `ObjectOutputStream` into class names and field values, following
//! the grammar in its specification. No object is instantiated.

mod class;
mod fields;
mod object;
mod source;

use self::object::Reader;

/// The magic number and version 5.
const STREAM_HEADER: [u8; 4] = [0xac, 0xed, 0x00, 0x05];

/// Renders the objects up to the first one that can't be parsed.
pub fn decode(_: &str, bytes: &[u8]) -> Option<String> {
    let mut reader = Reader::new(bytes.strip_prefix(&STREAM_HEADER)?);
    let is_complete = reader.read_all().is_some();
    reader.lines.into_text(is_complete)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn decode_hex(sample: &str) -> String {
        decode("/a", &hex::decode(sample.trim()).unwrap()).unwrap()
    }

    /// The samples were written by Java 17.
    #[test]
    fn strings_and_numbers_show_plain_values() {
        assert_eq!(decode_hex(include_str!("fixtures/java-string.hex")), "192.168.1.1\n");
        assert_eq!(decode_hex(include_str!("fixtures/java-long.hex")), "42\n");
        assert_eq!(
            decode_hex(include_str!("fixtures/java-date.hex")),
            "java.util.Date\n  1700000000000 (2023-11-14 22:13:20 UTC)\n"
        );
    }

    #[test]
    fn objects_show_class_and_fields() {
        assert_eq!(
            decode_hex(include_str!("fixtures/java-broker.hex")),
            "example.Broker\n  id: 7\n  load: 0.5\n  up: true\n  again: kafka-0\n  host: \
             kafka-0\n  level: HIGH\n  nothing: null\n  ports: int[]\n    9092\n    9093\n"
        );
        assert_eq!(
            decode_hex(include_str!("fixtures/java-list.hex")),
            "java.util.ArrayList\n  size: 2\n  a\n  b\n"
        );
        let map = decode_hex(include_str!("fixtures/java-map.hex"));
        assert!(map.ends_with("  host\n  a\n  port\n  2181\n  accessOrder: false\n"), "{map}");
    }

    #[test]
    fn flink_leader_shows_address() {
        let text = decode_hex(include_str!("fixtures/java-flink.hex"));
        assert!(
            text.starts_with(
                "akka.tcp://flink@jobmanager:6123/user/rpc/dispatcher_1\njava.util.UUID\n"
            ),
            "{text}"
        );
    }
}
