//! Reads a subtree, and prepares the writes that copy it.

use menagerie_model::znode::{
    Acl, ZnodePath,
    change::{ZnodeMode, ZnodeObstacle},
};
use menagerie_zookeeper::{
    session::Session,
    znodes::{Found, ReadError, Step, Walk, Write},
};

use super::{Trouble, acl::whole};
use crate::znode::{acl_bytes, answers_within};

/// A copy is held in memory while it is written, hence these limits.
const MOST_COPIED: usize = 10_000;
const MOST_BYTES: usize = 32 << 20;
const MAX_ACL_BYTES: usize = 8 << 20;

/// The limit on the paths of a subtree held in memory.
pub const MAX_PATH_BYTES: usize = 16 << 20;

/// Reads a znode and its descendants, parents first, without data.
pub(crate) async fn tree(session: &Session, path: &ZnodePath, most: usize) -> Result<Vec<Found>, Trouble> {
    read(session, path, most, false, |found| found.path.as_str().len()).await
}

/// Reads a subtree with its data. If `is_move`, the paths of the deletes also count towards the size limit.
pub(crate) async fn copied(session: &Session, from: &ZnodePath, to: &ZnodePath, is_move: bool) -> Result<Vec<Found>, Trouble> {
    if from.holds(to) {
        return Err(Trouble::blocked(to, ZnodeObstacle::Within));
    }
    let held_bytes = |found: &Found| {
        let source = found.path.as_str().len();
        let target = to.as_str().len() + source - from.as_str().len();
        found.bytes().len() + target + if is_move { 2 * source } else { source }
    };
    read(session, from, MOST_COPIED, true, held_bytes).await
}

/// Stops as soon as a limit is exceeded.
async fn read(
    session: &Session,
    path: &ZnodePath,
    most: usize,
    keeps_data: bool,
    held_bytes: impl Fn(&Found) -> usize,
) -> Result<Vec<Found>, Trouble> {
    let most_bytes = if keeps_data { MOST_BYTES } else { MAX_PATH_BYTES };
    let (mut walk, mut found, mut bytes) = (Walk::from(path), Vec::new(), 0);
    while let Some(step) = walk.next(session).await? {
        let one = match step {
            Step::Found(one) if keeps_data => one,
            Step::Found(one) => Found { data: None, ..one },
            Step::Denied(path) => return Err(Trouble::Denied(path)),
        };
        bytes += held_bytes(&one);
        if found.len() + 1 + one.stat.num_children.unsigned_abs() as usize > most {
            return Err(Trouble::blocked(path, ZnodeObstacle::TooMany { most: most as u64 }));
        }
        if bytes > most_bytes {
            return Err(Trouble::blocked(path, ZnodeObstacle::TooManyBytes { most: most_bytes as u64 }));
        }
        found.push(one);
    }
    if found.is_empty() { Err(ReadError::NoNode.into()) } else { Ok(found) }
}

/// Returns the writes that recreate the znodes under `to`, with their ACLs. Skips ephemeral znodes, because a copy has no owning session.
///
/// The data is moved out of `found`.
pub(crate) async fn creates(session: &Session, from: &ZnodePath, to: &ZnodePath, found: &mut [Found]) -> Result<Vec<Write>, Trouble> {
    let asked: Vec<_> = found.iter().filter(|found| !is_ephemeral(found)).map(|found| acl_and_sequence(session, &found.path)).collect();
    let count = asked.len();
    let acls = answers_within(asked, MAX_ACL_BYTES, |(acl, _)| acl_bytes(acl)).await?;
    if acls.len() < count {
        return Err(Trouble::blocked(from, ZnodeObstacle::TooManyBytes { most: MAX_ACL_BYTES as u64 }));
    }
    let create = |(found, (acl, sequence)): (&mut Found, (Vec<Acl>, u32))| {
        let path = found.path.moved(from, to)?;
        Some(Write::Create { path, data: found.data.take(), acl, mode: ZnodeMode::Persistent, ttl_s: None, sequence: Some(sequence) })
    };
    Ok(found.iter_mut().filter(|found| !is_ephemeral(found)).zip(acls).filter_map(create).collect())
}

/// Reads a znode's ACL and sequence counter. Call this after listing its children, so that the counter exceeds all their numbers.
async fn acl_and_sequence(session: &Session, path: &ZnodePath) -> Result<(Vec<Acl>, u32), Trouble> {
    let (acl, stat) = session.acl_and_stat(path).await?;
    Ok((whole(path, acl)?, stat.sequence()))
}

pub const fn is_ephemeral(found: &Found) -> bool {
    found.stat.is_ephemeral()
}
