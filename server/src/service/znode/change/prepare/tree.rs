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

/// Everything at and below a znode, parents first.
pub async fn tree(session: &Session, path: &ZnodePath, most: usize) -> Result<Vec<Found>, Trouble> {
    let (mut walk, mut found) = (Walk::from(path), Vec::new());
    while let Some(step) = walk.next(session).await? {
        match step {
            Step::Found(one) => found.push(one),
            Step::Denied(path) => return Err(Trouble::Denied(path)),
        }
        if found.len() > most {
            return Err(Trouble::blocked(path, ZnodeObstacle::TooMany { most: most as u64 }));
        }
    }
    if found.is_empty() { Err(ReadError::NoNode.into()) } else { Ok(found) }
}

pub async fn copied(session: &Session, from: &ZnodePath, to: &ZnodePath) -> Result<Vec<Found>, Trouble> {
    if from.holds(to) {
        return Err(Trouble::blocked(to, ZnodeObstacle::Within));
    }
    let found = tree(session, from, MOST_COPIED).await?;
    if found.iter().map(|found| found.bytes().len()).sum::<usize>() > MOST_BYTES {
        return Err(Trouble::blocked(from, ZnodeObstacle::TooMany { most: MOST_COPIED as u64 }));
    }
    Ok(found)
}

/// The same znodes below another one, with their ACLs. Ephemeral ones belong to a session, which a copy has not.
pub async fn creates(session: &Session, from: &ZnodePath, to: &ZnodePath, found: &[Found]) -> Result<Vec<Write>, Trouble> {
    let lasting: Vec<&Found> = found.iter().filter(|found| !is_ephemeral(found)).collect();
    let asked: Vec<_> = lasting.iter().map(|found| acl_of(session, &found.path)).collect();
    let acls = answers(asked).await?;
    let create = |(found, acl): (&Found, Vec<Acl>)| {
        let path = found.path.moved(from, to)?;
        Some(Write::Create { path, data: found.data.clone(), acl, mode: ZnodeMode::Persistent, ttl_s: None })
    };
    Ok(lasting.into_iter().zip(acls).filter_map(create).collect())
}

async fn acl_of(session: &Session, path: &ZnodePath) -> Result<Vec<Acl>, Trouble> {
    whole(path, session.acl(path).await?)
}

pub const fn is_ephemeral(found: &Found) -> bool {
    found.stat.is_ephemeral()
}
