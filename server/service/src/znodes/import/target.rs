//! Reads what an import would meet in the ensemble: existing znodes, and ACLs that refuse children.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use menagerie_core::error::Result;
use menagerie_model::{
    Zxid,
    znodes::{Acl, AclPermission, ZnodePath},
};
use menagerie_zookeeper::{
    session::Session,
    znodes::{ReadError, ReadOutcome, Write},
};

use crate::znodes::{batch::Record, change::is_client_znode, join_limited, versions};

pub(super) enum TargetState {
    Missing,
    Unreadable,
    Same,
    /// Has different data that a client or an operator relies on. Changing it requires typing its
    /// name as confirmation.
    Protected,
    Different {
        version: i32,
        czxid: Zxid,
    },
}

pub(super) async fn read_target_states(
    session: &Session,
    records: &[Record],
) -> Result<Vec<TargetState>, ReadError> {
    let paths: Vec<ZnodePath> = records.iter().map(|record| record.path.clone()).collect();
    session.read_each(&paths, |index, outcome| Ok(classify(&records[index], outcome))).await
}

fn classify(record: &Record, outcome: ReadOutcome) -> TargetState {
    match outcome {
        ReadOutcome::Data(data, stat)
            if record.has_data(data.as_deref()) && !record.is_ahead_of(&stat) =>
        {
            TargetState::Same
        }
        ReadOutcome::Data(_, stat) if stat.is_ephemeral() || !is_client_znode(&record.path) => {
            TargetState::Protected
        }
        ReadOutcome::Data(_, stat) => {
            TargetState::Different { version: stat.version, czxid: stat.czxid }
        }
        ReadOutcome::Denied => TargetState::Unreadable,
        ReadOutcome::NotFound | ReadOutcome::Children(_) => TargetState::Missing,
    }
}

/// Returns the versions that imported replicas expect of ClickHouse tables whose metadata came with
/// an earlier batch or attempt.
pub(super) fn find_unwritten_tables(
    records: &[Record],
    existing: &[TargetState],
    replace: bool,
) -> BTreeMap<ZnodePath, i32> {
    let imported = records
        .iter()
        .zip(existing)
        .filter(|(_, state)| replace || matches!(state, TargetState::Missing | TargetState::Same));
    let mut tables =
        versions::find_expected(imported.map(|(record, _)| (&record.path, record.data.as_deref())));
    tables.retain(|_, version| *version > 0);
    for (record, state) in records.iter().zip(existing) {
        if !matches!(state, TargetState::Same) {
            tables.remove(&record.path);
        }
    }
    tables
}

/// The metadata of a ClickHouse table, whose version is below what its replicas expect.
pub(super) struct OutdatedTable {
    /// Keeps the data, and raises the version.
    pub write: Write,
    pub may_be_in_use: bool,
}

/// Returns `None` if the table's metadata is missing, or already has this version.
pub(super) async fn read_table(
    session: &Session,
    path: &ZnodePath,
    version: i32,
) -> Result<Option<OutdatedTable>, ReadError> {
    let (data, stat) = match session.data_and_stat(path).await {
        Err(ReadError::NoNode) => return Ok(None),
        read => read?,
    };
    if stat.version >= version {
        return Ok(None);
    }
    // An import leaves version 0. A table with another one may be in use, as may one whose
    // replicas agree with it.
    let expected = versions::read_expected(session, path).await?;
    let write = Write::Set {
        path: path.clone(),
        data,
        version: stat.version,
        czxid: Some(stat.czxid),
        final_version: Some(version),
    };
    Ok(Some(OutdatedTable { write, may_be_in_use: stat.version > 0 || expected == Some(0) }))
}

/// Returns a parent, among the created or the existing znodes, whose ACL wouldn't let the session
/// create its children.
pub(super) async fn find_closed_parent(
    session: &Session,
    writes: &[Write],
) -> Result<Option<ZnodePath>, ReadError> {
    let mut created: HashMap<&ZnodePath, &[Acl]> = HashMap::new();
    let mut existing = BTreeSet::new();
    for write in writes {
        let Write::Create { path, acl, .. } = write else { continue };
        let parent = AclPermission::Create.checked_at(path);
        match created.get(&parent) {
            Some(parent_acl) if refuses_children(session, parent_acl) => return Ok(Some(parent)),
            Some(_) => {}
            None => _ = existing.insert(parent),
        }
        created.insert(path, acl);
    }
    let checks = existing.into_iter().map(|parent| keep_if_closed(session, parent)).collect();
    Ok(join_limited(checks).await?.into_iter().flatten().next())
}

async fn keep_if_closed(
    session: &Session,
    parent: ZnodePath,
) -> Result<Option<ZnodePath>, ReadError> {
    match session.acl(&parent).await {
        Ok(acl) => Ok(refuses_children(session, &acl).then_some(parent)),
        // An earlier batch would create it, or its ACL is hidden.
        Err(ReadError::NoNode | ReadError::NoAuth) => Ok(None),
        Err(error) => Err(error),
    }
}

fn refuses_children(session: &Session, acl: &[Acl]) -> bool {
    session.identity.is_denied(acl, |entry| entry.create)
}
