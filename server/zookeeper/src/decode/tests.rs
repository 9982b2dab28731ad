use rand::{RngExt as _, SeedableRng as _, rngs::StdRng};

use super::*;

/// Binary samples in hex, each with a path that its application would use. docs/znodes/formats.md
/// lists their origins.
const HEX_SAMPLES: [(DataFormat, &str, &str); 17] = [
    (DataFormat::Bookkeeper, "/ledgers/00/0000/L0005", include_str!("fixtures/bookkeeper-3.hex")),
    (
        DataFormat::Hadoop,
        "/hadoop-ha/mycluster/ActiveBreadCrumb",
        include_str!("fixtures/hadoop.hex"),
    ),
    (DataFormat::Hbase, "/hbase/master", include_str!("fixtures/hbase-master.hex")),
    (DataFormat::Hbase, "/hbase/meta-region-server", include_str!("fixtures/hbase-meta.hex")),
    (DataFormat::Hbase, "/hbase/rs/a,16020,1", include_str!("fixtures/hbase-rs.hex")),
    (DataFormat::Hbase, "/hbase/table/a", include_str!("fixtures/hbase-table.hex")),
    (DataFormat::Java, "/a", include_str!("fixtures/java-broker.hex")),
    (DataFormat::Java, "/a", include_str!("fixtures/java-date.hex")),
    (DataFormat::Java, "/a", include_str!("fixtures/java-flink.hex")),
    (DataFormat::Java, "/a", include_str!("fixtures/java-list.hex")),
    (DataFormat::Java, "/a", include_str!("fixtures/java-long.hex")),
    (DataFormat::Java, "/a", include_str!("fixtures/java-map.hex")),
    (DataFormat::Java, "/a", include_str!("fixtures/java-string.hex")),
    (DataFormat::Clickhouse, "/a", include_str!("fixtures/clickhouse-part.hex")),
    (DataFormat::Curator, "/a", include_str!("fixtures/curator-queue.hex")),
    (DataFormat::Flink, "/flink/leader/a/connection_info", include_str!("fixtures/flink.hex")),
    (DataFormat::Nifi, "/nifi/components/a", include_str!("fixtures/nifi.hex")),
];
const TEXT_SAMPLES: [(DataFormat, &str, &str); 15] = [
    (DataFormat::Clickhouse, "/a", include_str!("fixtures/clickhouse-merge.txt")),
    (DataFormat::Curator, "/a", include_str!("fixtures/curator-instance.json")),
    (DataFormat::Druid, "/druid/announcements/a", include_str!("fixtures/druid-announcement.json")),
    (
        DataFormat::Druid,
        "/druid/internal-discovery/HISTORICAL/a",
        include_str!("fixtures/druid-node.json"),
    ),
    (DataFormat::Helix, "/pinot/IDEALSTATES/a", include_str!("fixtures/helix-ideal.json")),
    (DataFormat::Helix, "/pinot/LIVEINSTANCES/a", include_str!("fixtures/helix-live.json")),
    (DataFormat::Helix, "/pinot/EXTERNALVIEW/a", include_str!("fixtures/helix-view.json")),
    (DataFormat::Kafka, "/brokers/ids/1", include_str!("fixtures/kafka-broker.json")),
    (DataFormat::Kafka, "/controller", include_str!("fixtures/kafka-controller.json")),
    (
        DataFormat::Kafka,
        "/brokers/topics/a/partitions/0/state",
        include_str!("fixtures/kafka-state.json"),
    ),
    (DataFormat::Kafka, "/brokers/topics/a", include_str!("fixtures/kafka-topic.json")),
    (DataFormat::Properties, "/a.properties", include_str!("fixtures/java.properties")),
    (
        DataFormat::Solr,
        "/collections/books/leaders/shard1/leader",
        include_str!("fixtures/solr-leader.json"),
    ),
    (DataFormat::Solr, "/collections/books/state.json", include_str!("fixtures/solr-state.json")),
    (DataFormat::Xml, "/a", include_str!("fixtures/java.xml")),
];
/// The output limit, plus room for the truncation marker.
const MAX_OUTPUT_BYTES: usize = lines::MAX_BYTES + 100;

fn samples() -> Vec<(DataFormat, &'static str, Vec<u8>)> {
    let binary = HEX_SAMPLES
        .map(|(format, path, sample)| (format, path, hex::decode(sample.trim()).unwrap()));
    binary
        .into_iter()
        .chain(TEXT_SAMPLES.map(|(format, path, sample)| (format, path, sample.into())))
        .collect()
}

#[test]
fn samples_are_detected_as_their_format() {
    for (format, path, bytes) in samples() {
        assert_eq!(decode(path, &bytes).map(|(format, _)| format), Some(format), "{path}");
    }
}

