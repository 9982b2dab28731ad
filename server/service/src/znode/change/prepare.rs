//! Translates a change into writes, based on the current state of the znodes.

mod acl;
pub mod clear;
mod keeper;
mod quota;
mod tree;

use std::sync::Arc;

use menagerie_model::znode::{
    Acl, Stat, ZnodePath,
    change::{Cleared, Keeper, Seen, ZnodeChange, ZnodeObstacle},
};
use menagerie_zookeeper::{
    session::Session,
    znodes::{Found, ReadError, Write},
};
use serde_json::{Value, json};

pub(crate) use self::tree::tree;
pub use self::{
    acl::unmasked,
    keeper::{is_kept_from, is_of_clients, operators},
};
use self::{
    acl::whole,
    keeper::is_reserved,
    tree::{copied, creates, is_ephemeral},
};
use super::{MOST, Trouble};

/// A change that is ready to be recorded and applied.
pub struct Prepared {
    pub writes: Vec<Write>,
    /// The resulting znode.
    pub leads_to: ZnodePath,
    pub about: Value,
    /// The session or operator that owns the affected znodes, if any.
    pub kept_by: Option<Keeper>,
    pub cleared: Option<Cleared>,
}

/// Checks a change against the current znodes, and returns its writes.
pub(crate) async fn writes(session: &Session, change: &ZnodeChange, seen: Seen) -> Result<Prepared, Trouble> {
    let path = change.path();
    if is_reserved(change) {
        return Err(Trouble::blocked(path, ZnodeObstacle::Reserved));
    }
    session.catch_up().await?;
    let mut cleared = None;
    let (writes, leads_to, ephemeral, about) = match change {
        ZnodeChange::Create { data, acl, mode, ttl_s, .. } => {
            let parent = path.parent().unwrap_or_else(ZnodePath::root);
            let acl = match acl {
                Some(acl) if acl.iter().any(Acl::is_masked) => unmasked(path, acl, session.acl(&parent).await?)?,
                Some(acl) => acl.clone(),
                None => match session.acl(&parent).await {
                    Err(ReadError::NoNode) => return Err(Trouble::blocked(path, ZnodeObstacle::NoParent)),
                    acl => whole(&parent, acl?)?,
                },
            };
            let about = json!({ "znode": path, "bytes": data.as_ref().map_or(0, Vec::len), "mode": mode.key() });
            let create = Write::Create { path: path.clone(), data: data.clone(), acl, mode: *mode, ttl_s: *ttl_s, sequence: None };
            (vec![create], path.clone(), false, about)
        }
        ZnodeChange::Write { data, version, .. } => {
            let stat = stat_as_seen(session, path, seen).await?;
            as_read(path, *version, stat.version)?;
            let about = json!({ "znode": path, "version": version, "bytes": data.as_ref().map_or(0, Vec::len) });
            let set = Write::Set { path: path.clone(), data: data.clone(), version: *version, czxid: Some(stat.czxid) };
            (vec![set], path.clone(), stat.is_ephemeral(), about)
        }
        ZnodeChange::Acl { acl, version, below, .. } => {
            let stat = stat_as_seen(session, path, seen).await?;
            as_read(path, *version, stat.aversion)?;
            let acl: Arc<[_]> = unmasked(path, acl, session.acl(path).await?)?.into();
            let mut writes = vec![Write::Acl { path: path.clone(), acl: acl.clone(), version: *version, czxid: Some(stat.czxid) }];
            let mut found = Vec::new();
            if let Some(count) = below {
                found = tree(session, path, MOST).await?;
                as_seen(path, *count, seen, &found)?;
                let others = found.iter().skip(1);
                writes.extend(others.map(|found| Write::Acl {
                    path: found.path.clone(),
                    acl: acl.clone(),
                    version: found.stat.aversion,
                    czxid: Some(found.stat.czxid),
                }));
            }
            let told: Vec<String> = acl.iter().map(|entry| entry.clone().masked().to_string()).collect();
            let about = json!({ "znode": path, "acl": told, "znodes": writes.len() });
            (writes, path.clone(), found.iter().any(is_ephemeral), about)
        }
        ZnodeChange::Quota { limits, version, .. } => {
            stat_as_seen(session, path, seen).await?;
            let writes = quota::writes(session, path, limits, *version).await?;
            let limits: serde_json::Map<_, _> = limits.iter().map(|(limit, most)| (limit.key().to_owned(), json!(most))).collect();
            (writes, path.clone(), false, json!({ "znode": path, "quota": limits }))
        }
        ZnodeChange::Copy { to, .. } => {
            let mut found = copied(session, path, to, false).await?;
            found.first().map_or(Ok(()), |top| check_czxid(path, seen, &top.stat))?;
            let writes = creates(session, path, to, &mut found).await?;
            let about = json!({ "znode": path, "to": to, "znodes": writes.len() });
            (writes, to.clone(), false, about)
        }
        ZnodeChange::Move { to, .. } => {
            let mut found = copied(session, path, to, true).await?;
            found.first().map_or(Ok(()), |top| check_czxid(path, seen, &top.stat))?;
            let mut writes = creates(session, path, to, &mut found).await?;
            let about = json!({ "znode": path, "to": to, "znodes": writes.len() });
            writes.extend(deletes(&found));
            (writes, to.clone(), found.iter().any(is_ephemeral), about)
        }
        ZnodeChange::Clear { limit, .. } => {
            stat_as_seen(session, path, seen).await?;
            let (writes, counts) = clear::batch(session, path, *limit, seen.newest).await?;
            cleared = Some(counts);
            let about = json!({ "znode": path, "children": counts.deleted, "znodes": writes.len() });
            (writes, path.clone(), false, about)
        }
        ZnodeChange::Delete { version, below, .. } => {
            let (writes, ephemeral) = match below {
                Some(count) => {
                    let found = tree(session, path, MOST).await?;
                    as_seen(path, *count, seen, &found)?;
                    if let Some((version, top)) = version.zip(found.first()) {
                        as_read(path, version, top.stat.version)?;
                    }
                    (deletes(&found), found.iter().any(is_ephemeral))
                }
                None => {
                    let stat = stat_as_seen(session, path, seen).await?;
                    if stat.num_children > 0 {
                        let children = u64::from(stat.num_children.unsigned_abs());
                        return Err(Trouble::blocked(path, ZnodeObstacle::NotEmpty { children }));
                    }
                    as_read(path, version.unwrap_or(stat.version), stat.version)?;
                    let delete = Write::Delete { path: path.clone(), version: stat.version, czxid: Some(stat.czxid) };
                    (vec![delete], stat.is_ephemeral())
                }
            };
            let about = json!({ "znode": path, "znodes": writes.len() });
            (writes, path.clone(), ephemeral, about)
        }
    };
    let kept_by = if ephemeral { Some(Keeper::Session) } else { operators(path) };
    Ok(Prepared { writes, leads_to, about, kept_by, cleared })
}

