//! Recognizes the znodes whose versions an application stores elsewhere. A new znode starts at
//! version 0, and each write adds one.
//!
//! ClickHouse alters a replicated table only if the version of `TABLE/metadata` is the number in
//! `TABLE/replicas/NAME/metadata_version`. Kafka generates the ID of a new broker from the version
//! of `/brokers/seqid`.

use super::ZnodePath;

/// The highest version that is carried over.
pub const MAX_VERSION: i32 = 20_000;
/// The znode in which a replica keeps the version that it expects.
pub const METADATA_VERSION: &str = "metadata_version";
const METADATA: &str = "metadata";
const REPLICAS: &str = "replicas";
/// How ClickHouse begins the metadata of a table, and each replica's copy of it.
const METADATA_HEADER: &[u8] = b"metadata format version: ";

/// Returns a znode's version if a copy of the znode needs it too.
pub fn kept_version(path: &ZnodePath, data: Option<&[u8]>, version: i32) -> Option<i32> {
    let is_table = path.name() == METADATA
        && data.is_some_and(|data| data.starts_with(METADATA_HEADER))
        && replicas_above(path).is_none();
    (version > 0 && (is_table || is_broker_id_counter(path))).then_some(version)
}

pub fn is_broker_id_counter(path: &ZnodePath) -> bool {
    path.as_str().ends_with("/brokers/seqid")
}

/// Returns the znode that must exist for this one to be a table's metadata, or `None` if it has
/// another name.
pub fn replicas_beside(metadata: &ZnodePath) -> Option<ZnodePath> {
    if metadata.name() == METADATA { Some(metadata.parent()?.child(REPLICAS)) } else { None }
}

/// Returns a table's metadata and the version that it must have, if this is the znode in which a
/// replica keeps that.
pub fn expected_version(path: &ZnodePath, data: Option<&[u8]>) -> Option<(ZnodePath, i32)> {
    if path.name() != METADATA_VERSION {
        return None;
    }
    let version = std::str::from_utf8(data?).ok()?.trim().parse().ok()?;
    Some((replicas_above(path)?.parent()?.child(METADATA), version))
}

/// Returns `TABLE/replicas`, if this znode is a child of one of those replicas.
fn replicas_above(path: &ZnodePath) -> Option<ZnodePath> {
    path.parent()?.parent().filter(|replicas| replicas.name() == REPLICAS)
}