#[test]
fn json_decoders_hide_no_fields() {
    for (_, path, sample) in TEXT_SAMPLES.iter().filter(|(.., sample)| sample.starts_with('{')) {
        let sample = sample.replace("{ }", "{}").replace('{', r#"{"added":7,"#).replace(",}", "}");
        let (_, text) = decode(path, sample.as_bytes()).unwrap();
        assert_eq!(text.matches("added: 7").count(), sample.matches('{').count(), "{text}");
        assert!(sample.split('"').skip(1).step_by(2).all(|quoted| text.contains(quoted)), "{text}");
    }
}

#[test]
fn corrupt_samples_give_bounded_output() {
    let mut rng = StdRng::seed_from_u64(19);
    let samples = samples();
    for _ in 0..50_000 {
        let (_, path, sample) = &samples[rng.random_range(0..samples.len())];
        let mut bytes = sample.clone();
        for _ in 0..rng.random_range(1..4) {
            let index = rng.random_range(0..bytes.len());
            match rng.random_range(0..5) {
                0 => bytes[index] = rng.random(),
                1 => bytes[index] = [0, 0x70, 0x71, 0x73, 0x75, 0x7f, 0xff][rng.random_range(0..7)],
                2 => bytes.truncate(index.max(1)),
                3 => bytes[index] = sample[rng.random_range(0..sample.len())],
                _ => bytes.extend_from_within(index..),
            }
        }
        assert!(
            decode(path, &bytes).is_none_or(|(_, text)| text.len() < MAX_OUTPUT_BYTES),
            "{path} {}",
            hex::encode(bytes)
        );
    }
}

#[test]
fn random_bytes_are_not_decoded() {
    let mut rng = StdRng::seed_from_u64(19);
    for _ in 0..20_000 {
        let bytes: Vec<u8> = (0..rng.random_range(9..200)).map(|_| rng.random()).collect();
        assert_eq!(decode("/a", &bytes), None, "{}", hex::encode(bytes));
    }
}

#[test]
fn protobuf_shows_every_field() {
    let mut rng = StdRng::seed_from_u64(19);
    for _ in 0..2_000 {
        let mut bytes = Vec::new();
        let mut expected = String::new();
        for number in 1..rng.random_range(2..9) {
            let word = ["orders", "zk-0", "10.0.0.7:2181"][rng.random_range(0..3)];
            let value: u8 = rng.random_range(0..0x80);
            bytes.extend([number << 3 | 2, word.len() as u8 + 4, 0x0a, word.len() as u8]);
            bytes.extend(word.bytes());
            bytes.extend([0x10, value]);
            expected += &format!("{number}\n  1: {word}\n  2: {value}\n");
        }
        assert_eq!(decode("/a", &bytes), Some((DataFormat::Protobuf, expected)));
    }
}

#[test]
fn protobuf_nesting_is_limited() {
    let mut message = b"\x0a\x05hello\x10\x01".to_vec();
    for _ in 0..5_000 {
        let length = message.len();
        let bytes = [length as u8 | 0x80, (length >> 7) as u8 | 0x80, (length >> 14) as u8];
        let varint_len = bytes.len() - usize::from(length < 1 << 14) - usize::from(length < 1 << 7);
        message.splice(0..0, [0x0a].into_iter().chain(bytes[..varint_len].iter().copied()));
        message[varint_len] &= 0x7f;
    }
    assert_eq!(decode("/a", &message), None);
    let (_, text) = decode("/hbase/new", &[b"PBUF", message.as_slice()].concat()).unwrap();
    assert_eq!(text.lines().count(), 11, "{text}");
}

#[test]
fn java_nesting_is_limited() {
    // Each pair has the outermost value, then the repeated inner one, which refers back to the
    // outer value's class.
    let array = (
        &b"\x75\x72\0\x13[Ljava.lang.Object;12345678\x02\0\0\x78\x70\0\0\0\x01"[..],
        &b"\x75\x71\0\x7e\0\0\0\0\0\x01"[..],
    );
    let object = (
        &b"\x73\x72\0\x01a12345678\x02\0\x01L\0\x05value\x74\0\x01b\x78\x70"[..],
        &b"\x73\x71\0\x7e\0\0"[..],
    );
    let boxed = (
        &b"\x73\x72\0\x0bjava.lang.a12345678\x02\0\x01L\0\x05value\x74\0\x01b\x78\x70"[..],
        object.1,
    );
    let constant = (&b"\x7e\x72\0\x01a12345678\x12\0\0\x78\x70"[..], &b"\x7e\x71\0\x7e\0\0"[..]);
    let class = (&b"\x73"[..], &b"\x72\0\x01a12345678\x02\0\0\x78"[..]);
    for (first, next) in [array, object, boxed, constant, class] {
        let result = decode("/a", &[b"\xac\xed\0\x05", first, &next.repeat(200_000)].concat());
        let is_short = |text: &str| text.lines().count() < 50 && text.ends_with("\n…\n");
        assert!(
            result.is_none_or(|(format, text)| format == DataFormat::Java && is_short(&text)),
            "{first:?}"
        );
    }
}

#[test]
fn long_output_is_truncated_with_marker() {
    let texts = [b"\xac\xed\0\x05".as_slice(), &b"\x74\0\x05hello".repeat(100_000)].concat();
    let fields = [b"PBUF".as_slice(), &b"\x0a\x05hello".repeat(100_000)].concat();
    let items = [b"\0\x01\0\x01".as_slice(), &b"\x01\0\0\0\x01a".repeat(100_000), b"\x02"].concat();
    let xml = "<a>".repeat(100_000) + &"</a>".repeat(100_000);
    let record = format!(
        r#"{{"id":"a","simpleFields":{{}},"mapFields":{{}},"listFields":[{}1]}}"#,
        "1,".repeat(100_000)
    );
    for bytes in [texts, fields, items, xml.into(), record.into(), b"a.b=c\n".repeat(100_000)] {
        let (_, text) = decode("/a", &bytes).unwrap();
        assert!(text.len() < MAX_OUTPUT_BYTES && text.ends_with("\n…\n"), "{}", text.len());
    }
}

#[test]
fn text_has_no_control_characters_except_line_breaks_and_tabs() {
    for c in ('\0'..='\u{900}').chain(['词', '\u{1f600}']) {
        let is_text = !c.is_control() || matches!(c, '\n' | '\r' | '\t');
        assert_eq!(as_text(format!("aü{c}").as_bytes()).is_some(), is_text, "{c:?}");
    }
}
