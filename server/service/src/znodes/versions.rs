//! Recognizes the znodes whose versions an application stores elsewhere. A new znode starts at version 0, and each write adds one.
//!
//! ClickHouse alters a replicated table only if the version of `TABLE/metadata` is the number in `TABLE/replicas/NAME/metadata_version`.
//! Kafka generates the ID of a new broker from the version of `/brokers/seqid`.

use menagerie_model::znodes::ZnodePath;

use super::Record;

/// The highest version that is carried over.
pub const MAX_VERSION: i32 = 20_000;
const METADATA: &str = "metadata";
const REPLICAS: &str = "replicas";

pub fn is_broker_id_counter(path: &ZnodePath) -> bool {
    path.as_str().ends_with("/brokers/seqid")
}

/// Returns the znode that must exist for this one to be a table's metadata, or `None` if it has another name.
pub fn replicas_beside(metadata: &ZnodePath) -> Option<ZnodePath> {
    if metadata.name() == METADATA { Some(metadata.parent()?.child(REPLICAS)) } else { None }
}

/// Returns a table's metadata and the version that it must have, if this is the record in which a replica keeps that.
pub fn expected_version(record: &Record) -> Option<(ZnodePath, i32)> {
    if record.path.name() != "metadata_version" {
        return None;
    }
    let replicas = record.path.parent()?.parent().filter(|replicas| replicas.name() == REPLICAS)?;
    let version = std::str::from_utf8(record.bytes()).ok()?.trim().parse().ok()?;
    Some((replicas.parent()?.child(METADATA), version))
}
