//! Decodes HBase messages: 0xff, the length-prefixed writer ID, `PBUF`, then a protobuf message
//! whose schema depends on the path.

use super::{
    lines::Lines,
    message::{
        Kind::{Enum, Message, Plain, Time},
        Schema, write,
    },
};
use crate::decode::as_text;

const SERVER: Schema = &[(1, "host_name", Plain), (2, "port", Plain), (3, "start_code", Time)];
const MASTER: Schema =
    &[(1, "master", Message(SERVER)), (2, "rpc_version", Plain), (3, "info_port", Plain)];
const META: Schema =
    &[(1, "server", Message(SERVER)), (2, "rpc_version", Plain), (3, "state", Enum(REGION_STATES))];
const REGION_STATES: &[&str] =
    &["OFFLINE", "PENDING_OPEN", "OPENING", "OPEN", "PENDING_CLOSE", "CLOSING", "CLOSED"];
const REGION_SERVER: Schema = &[(1, "info_port", Plain), (2, "version_info", Message(VERSION))];
const VERSION: Schema = &[
    (1, "version", Plain),
    (2, "url", Plain),
    (3, "revision", Plain),
    (4, "user", Plain),
    (5, "date", Plain),
    (6, "src_checksum", Plain),
    (7, "version_major", Plain),
    (8, "version_minor", Plain),
];
const TABLE: Schema = &[(1, "state", Enum(&["ENABLED", "DISABLED", "DISABLING", "ENABLING"]))];
const SPLIT: Schema = &[
    (1, "state", Enum(&["UNASSIGNED", "OWNED", "RESIGNED", "DONE", "ERR"])),
    (2, "server_name", Message(SERVER)),
    (3, "mode", Plain),
];
const PEER: Schema = &[
    (1, "clusterkey", Plain),
    (2, "replicationEndpointImpl", Plain),
    (7, "bandwidth", Plain),
    (8, "replicate_all", Plain),
];
const PEER_STATE: Schema = &[(1, "state", Enum(&["ENABLED", "DISABLED"]))];
const BOOLEAN: &[&str] = &["false", "true"];

/// Selects the schema by the last path segments, because HBase's root znode can have any name.
fn schema_for(path: &str) -> Schema {
    let mut parts = path.rsplit('/');
    match (parts.next().unwrap_or_default(), parts.next().unwrap_or_default()) {
        ("master", _) | (_, "backup-masters") => MASTER,
        (name, _) if name.starts_with("meta-region-server") => META,
        _ if path.contains("/replication/rs/") => &[(1, "position", Plain)],
        (_, "rs") => REGION_SERVER,
        (_, "table") => TABLE,
        (_, "splitWAL") => SPLIT,
        (_, "peers") => PEER,
        ("peer-state", _) => PEER_STATE,
        ("running", _) => &[(1, "start_date", Plain)],
        ("hbaseid", _) => &[(1, "cluster_id", Plain)],
        ("balancer", _) => &[(1, "balancer_on", Enum(BOOLEAN))],
        ("normalizer", _) => &[(1, "normalizer_on", Enum(BOOLEAN))],
        (_, "switch") => &[(1, "enabled", Enum(BOOLEAN))],
        _ => &[],
    }
}

/// Renders the writer's name and the message's fields.
pub fn decode(path: &str, bytes: &[u8]) -> Option<String> {
    let (writer, message) = match bytes {
        [0xff, a, b, c, d, rest @ ..] => {
            rest.split_at_checked(u32::from_be_bytes([*a, *b, *c, *d]) as usize)?
        }
        _ => (&[][..], bytes),
    };
    let message = message.strip_prefix(b"PBUF")?;
    let mut lines = Lines::default();
    // Eight random bytes follow the writer's name.
    if let Some(writer) = writer.split_last_chunk::<8>().and_then(|(name, _)| as_text(name)) {
        lines.add(0, format_args!("writer: {writer}"));
    }
    write(&mut lines, 0, message, schema_for(path))?;
    lines.into_text(true)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn decode_hex(path: &str, sample: &str) -> String {
        decode(path, &hex::decode(sample.trim()).unwrap()).unwrap()
    }

    /// The samples were written by HBase 2.6.4.
    #[test]
    fn servers_and_tables_show_field_names() {
        assert_eq!(
            decode_hex("/hbase/master", include_str!("fixtures/hbase-master.hex")),
            "writer: master:16000\nmaster\n  host_name: hbase-master-0.hbase\n  port: 16000\n  \
             start_code: 1700000000000 (2023-11-14 22:13:20 UTC)\nrpc_version: 0\ninfo_port: \
             16010\n"
        );
        let meta =
            decode_hex("/hbase-secure/meta-region-server", include_str!("fixtures/hbase-meta.hex"));
        assert!(
            meta.contains("host_name: hbase-rs-1\n") && meta.ends_with("state: OPEN\n"),
            "{meta}"
        );
        let server = decode_hex(
            "/hbase/rs/hbase-rs-1,16020,1700000000000",
            include_str!("fixtures/hbase-rs.hex"),
        );
        assert!(server.contains("info_port: 16030\nversion_info\n  version: 2.6.4\n"), "{server}");
        let table =
            decode_hex("/hbase/table/default:orders", include_str!("fixtures/hbase-table.hex"));
        assert_eq!(table, "writer: master:16000\nstate: DISABLED\n");
    }

    #[test]
    fn unknown_schema_uses_numbers_and_corrupt_data_fails() {
        assert_eq!(decode("/hbase/new", b"PBUF\x08\x05").as_deref(), Some("1: 5\n"));
        for broken in [
            &b"PBUF\x08"[..],
            b"\xff\0\0\0\x05abcdePBU",
            b"\xff\xff\xff\xff\xffPBUF",
            b"\xff\0\0",
            b"PBUF",
            b"",
        ] {
            assert_eq!(decode("/hbase/master", broken), None, "{broken:?}");
        }
    }
}
