use std::io::Write;

use flate2::{Compression, write::GzEncoder};
use proptest::{prelude::*, test_runner::RngSeed};
use serde_json::json;

use super::*;

const LIMITS: Limits = Limits { line: 100_000, in_memory: 100_000, total: 1_000_000 };

fn znodes(bytes: &[u8]) -> Result<Vec<Value>> {
    read(bytes, LIMITS)?.znodes.collect()
}

fn sample(name: &str) -> Result<Vec<Value>> {
    znodes(
        &std::fs::read(format!("{}/../tests/samples/import/{name}", env!("CARGO_MANIFEST_DIR")))
            .unwrap(),
    )
}

fn gzip(bytes: &[u8]) -> Vec<u8> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::fast());
    encoder.write_all(bytes).unwrap();
    encoder.finish().unwrap()
}

#[test]
fn third_party_exports_are_parsed() {
    let znode =
        |path, base64| json!({ "path": path, "base64": base64, "acl": ["world:anyone:cdrwa"] });
    let shop =
        [znode("/shop", ""), znode("/shop/currency", "RVVS"), znode("/shop/retries", "Mw==")];
    assert_eq!(sample("zk-shell-backup.json").unwrap(), shop);
    let mut zoonavigator = sample("zoonavigator-export.gz").unwrap();
    for znode in &mut zoonavigator {
        znode["acl"][0] = znode["acl"][0]
            .as_str()
            .unwrap()
            .parse::<menagerie_model::znodes::Acl>()
            .unwrap()
            .to_string()
            .into();
    }
    assert_eq!(zoonavigator, shop);
    let zkui = json!([
        { "path": "/shop", "keepData": true },
        { "path": "/shop/currency", "text": "EUR" },
        { "path": "/shop/db", "keepData": true },
        { "path": "/shop/db/url", "text": "jdbc:postgresql://db.example/shop?ssl=true" },
    ]);
    assert_eq!(json!(sample("zkui-export.txt").unwrap()), zkui);
    for name in ["backup.jsonl.gz", "export-utf16.jsonl", "export-array.json"] {
        assert!(sample(name).unwrap().len() >= 4, "{name}");
    }
}

#[test]
fn unsupported_formats_are_identified() {
    for (name, error) in [
        ("zkcli-script.txt", ImportFileError::ZkCliScript),
        ("snapshot.a", ImportFileError::ServerData),
        ("export-empty.jsonl", ImportFileError::Empty),
        ("solr-conf/solrconfig.xml", ImportFileError::Xml),
    ] {
        assert_eq!(sample(name), Err(ZnodeInputError::File(error)), "{name}");
    }
    assert_eq!(znodes(b"[]"), Err(ZnodeInputError::File(ImportFileError::Empty)));
    assert_eq!(znodes(b"PK\x03\x04"), Err(ZnodeInputError::File(ImportFileError::Archive)));
    let compressed = gzip(b"{\"path\":\"/a\"}\n");
    assert_eq!(
        znodes(&compressed[..compressed.len() - 4]),
        Err(ZnodeInputError::File(ImportFileError::Damaged))
    );
}

#[test]
fn errors_name_the_line_of_the_file() {
    let line = |number, error| Err(at_line(number, ZnodeInputError::File(error)));
    assert_eq!(
        znodes(b"# note\r\n{\"path\":\"/a\"}\r\n\r\n{\"path\":\"/b\",\"data\":1}"),
        line(4, ImportFileError::UnknownKey { key: "data".into() })
    );
    assert_eq!(
        znodes(b"{\"path\":\"/a\",\"text\":3}"),
        line(1, ImportFileError::WrongValue { key: "text".into() })
    );
    assert_eq!(znodes(b"/a=b=1\n/a=c=caf\xe9"), line(2, ImportFileError::Encoding));
    assert_eq!(znodes(b"/a=b=1\n-/a=c"), line(2, ImportFileError::Deletion));
    assert_eq!(
        znodes(b"/a=b=1\n/a=b=2"),
        line(2, ImportFileError::Duplicate { path: "/a/b".into() })
    );
    assert!(matches!(
        znodes(b"```json\n\n[\n{\"path\" 1}]"),
        Err(ZnodeInputError::Json { line: 4, .. })
    ));
}

fn utf16(text: &str) -> Vec<u8> {
    text.encode_utf16().flat_map(u16::to_le_bytes).collect()
}

