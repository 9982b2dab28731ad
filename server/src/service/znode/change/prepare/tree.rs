//! A znode with everything below it, and the same somewhere else.

use app::model::{
    znode::{Acl, ZnodePath},
    znode_change::{ZnodeMode, ZnodeObstacle},
};

use super::{Trouble, acl::whole, answers};
use crate::zk::{
    session::Session,
    znodes::{Found, ReadError, Step, Walk, Write},
};

/// Copies stay in memory while they are made.
const MOST_COPIED: usize = 10_000;
const MOST_BYTES: usize = 32 << 20;

/// Paths of a tree that are held at once.
pub const MAX_PATH_BYTES: usize = 16 << 20;

/// Everything at and below a znode, parents first, without data.
pub async fn tree(session: &Session, path: &ZnodePath, most: usize) -> Result<Vec<Found>, Trouble> {
    read(session, path, most, None).await
}

/// The same with data, for a copy.
pub async fn copied(session: &Session, from: &ZnodePath, to: &ZnodePath) -> Result<Vec<Found>, Trouble> {
    if from.holds(to) {
        return Err(Trouble::blocked(to, ZnodeObstacle::Within));
    }
    read(session, from, MOST_COPIED, Some(to)).await
}

/// Stops as soon as a limit is exceeded. Data is kept only for a copy.
async fn read(session: &Session, path: &ZnodePath, most: usize, copy_to: Option<&ZnodePath>) -> Result<Vec<Found>, Trouble> {
    let keeps_data = copy_to.is_some();
    let most_bytes = if keeps_data { MOST_BYTES } else { MAX_PATH_BYTES };
    let (mut walk, mut found, mut bytes) = (Walk::from(path), Vec::new(), 0);
    while let Some(step) = walk.next(session).await? {
        let one = match step {
            Step::Found(one) if keeps_data => one,
            Step::Found(one) => Found { data: None, ..one },
            Step::Denied(path) => return Err(Trouble::Denied(path)),
        };
        bytes += one.path.as_str().len() + one.bytes().len();
        // A move also holds the path of the copy, and that of the delete.
        bytes += copy_to.map_or(0, |to| to.as_str().len() + 2 * one.path.as_str().len());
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

/// The same znodes below another one, with their ACLs. Ephemeral ones belong to a session, which a copy has not.
///
/// The data is moved out of `found`.
pub async fn creates(session: &Session, from: &ZnodePath, to: &ZnodePath, found: &mut [Found]) -> Result<Vec<Write>, Trouble> {
    let asked: Vec<_> = found.iter().filter(|found| !is_ephemeral(found)).map(|found| acl_and_sequence(session, &found.path)).collect();
    let acls = answers(asked).await?;
    let create = |(found, (acl, sequence)): (&mut Found, (Vec<Acl>, u32))| {
        let path = found.path.moved(from, to)?;
        Some(Write::Create { path, data: found.data.take(), acl, mode: ZnodeMode::Persistent, ttl_s: None, sequence: Some(sequence) })
    };
    Ok(found.iter_mut().filter(|found| !is_ephemeral(found)).zip(acls).filter_map(create).collect())
}

/// Read after the children were listed, so the counter is above the number of each of them.
async fn acl_and_sequence(session: &Session, path: &ZnodePath) -> Result<(Vec<Acl>, u32), Trouble> {
    let (acl, stat) = session.acl_and_stat(path).await?;
    Ok((whole(path, acl)?, stat.sequence()))
}

pub const fn is_ephemeral(found: &Found) -> bool {
    found.stat.is_ephemeral()
}
