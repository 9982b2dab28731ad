//! A change as writes, from what there is now.

mod acl;
mod keeper;
mod quota;
mod tree;

use app::model::{
    znode::ZnodePath,
    znode_change::{Keeper, ZnodeChange, ZnodeObstacle},
};
use serde_json::{Value, json};

use self::{
    acl::{unmasked, whole},
    keeper::is_reserved,
    tree::{copied, creates, is_ephemeral},
};
pub use self::{
    keeper::{is_kept_from, is_of_clients, operators},
    tree::tree,
};
use super::{MOST, Trouble, answers};
use crate::zk::{
    session::Session,
    znodes::{Found, ReadError, Write},
};

/// A change that can be recorded and made.
pub struct Prepared {
    pub writes: Vec<Write>,
    /// The znode that it is about afterwards.
    pub leads_to: ZnodePath,
    pub about: Value,
    /// Who else keeps what is changed.
    pub kept_by: Option<Keeper>,
}

/// The writes of a change.
pub async fn writes(session: &Session, change: &ZnodeChange) -> Result<Prepared, Trouble> {
    let path = change.path();
    if is_reserved(change) {
        return Err(Trouble::blocked(path, ZnodeObstacle::Reserved));
    }
    let (writes, leads_to, ephemeral, about) = match change {
        ZnodeChange::Create { data, acl, mode, ttl_s, .. } => {
            let parent = path.parent().unwrap_or_else(ZnodePath::root);
            let acl = match acl {
                Some(acl) => acl.clone(),
                None => match session.acl(&parent).await {
                    Err(ReadError::NoNode) => return Err(Trouble::blocked(path, ZnodeObstacle::NoParent)),
                    acl => whole(&parent, acl?)?,
                },
            };
            let about = json!({ "znode": path, "bytes": data.as_ref().map_or(0, Vec::len), "mode": mode.key() });
            let create = Write::Create { path: path.clone(), data: data.clone(), acl, mode: *mode, ttl_s: *ttl_s };
            (vec![create], path.clone(), false, about)
        }
        ZnodeChange::Write { data, version, .. } => {
            let stat = session.stat(path).await?;
            as_read(path, *version, stat.version)?;
            let about = json!({ "znode": path, "version": version, "bytes": data.as_ref().map_or(0, Vec::len) });
            let set = Write::Set { path: path.clone(), data: data.clone(), version: *version };
            (vec![set], path.clone(), stat.is_ephemeral(), about)
        }
        ZnodeChange::Acl { acl, version, below, .. } => {
            as_read(path, *version, session.stat(path).await?.aversion)?;
            let acl = unmasked(path, acl, session.acl(path).await?)?;
            let mut writes = vec![Write::Acl { path: path.clone(), acl: acl.clone(), version: *version }];
            let mut found = Vec::new();
            if let Some(seen) = below {
                found = tree(session, path, MOST).await?;
                as_seen(path, *seen, &found)?;
                let others = found.iter().skip(1);
                writes.extend(others.map(|found| Write::Acl { path: found.path.clone(), acl: acl.clone(), version: found.stat.aversion }));
            }
            let told: Vec<String> = acl.into_iter().map(|entry| entry.masked().to_string()).collect();
            let about = json!({ "znode": path, "acl": told, "znodes": writes.len() });
            (writes, path.clone(), found.iter().any(is_ephemeral), about)
        }
        ZnodeChange::Quota { limits, version, .. } => {
            let writes = quota::writes(session, path, limits, *version).await?;
            let limits: serde_json::Map<_, _> = limits.iter().map(|(limit, most)| (limit.key().to_owned(), json!(most))).collect();
            (writes, path.clone(), false, json!({ "znode": path, "quota": limits }))
        }
        ZnodeChange::Copy { to, .. } => {
            let found = copied(session, path, to).await?;
            let writes = creates(session, path, to, &found).await?;
            let about = json!({ "znode": path, "to": to, "znodes": writes.len() });
            (writes, to.clone(), false, about)
        }
        ZnodeChange::Move { to, .. } => {
            let found = copied(session, path, to).await?;
            let mut writes = creates(session, path, to, &found).await?;
            let about = json!({ "znode": path, "to": to, "znodes": writes.len() });
            writes.extend(deletes(&found));
            (writes, to.clone(), found.iter().any(is_ephemeral), about)
        }
        ZnodeChange::Delete { version, below, .. } => {
            let (writes, ephemeral) = match below {
                Some(seen) => {
                    let found = tree(session, path, MOST).await?;
                    as_seen(path, *seen, &found)?;
                    (deletes(&found), found.iter().any(is_ephemeral))
                }
                None => {
                    let stat = session.stat(path).await?;
                    if stat.num_children > 0 {
                        let children = u64::from(stat.num_children.unsigned_abs());
                        return Err(Trouble::blocked(path, ZnodeObstacle::NotEmpty { children }));
                    }
                    as_read(path, version.unwrap_or(stat.version), stat.version)?;
                    let delete = Write::Delete { path: path.clone(), version: version.unwrap_or(stat.version) };
                    (vec![delete], stat.is_ephemeral())
                }
            };
            let about = json!({ "znode": path, "znodes": writes.len() });
            (writes, path.clone(), ephemeral, about)
        }
    };
    let kept_by = if ephemeral { Some(Keeper::Session) } else { operators(path) };
    Ok(Prepared { writes, leads_to, about, kept_by })
}

/// What has changed already is told before anything is recorded. Who comes between is noticed by the write itself.
fn as_read(path: &ZnodePath, read: i32, version: i32) -> Result<(), Trouble> {
    if read == version { Ok(()) } else { Err(Trouble::blocked(path, ZnodeObstacle::Changed { version })) }
}

fn as_seen(path: &ZnodePath, seen: u64, found: &[Found]) -> Result<(), Trouble> {
    let count = found.len() as u64;
    if count == seen { Ok(()) } else { Err(Trouble::blocked(path, ZnodeObstacle::Others { count })) }
}

fn deletes(found: &[Found]) -> Vec<Write> {
    found.iter().rev().map(|found| Write::Delete { path: found.path.clone(), version: found.stat.version }).collect()
}
