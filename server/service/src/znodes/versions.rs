//! Gives written znodes the versions that ClickHouse and Kafka depend on. A client can only raise a
//! version, by one with each write.

use menagerie_core::error::Result;
use menagerie_model::znodes::{
    ZnodePath,
    change::ZnodeBlocker,
    versions::{
        MAX_VERSION, METADATA_VERSION, expected_version, is_broker_id_counter, replicas_beside,
    },
};
use menagerie_zookeeper::{
    name_list::NameRange,
    session::Session,
    znodes::{ReadError, ReadOutcome, Write},
};

use super::Record;
use super::change::blocked;
use crate::boxed;

/// The most that one request writes to raise versions. Each step repeats the znode's data.
const MAX_REQUEST_BYTES: usize = 256 << 20;
/// The size of the steps that are held in memory.
const BATCH_BYTES: usize = 100_000;

/// A version that a write's znode needs.
pub struct NeededVersion<'a> {
    /// The index of the write.
    pub index: usize,
    pub path: &'a ZnodePath,
    pub version: i32,
    /// False if it is below the version that the write leaves, or exceeds a limit.
    pub is_reachable: bool,
}

/// Returns the table whose version this record of a ClickHouse replica depends on, and
/// that version. Older files and those of other tools don't have it with the table.
pub fn expected_by(record: &Record) -> Option<(ZnodePath, i32)> {
    expected_version(&record.path, record.data.as_deref())
}

/// Adds the versions that ClickHouse's replicas among the writes expect, because the undo of an
/// earlier release has none.
pub fn complete(writes: &mut [Write]) {
    let expected: Vec<(ZnodePath, i32)> =
        writes.iter().filter_map(|write| expected_version(write.path(), write.data())).collect();
    for (table, version) in expected {
        if let Some(write) = writes.iter_mut().find(|write| *write.path() == table) {
            write.raise_final_version(version);
        }
    }
}

/// Returns the highest version that the existing replicas of a table expect, or `None` if it has
/// none.
#[boxed]
pub async fn read_expected(
    session: &Session,
    metadata: &ZnodePath,
) -> Result<Option<i32>, ReadError> {
    let Some(replicas) = replicas_beside(metadata) else { return Ok(None) };
    let names = match session.names(&replicas, NameRange::default()).await {
        Err(ReadError::NoNode) => return Ok(None),
        names => names?,
    };
    let paths: Vec<ZnodePath> =
        names.iter().map(|name| replicas.child(name).child(METADATA_VERSION)).collect();
    let parse = |index: usize, outcome| match outcome {
        ReadOutcome::Data(data, _) => {
            Ok(expected_version(&paths[index], data.as_deref()).map(|(_, version)| version))
        }
        ReadOutcome::Denied => Err(ReadError::NoAuth),
        ReadOutcome::NotFound | ReadOutcome::Children(_) => Ok(None),
    };
    Ok(session.read_each(&paths, parse).await?.into_iter().flatten().max())
}

/// Returns the versions that the writes don't reach by themselves.
pub fn list_needed<'a>(writes: impl IntoIterator<Item = &'a Write>) -> Vec<NeededVersion<'a>> {
    let mut needed = Vec::new();
    let mut budget = MAX_REQUEST_BYTES;
    for (index, write) in writes.into_iter().enumerate() {
        let Some(version) = write.final_version() else { continue };
        let written =
            if let Write::Set { version, .. } = write { version.saturating_add(1) } else { 0 };
        // Kafka only needs an ID that it hasn't used.
        if version == written || (version < written && is_broker_id_counter(write.path())) {
            continue;
        }
        let bytes = write.bytes().saturating_mul(version.abs_diff(written) as usize);
        let is_reachable = (written..=MAX_VERSION).contains(&version) && bytes <= budget;
        if is_reachable {
            budget -= bytes;
        }
        needed.push(NeededVersion { index, path: write.path(), version, is_reachable });
    }
    needed
}

/// Fails if a version is out of reach.
pub fn check<'a>(writes: impl IntoIterator<Item = &'a Write>) -> Result<()> {
    match list_needed(writes).into_iter().find(|needed| !needed.is_reachable) {
        Some(NeededVersion { path, version, .. }) => {
            Err(blocked(path, ZnodeBlocker::LosesVersion { version }))
        }
        None => Ok(()),
    }
}

/// Like [`check`], for znodes whose writes came earlier.
pub fn check_expected(versions: &[(ZnodePath, i32)]) -> Result<()> {
    match versions.iter().find(|(_, version)| *version > MAX_VERSION) {
        Some((path, version)) => {
            Err(blocked(path, ZnodeBlocker::LosesVersion { version: *version }))
        }
        None => Ok(()),
    }
}

/// Writes a znode's data again until it has at least this version. Does nothing if the znode is
/// missing.
#[boxed]
pub async fn raise(session: &Session, path: &ZnodePath, version: i32) -> Result<()> {
    let failed = || blocked(path, ZnodeBlocker::VersionBehind { version });
    let (data, stat) = match session.data_and_stat(path).await {
        Err(ReadError::NoNode) => return Ok(()),
        read => read.map_err(|error| failed().with_source(error))?,
    };
    if stat.version >= version {
        return Ok(());
    }
    let step = |version: i32| Write::Set {
        path: path.clone(),
        data: data.clone(),
        version,
        czxid: None,
        final_version: None,
    };
    let step_bytes = step(0).bytes();
    let total_bytes = step_bytes.saturating_mul(version.abs_diff(stat.version) as usize);
    if version > MAX_VERSION || total_bytes > MAX_REQUEST_BYTES {
        return Err(failed());
    }
    let batch_size = (BATCH_BYTES / step_bytes).max(1);
    for first in (stat.version.max(0)..version).step_by(batch_size) {
        let writes: Vec<Write> = (first..version).take(batch_size).map(&step).collect();
        session
            .write(&writes, &mut Vec::new())
            .await
            .map_err(|error| failed().with_source(error))?;
    }
    Ok(())
}
