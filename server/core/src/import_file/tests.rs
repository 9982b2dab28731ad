use std::io::Write;

use flate2::{Compression, write::GzEncoder};
use proptest::{prelude::*, test_runner::RngSeed};
use serde_json::json;

use super::*;

const LIMITS: Limits = Limits { znode: 100_000, sort_memory: 8 << 20, total: 1_000_000 };

fn znodes(bytes: &[u8]) -> Result<Vec<Value>> {
    znodes_within(bytes, LIMITS)
}

fn znodes_within(bytes: &[u8], limits: Limits) -> Result<Vec<Value>> {
    read(bytes, limits)?.znodes.collect()
}

fn at_entry(number: u32, error: ImportFileError) -> ZnodeInputError {
    ZnodeInputError::Entry { number, error: Box::new(ZnodeInputError::File(error)) }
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
    assert_eq!(znodes(&gzip(&b" ".repeat(2_000_000))), Err(at_line(1, too_large(100_000))));
    let long_lines = format!("/a=b={}\n", "x".repeat(50_000)).repeat(30);
    assert_eq!(znodes(long_lines.as_bytes()), Err(too_large(LIMITS.total)));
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
        layout in 0..4,
        sort_memory in prop::sample::select(&[0, LIMITS.sort_memory][..]),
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
            2 => json!(expected.iter().rev().collect::<Vec<_>>()).to_string(),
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
        let bytes = if is_packed { gzip(&bytes) } else { bytes };
        prop_assert_eq!(znodes_within(&bytes, Limits { sort_memory, ..LIMITS }), Ok(expected));
    }
}

#[test]
fn oversized_znode_is_refused_with_its_line() {
    let many_values = json!({ "path": "/b", "acl": vec![json!({ "a": 0 }); 1_000] });
    let long_text = json!({ "path": "/b", "text": "x".repeat(LIMITS.znode) });
    for (znode, error) in [
        (many_values, ZnodeInputError::File(ImportFileError::TooManyValues)),
        (long_text, too_large(LIMITS.znode as u64)),
    ] {
        for file in [
            format!("{{\"path\":\"/a\"}}\n{znode}"),
            format!("# note\n{znode}"),
            format!("[{{\"path\":\"/a\"}},\n{znode}]"),
            format!("[\n{{\"h\":{znode}}}]"),
            format!("{{\n\"/b\":{znode}}}"),
        ] {
            assert_eq!(znodes(file.as_bytes()), Err(at_line(2, error.clone())), "{file:.40}");
        }
    }
}

#[test]
fn braces_in_text_do_not_count_as_values() {
    let file = json!([{ "path": "/a", "text": "{\",".repeat(20_000) }]).to_string();
    assert_eq!(znodes(file.as_bytes()).unwrap().len(), 1);
}

#[test]
fn document_on_one_long_line_is_unchanged() {
    // A piece that starts like a comment or a byte order mark is data.
    for text in ["#", " ", "\u{feff}", "\u{20bb7}名"] {
        let znode = |n| json!({ "path": format!("/{n:02}"), "text": text.repeat(5_000) });
        let expected: Vec<Value> = (0..25).map(znode).collect();
        let file = format!("\u{feff}{}\r\n# note\r\n[]", json!(expected));
        assert!(file.len() > LIMITS.znode);
        assert!(znodes(file.as_bytes()) == Ok(expected), "{text}");
    }
}

#[test]
fn syntax_error_in_or_after_a_long_line_names_its_position() {
    let start = format!("# note\n[{}", "[],".repeat(100_000));
    for (end, line, column) in [("?", 2, 300_002), ("\r\n// note\r\n ?", 4, 2), ("\n", 2, 300_001)]
    {
        let file = format!("{start}{end}");
        assert_eq!(znodes(file.as_bytes()), Err(ZnodeInputError::Json { line, column }), "{end}");
    }
}

#[test]
fn errors_in_a_document_name_the_entry() {
    let duplicate = ImportFileError::Duplicate { path: "/a".into() };
    for (file, error) in [
        (r#"[{"path":"/a"},{"path":"/a","text":"x"}]"#, duplicate.clone()),
        (r#"{"/a":{}} {"/a":{"content":"eA=="}}"#, duplicate),
        (r#"[{"path":"/a"},7]"#, ImportFileError::Unknown),
        (r#"[{"path":"/a"},{"t":[]}]"#, ImportFileError::Unknown),
        (r#"{"/a":{},"b":{}}"#, ImportFileError::Unknown),
        (
            r#"[{"h":{"path":"/a"}},{"h":{"path":"/b"},"children":[]}]"#,
            ImportFileError::UnknownKey { key: "children".into() },
        ),
        (
            r#"[{"path":"/a"},{"t":[],"path":"/b"}]"#,
            ImportFileError::UnknownKey { key: "t".into() },
        ),
    ] {
        assert_eq!(znodes(file.as_bytes()), Err(at_entry(2, error)), "{file}");
    }
}

#[test]
fn order_and_repetition_do_not_affect_znodes() {
    for (file, plain) in [
        (r#"{"t":[{"h":{"path":"/a/b"}}],"h":{"path":"/a"}}"#, r#"{"/a":{},"/a/b":{}}"#),
        (r#"{"/a":{"content":"eA=="},"/a":{}}"#, r#"{"/a":{}}"#),
        (r#"[{"path":"/a"},{},[{"path":"/a"}]]"#, r#"{"path":"/a"}"#),
        ("/a/b=c=1\n/=a=2\n/a/b=c=1", "/=a=2\n/a/b=c=1"),
    ] {
        assert_eq!(znodes(file.as_bytes()).unwrap(), znodes(plain.as_bytes()).unwrap(), "{file}");
    }
}

#[test]
fn implied_parents_are_limited() {
    let line = format!("{}=leaf=1", "/d".repeat(2_000));
    assert_eq!(znodes(line.as_bytes()), Err(at_line(1, too_large(LIMITS.total))));
}

#[test]
fn path_that_is_too_long_to_sort_is_refused() {
    let line = format!("/={}=1", "n".repeat(1 << 20));
    let error = ZnodeInputError::TooLong { bytes: (1 << 20) + 1, max: 1 << 20 };
    assert_eq!(znodes_within(line.as_bytes(), Limits::new(u64::MAX)), Err(at_line(1, error)));
}

#[test]
fn spilled_znodes_are_sorted_and_checked_for_duplicates() {
    let limits = Limits { sort_memory: 64 << 10, ..LIMITS };
    let mut file: String =
        (0..5_000).map(|n| n * 37 % 5_000).map(|n| format!("/a=n{n:04}={n}\n")).collect();
    let leaves =
        (0..5_000).map(|n| json!({ "path": format!("/a/n{n:04}"), "text": n.to_string() }));
    let expected = iter::once(json!({ "path": "/a", "keepData": true })).chain(leaves).collect();
    assert!(znodes_within(file.as_bytes(), limits) == Ok(expected));

    file.push_str("/a=n0000=other");
    let duplicate = ZnodeInputError::File(ImportFileError::Duplicate { path: "/a/n0000".into() });
    assert_eq!(znodes_within(file.as_bytes(), limits), Err(at_line(5_001, duplicate)));
}