/// Reports a version conflict before anything is recorded. The write's own version check catches a later one.
fn as_read(path: &ZnodePath, read: i32, version: i32) -> Result<(), Trouble> {
    if read == version { Ok(()) } else { Err(Trouble::blocked(path, ZnodeObstacle::Changed { version })) }
}

async fn stat_as_seen(session: &Session, path: &ZnodePath, seen: Seen) -> Result<Stat, Trouble> {
    let stat = session.stat(path).await?;
    check_czxid(path, seen, &stat)?;
    Ok(stat)
}

fn check_czxid(path: &ZnodePath, seen: Seen, stat: &Stat) -> Result<(), Trouble> {
    if seen.czxid.is_none_or(|czxid| czxid == stat.czxid) { Ok(()) } else { Err(Trouble::blocked(path, ZnodeObstacle::Recreated)) }
}

/// Checks that a tree has as many znodes as were seen, and no newer one.
fn as_seen(path: &ZnodePath, seen_count: u64, seen: Seen, found: &[Found]) -> Result<(), Trouble> {
    found.first().map_or(Ok(()), |top| check_czxid(path, seen, &top.stat))?;
    let count = found.len() as u64;
    let has_newer = seen.newest.is_some_and(|newest| found.iter().any(|found| found.stat.czxid > newest));
    if count == seen_count && !has_newer { Ok(()) } else { Err(Trouble::blocked(path, ZnodeObstacle::Others { count })) }
}

pub fn deletes(found: &[Found]) -> Vec<Write> {
    found
        .iter()
        .rev()
        .map(|found| Write::Delete { path: found.path.clone(), version: found.stat.version, czxid: Some(found.stat.czxid) })
        .collect()
}
