//! Adds to the paired walk of two trees what a move needs of each znode.

use std::collections::HashSet;

use futures::{
    StreamExt, TryStreamExt,
    stream::{self, BoxStream},
};
use menagerie_core::error::Result;
use menagerie_model::znodes::{Acl, Stat, ZnodePath, versions};
use menagerie_zookeeper::znodes::{ReadError, WalkEntry};

use super::{Tree, is_quota, to_error};
use crate::znodes::{
    MAX_CONCURRENT_READS, ZnodeAccessError,
    compare::{Pair, next_pair},
    comparer::{self, Data, Mismatch, Present, Version, Wanted},
};

/// The znode of one path in the source and in the target.
type Znodes = (Option<Znode>, Option<Znode>);

pub struct Znode {
    pub path: ZnodePath,
    /// `None` for null.
    pub data: Option<Vec<u8>>,
    pub acl: Vec<Acl>,
    pub stat: Stat,
    /// The number of the next sequential child, or 0 if that doesn't matter.
    pub sequence: u32,
    /// Whether this is a znode of the source whose copy needs the same version.
    pub keeps_version: bool,
}

impl Znode {
    /// Returns how `target` differs from this znode of the source.
    pub fn compare(&self, target: &Self) -> Mismatch {
        let wanted = Wanted {
            data: Data::Exactly(self.data.as_deref()),
            version: if self.keeps_version {
                Version::Exactly(self.stat.version)
            } else {
                Version::Any
            },
            acl: Some(self.acl.as_slice()),
            sequence: self.sequence,
        };
        let present = Present {
            data: target.data.as_deref(),
            version: target.stat.version,
            acl: Some(target.acl.as_slice()),
            sequence: target.sequence,
        };
        comparer::compare(&wanted, &present)
    }
}

/// Yields every path that either tree has. Where `skips_acls` accepts the source's and the target's
/// stat, both znodes have an empty ACL.
pub async fn read_pairs<'a>(
    source: &'a Tree,
    target: &'a Tree,
    skips_acls: &'a (dyn Fn(&Stat, &Stat) -> bool + Sync),
) -> Result<BoxStream<'a, Result<Znodes>>> {
    let cursors = tokio::try_join!(source.start_walk(), target.start_walk())?;
    let entries = stream::try_unfold(cursors, |(mut source, mut target)| async move {
        Ok(next_pair(&mut source, &mut target).await?.map(|pair| (pair, (source, target))))
    });
    let read = move |pair: Pair| async move {
        let entries = (source.to_entry(pair.source)?, target.to_entry(pair.target)?);
        let (mut ours, theirs) = match entries {
            (Some(ours), Some(theirs)) if skips_acls(&ours.stat, &theirs.stat) => {
                (Some(to_znode(ours, Vec::new())), Some(to_znode(theirs, Vec::new())))
            }
            (ours, theirs) => {
                tokio::try_join!(read_znode(source, ours), read_znode(target, theirs))?
            }
        };
        if let Some(ours) = &mut ours {
            ours.keeps_version = keeps_version(source, &ours.path).await?;
        }
        Ok((ours, theirs))
    };
    Ok(entries.map_ok(read).try_buffered(MAX_CONCURRENT_READS).boxed())
}

async fn keeps_version(tree: &Tree, path: &ZnodePath) -> Result<bool> {
    let Some(replicas) = versions::replicas_beside(path) else {
        return Ok(versions::is_broker_id_counter(path));
    };
    match tree.session.stat(&replicas).await {
        Ok(_) => Ok(true),
        Err(ReadError::NoNode) => Ok(false),
        Err(error) => Err(to_error(&tree.name, error)),
    }
}

/// Returns `None` if the znode was deleted after the walk found it.
async fn read_znode(tree: &Tree, znode: Option<WalkEntry>) -> Result<Option<Znode>> {
    let Some(znode) = znode else { return Ok(None) };
    match tree.session.acl(&znode.path).await {
        // ZooKeeper hides the digests from a session that may not change the ACL.
        Ok(acl) if acl.iter().any(Acl::is_masked) => {
            Err(to_error(&tree.name, ZnodeAccessError::Denied(znode.path)))
        }
        Ok(acl) => Ok(Some(to_znode(znode, without_repetitions(acl)))),
        Err(ReadError::NoNode) => Ok(None),
        Err(error) => Err(to_error(&tree.name, error)),
    }
}

/// A server drops the repetitions in an ACL that it is sent, but stores those that arise when it
/// expands `auth`.
fn without_repetitions(mut acl: Vec<Acl>) -> Vec<Acl> {
    if acl.len() > 1 {
        let mut seen = HashSet::new();
        acl.retain(|entry| seen.insert(entry.clone()));
    }
    acl
}

fn to_znode(WalkEntry { path, stat, data }: WalkEntry, acl: Vec<Acl>) -> Znode {
    let sequence = if is_quota(&path) { 0 } else { stat.next_sequence() };
    Znode { path, data, acl, stat, sequence, keeps_version: false }
}
