//! Lets an undo bring back the children of a znode whose ACL allows none. The znode gets an interim
//! ACL, in which its administrators may create and delete. They could grant themselves that anyway.

use menagerie_model::{
    error::AppError,
    znodes::{Acl, ZnodePath},
};
use menagerie_zookeeper::{
    session::Session,
    znodes::{ReadError, Write},
};

use super::{source::Read, writer::Writer};
use crate::znodes::comparer::is_same_acl;

/// Returns whether the write recreates a parent that needs an interim ACL in this session.
pub fn is_needed(session: &Session, write: &Write) -> bool {
    // Only a znode that has had children has a counter. Carrying that over takes deletes.
    let Write::Create { acl, sequence: Some(_), .. } = write else { return false };
    let is_granted = |permission: fn(&Acl) -> bool| session.identity.is_granted(acl, permission);
    is_granted(|entry| entry.admin)
        && !(is_granted(|entry| entry.create) && is_granted(|entry| entry.delete))
}

/// Returns the interim ACL for a final one.
pub fn widen(acl: &[Acl]) -> Vec<Acl> {
    let widen_entry = |entry: &Acl| Acl {
        create: entry.create || entry.admin,
        delete: entry.delete || entry.admin,
        ..entry.clone()
    };
    acl.iter().map(widen_entry).collect()
}

/// Gives a znode its final ACL, unless a client has deleted it or set another.
pub async fn end(session: &Session, path: ZnodePath, acl: Vec<Acl>) -> Read<()> {
    let (present, stat) = match session.acl_and_stat(&path).await {
        Err(ReadError::NoNode | ReadError::NoAuth) => return Ok(()),
        read => read?,
    };
    if !is_same_acl(&present, &widen(&acl)) {
        return Ok(());
    }
    let write =
        Write::Acl { path, acl: acl.into(), version: stat.aversion, czxid: Some(stat.czxid) };
    let refusal = Writer::unconditional(session, vec![write]).apply().await?;
    let is_conflict =
        |kind: &AppError| matches!(kind, AppError::ZnodeBlocked { .. } | AppError::NoZnode { .. });
    refusal.filter(|error| !is_conflict(&error.kind)).map_or(Ok(()), |error| Err(error.into()))
}
