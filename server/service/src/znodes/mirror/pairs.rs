//! Reads two trees side by side, in walk order.

use std::{cmp::Ordering, mem};

use futures::{
    StreamExt, TryStreamExt,
    stream::{self, BoxStream},
};
use menagerie_core::error::Result;
use menagerie_model::{
    moves::ComparedZnodes,
    znodes::{Acl, cmp_walk_order},
};
use menagerie_zookeeper::znodes::{ReadError, Walk, WalkEntry};

use super::{Tree, to_error};
use crate::znodes::{MAX_CONCURRENT_READS, Record, ZnodeAccessError};

/// The znode of one path in the source and in the target.
type Pair<T> = (Option<T>, Option<T>);

/// Yields every path that either tree has. Where `compared` knows the ACLs to be equal, both records have an empty one.
pub async fn read_pairs<'a>(
    source: &'a Tree,
    target: &'a Tree,
    compared: Option<ComparedZnodes>,
) -> Result<BoxStream<'a, Result<Pair<Record>>>> {
    let cursors = tokio::try_join!(Cursor::open(source), Cursor::open(target))?;
    let entries = stream::try_unfold(cursors, |(mut source, mut target)| async move {
        Ok(next_pair(&mut source, &mut target).await?.map(|pair| (pair, (source, target))))
    });
    let read = move |pair: Pair<WalkEntry>| async move {
        match pair {
            (Some(ours), Some(theirs)) if compared.is_some_and(|compared| compared.have_equal_acls(&ours.stat, &theirs.stat)) => {
                Ok((Some(to_record(ours, Vec::new())), Some(to_record(theirs, Vec::new()))))
            }
            (ours, theirs) => tokio::try_join!(read_record(source, ours), read_record(target, theirs)),
        }
    };
    Ok(entries.map_ok(read).try_buffered(MAX_CONCURRENT_READS).boxed())
}

async fn next_pair(source: &mut Cursor<'_>, target: &mut Cursor<'_>) -> Result<Option<Pair<WalkEntry>>> {
    let order = match (&source.next, &target.next) {
        (Some(source), Some(target)) => cmp_walk_order(source.path.as_str(), target.path.as_str()),
        (Some(_), None) => Ordering::Less,
        (None, Some(_)) => Ordering::Greater,
        (None, None) => return Ok(None),
    };
    Ok(Some(tokio::try_join!(source.take_if(order.is_le()), target.take_if(order.is_ge()))?))
}

/// Returns `None` if the znode was deleted after the walk found it.
async fn read_record(tree: &Tree, znode: Option<WalkEntry>) -> Result<Option<Record>> {
    let Some(znode) = znode else { return Ok(None) };
    match tree.session.acl(&znode.path).await {
        // ZooKeeper hides the digests from a session that may not change the ACL.
        Ok(acl) if acl.iter().any(Acl::is_masked) => Err(to_error(&tree.name, ZnodeAccessError::Denied(znode.path))),
        Ok(acl) => Ok(Some(to_record(znode, acl))),
        Err(ReadError::NoNode) => Ok(None),
        Err(error) => Err(to_error(&tree.name, error)),
    }
}

fn to_record(WalkEntry { path, stat, data }: WalkEntry, acl: Vec<Acl>) -> Record {
    Record { path, data, may_be_null: false, keeps_data: false, acl, sequence: stat.next_sequence() }
}

/// The walk of one tree, and its next znode.
struct Cursor<'a> {
    tree: &'a Tree,
    walk: Walk,
    next: Option<WalkEntry>,
}

impl<'a> Cursor<'a> {
    async fn open(tree: &'a Tree) -> Result<Self> {
        let mut walk = tree.start_walk().await?;
        Ok(Self { tree, next: tree.next_znode(&mut walk).await?, walk })
    }

    async fn take_if(&mut self, is_next: bool) -> Result<Option<WalkEntry>> {
        if is_next { Ok(mem::replace(&mut self.next, self.tree.next_znode(&mut self.walk).await?)) } else { Ok(None) }
    }
}