#[test]
fn invalid_bytes_are_refused_with_their_line() {
    let start = "\u{feff}/a=b=1\r\n/a=c=";
    let lone_surrogate = [0x00, 0xd8];
    for bytes in [
        [start.as_bytes(), b"\xe9\n/a=d=1"].concat(),
        [&utf16(start)[..], &lone_surrogate, &utf16("\n/a=d=1")].concat(),
        [&utf16(start)[..], b"x"].concat(),
    ] {
        let expected = at_line(2, ZnodeInputError::File(ImportFileError::Encoding));
        assert_eq!(znodes(&bytes), Err(expected), "{bytes:?}");
    }
}

#[test]
fn syntax_error_in_utf16_names_its_line() {
    let file = utf16("\u{feff}[\r\n\r\n{\"path\" 1}]");
    assert!(matches!(znodes(&file), Err(ZnodeInputError::Json { line: 3, .. })));
}

#[test]
fn utf16_without_byte_order_mark_is_refused() {
    for text in ["{\"path\":\"/a\"}\n", "[{\"path\":\"/a\"}]", "/a=b=1\n", "/=b=1"] {
        let big_endian: Vec<u8> = text.encode_utf16().flat_map(u16::to_be_bytes).collect();
        assert!(znodes(&utf16(text)).is_err(), "{text}");
        assert!(znodes(&big_endian).is_err(), "{text}");
    }
}

#[test]
fn text_is_unchanged_wherever_a_read_ends() {
    // A replacement character that the file itself contains is valid data.
    let expected = json!({ "path": "/a", "text": "\u{fffd}\u{20bb7}名".repeat(100) });
    let text = format!("\u{feff}{expected}\r\n{expected}");
    for bytes in [text.as_bytes(), &utf16(&text)] {
        for cut in 0..bytes.len() {
            let (first, second) = bytes.split_at(cut);
            let file = read(first.chain(second), LIMITS).unwrap();
            let znodes: Result<Vec<Value>> = file.znodes.collect();
            assert_eq!(znodes, Ok(vec![expected.clone(); 2]), "{cut}");
        }
    }
}

#[test]
fn limits_count_unpacked_bytes() {
    assert_eq!(znodes(&gzip(&b"\n".repeat(2_000_000))), Err(too_large(LIMITS.total)));
    assert_eq!(znodes(&gzip(&b"x".repeat(2_000_000))), Err(at_line(1, too_large(100_000))));
    assert_eq!(znodes(&b"/a=b=1\n".repeat(20_000)), Err(too_large(100_000)));
}

#[test]
fn reserved_znodes_are_reported_as_skipped() {
    let file =
        read(&br#"{"/zookeeper": {}, "/zookeeper/quota": {}, "/zookeepers": {}}"#[..], LIMITS)
            .unwrap();
    assert_eq!(file.skipped, ["/zookeeper", "/zookeeper/quota"]);
    assert_eq!(file.znodes.count(), 1);
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(36), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn encoding_and_layout_do_not_affect_znodes(
        texts in prop::collection::vec(any::<String>(), 1..5),
        layout in 0..3,
        line_end in prop::sample::select(&["\n", "\r\n", "\r"][..]),
        mark in prop::sample::select(&["", "\u{feff}"][..]),
        encoding in 0..3,
        is_packed: bool,
    ) {
        let expected: Vec<Value> = texts.iter().enumerate().map(|(i, text)| json!({
            "path": format!("/{i} "),
            "text": text,
        })).collect();
        let text = match layout {
            0 => expected.iter().map(|znode| format!("{znode}\n")).collect(),
            1 => expected.iter().map(|znode| format!("{znode:#}\n")).collect(),
            _ => format!("{:#}", json!(expected)),
        };
        // UTF-16 is recognised by its mark.
        let mark = if encoding == 0 { mark } else { "\u{feff}" };
        let text = format!("{mark}{}", text.replace('\n', line_end));
        let bytes: Vec<u8> = match encoding {
            0 => text.into_bytes(),
            1 => text.encode_utf16().flat_map(u16::to_le_bytes).collect(),
            _ => text.encode_utf16().flat_map(u16::to_be_bytes).collect(),
        };
        prop_assert_eq!(znodes(&if is_packed { gzip(&bytes) } else { bytes }), Ok(expected));
    }
}

#[test]
fn many_tiny_objects_are_rejected_before_parsing() {
    let limits = Limits { line: 2_000_000, in_memory: 2_000_000, total: 4_000_000 };
    for separator in [",", ",\n"] {
        let objects = format!("[{}]", vec![r#"{"a":0}"#; 200_000].join(separator));
        assert_eq!(
            read(objects.as_bytes(), limits).err(),
            Some(ZnodeInputError::File(ImportFileError::TooManyValues))
        );
    }
    let braces = json!([{ "path": "/a", "text": "{\",".repeat(400_000) }]).to_string();
    assert_eq!(read(braces.as_bytes(), limits).unwrap().znodes.count(), 1);
}
