use std::io::Write;

use flate2::{Compression, write::GzEncoder};
use proptest::{prelude::*, test_runner::RngSeed};
use serde_json::json;

use super::*;

const LIMITS: Limits = Limits { in_memory: 100_000, total: 1_000_000 };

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
    let limits = Limits { in_memory: 2_000_000, total: 4_000_000 };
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
