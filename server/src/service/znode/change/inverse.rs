//! What brings back the state before some writes.

use app::model::{znode::Acl, znode_change::ZnodeMode};

use super::{Trouble, answers, is_numbered};
use crate::zk::{
    session::Session,
    znodes::{ReadError, Write, quota},
};

/// More than so many writes, or bytes, are not kept.
const MOST: usize = 5_000;
const MOST_BYTES: usize = 4 << 20;

/// What undoes some writes, the last of them first; nothing in place of what ended with its session and does not come back.
pub struct Inverse(Vec<Option<Write>>);

impl Inverse {
    /// The writes that undo the first so many, as JSON; nothing where there is nothing to do.
    pub fn of_first(&self, done: usize) -> Option<String> {
        let from = self.0.len().saturating_sub(done);
        let undo: Vec<&Write> = self.0[from..].iter().flatten().collect();
        if undo.is_empty() { None } else { serde_json::to_string(&undo).ok() }
    }
}

/// What undoes these, read from what there is now; nothing where that is too much to keep, or not known whole.
pub async fn of(session: &Session, writes: &[Write]) -> Result<Option<Inverse>, Trouble> {
    if writes.len() > MOST || is_numbered(writes) {
        return Ok(None);
    }
    let asked: Vec<_> = writes.iter().rev().map(|write| one(session, write)).collect();
    let undone = answers(asked).await?;
    if undone.iter().any(|undone| matches!(undone, Undone::Unknown)) {
        return Ok(None);
    }
    let undo: Vec<_> = undone.into_iter().map(|undone| if let Undone::By(write) = undone { Some(write) } else { None }).collect();
    let bytes: usize = undo.iter().flatten().map(Write::bytes).sum();
    Ok((bytes <= MOST_BYTES).then_some(Inverse(undo)))
}

enum Undone {
    By(Write),
    /// Nothing is to be done for it.
    ByItself,
    /// The ACL does not tell all.
    Unknown,
}

async fn one(session: &Session, write: &Write) -> Result<Undone, Trouble> {
    let path = write.path().clone();
    let undone = match write {
        // The way to a quota stays: others may be kept there by now.
        Write::Create { .. } if quota::owner(&path).is_some() && !quota::is_record(&path) => Undone::ByItself,
        Write::Create { .. } => Undone::By(Write::Delete { path, version: 0 }),
        Write::Set { version, .. } => match session.data_and_stat(&path).await {
            Ok((data, _)) => Undone::By(Write::Set { path, data, version: version + 1 }),
            Err(ReadError::NoAuth) => Undone::Unknown,
            Err(error) => return Err(error.into()),
        },
        Write::Acl { version, .. } => match acl(session, write).await? {
            Some(acl) => Undone::By(Write::Acl { path, acl, version: version + 1 }),
            None => Undone::Unknown,
        },
        Write::Delete { .. } => match session.data_and_stat(&path).await {
            Ok((_, stat)) if stat.is_ephemeral() => Undone::ByItself,
            Ok((data, _)) => match acl(session, write).await? {
                Some(acl) => Undone::By(Write::Create { path, data, acl, mode: ZnodeMode::Persistent, ttl_s: None }),
                None => Undone::Unknown,
            },
            Err(ReadError::NoAuth) => Undone::Unknown,
            Err(error) => return Err(error.into()),
        },
    };
    Ok(undone)
}

async fn acl(session: &Session, write: &Write) -> Result<Option<Vec<Acl>>, Trouble> {
    match session.acl(write.path()).await {
        Ok(acl) => Ok(Some(acl).filter(|acl| !acl.iter().any(Acl::is_masked))),
        Err(ReadError::NoAuth) => Ok(None),
        Err(error) => Err(error.into()),
    }
}
