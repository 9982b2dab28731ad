//! Translates a change into writes, based on the current state of the znodes.

mod acl;
mod owner;
mod quota;
mod tree;

use std::sync::Arc;

use menagerie_model::{
    Timestamp,
    znodes::change::ClearFilter,
    znodes::{
        Acl, Stat, ZnodePath,
        change::{ZnodeBlocker, ZnodeOwner},
    },
};
use menagerie_view::znodes::change::{
    ZnodeChange, action::ZnodeAction, clear::ClearOutcome, summary::ObservedZxids,
};
use menagerie_zookeeper::{
    session::Session,
    znodes::{ReadError, WalkEntry, Write},
};
use serde_json::{Value, json};

use self::{
    acl::require_unmasked,
    owner::is_reserved,
    tree::{copy_writes, is_ephemeral, read_for_copy},
};
use super::{
    MAX_CHANGED_ZNODES, ZnodeAccessError,
    clear::{self, Selection},
};

pub use self::{
    acl::unmask,
    owner::{is_client_znode, is_forbidden, operator_owner},
    tree::MAX_PATH_BYTES,
};
pub(crate) use self::{quota::writes as quota_writes, tree::read_tree};

/// A change that is ready to be recorded and applied.
pub struct Prepared {
    pub writes: Vec<Write>,
    /// The resulting znode.
    pub result_path: ZnodePath,
    pub details: Value,
    /// The session or operator that owns the affected znodes, if any.
    pub owner: Option<ZnodeOwner>,
    pub cleared: Option<ClearOutcome>,
}

/// Checks a change against the current znodes, and returns its writes.
pub(crate) async fn writes(
    session: &Session,
    change: &ZnodeChange,
    observed: ObservedZxids,
    now: Timestamp,
) -> Result<Prepared, ZnodeAccessError> {
    let path = change.path();
    // A quota within a chroot would replace the tenant's own for that subtree.
    if is_reserved(change) || (session.has_chroot() && change.action() == ZnodeAction::Quota) {
        return Err(ZnodeAccessError::blocked(path, ZnodeBlocker::Reserved));
    }
    session.sync().await?;
    let mut cleared = None;
    let (writes, result_path, ephemeral, details) = match change {
        ZnodeChange::Create { data, acl, mode, ttl_s, .. } => {
            let parent = path.parent().unwrap_or_else(ZnodePath::root);
            let acl = match acl {
                Some(acl) if acl.iter().any(Acl::is_masked) => {
                    unmask(path, acl, session.acl(&parent).await?)?
                }
                Some(acl) => acl.clone(),
                None => match session.acl(&parent).await {
                    Err(ReadError::NoNode) => {
                        return Err(ZnodeAccessError::blocked(path, ZnodeBlocker::NoParent));
                    }
                    acl => require_unmasked(&parent, acl?)?,
                },
            };
            let details = json!({
                "znode": path,
                "bytes": data.as_ref().map_or(0, Vec::len),
                "mode": mode.into_str(),
            });
            let create = Write::Create {
                path: path.clone(),
                data: data.clone(),
                acl,
                mode: *mode,
                ttl_s: *ttl_s,
                sequence: None,
                final_version: None,
            };
            (vec![create], path.clone(), false, details)
        }
        ZnodeChange::Write { data, version, .. } => {
            let stat = stat_unless_recreated(session, path, observed).await?;
            check_version(path, *version, stat.version)?;
            let details = json!({
                "znode": path,
                "version": version,
                "bytes": data.as_ref().map_or(0, Vec::len),
            });
            let set = Write::Set {
                path: path.clone(),
                data: data.clone(),
                version: *version,
                czxid: Some(stat.czxid),
                final_version: None,
            };
            (vec![set], path.clone(), stat.is_ephemeral(), details)
        }
        ZnodeChange::Acl { acl, version, subtree_count, .. } => {
            let stat = stat_unless_recreated(session, path, observed).await?;
            check_version(path, *version, stat.aversion)?;
            let acl: Arc<[_]> = unmask(path, acl, session.acl(path).await?)?.into();
            let mut writes = vec![Write::Acl {
                path: path.clone(),
                acl: acl.clone(),
                version: *version,
                czxid: Some(stat.czxid),
            }];
            let mut znodes = Vec::new();
            if let Some(count) = subtree_count {
                znodes = read_tree(session, path, MAX_CHANGED_ZNODES).await?;
                check_tree_unchanged(path, *count, observed, &znodes)?;
                let others = znodes.iter().skip(1);
                writes.extend(others.map(|znode| Write::Acl {
                    path: znode.path.clone(),
                    acl: acl.clone(),
                    version: znode.stat.aversion,
                    czxid: Some(znode.stat.czxid),
                }));
            }
            let masked: Vec<String> =
                acl.iter().map(|entry| entry.clone().masked().to_string()).collect();
            let details = json!({ "znode": path, "acl": masked, "znodes": writes.len() });
            (writes, path.clone(), znodes.iter().any(is_ephemeral), details)
        }
        ZnodeChange::Quota { limits, version, .. } => {
            stat_unless_recreated(session, path, observed).await?;
            let writes = quota::writes(session, path, limits, *version).await?;
            let limits: serde_json::Map<_, _> = limits
                .iter()
                .map(|(limit, max)| (limit.into_str().to_owned(), json!(max)))
                .collect();
            (writes, path.clone(), false, json!({ "znode": path, "quota": limits }))
        }
        ZnodeChange::Copy { to, .. } => {
            let mut znodes = read_for_copy(session, path, to, false).await?;
            znodes.first().map_or(Ok(()), |top| check_czxid(path, observed, &top.stat))?;
            let writes = copy_writes(session, path, to, &mut znodes).await?;
            let details = json!({ "znode": path, "to": to, "znodes": writes.len() });
            (writes, to.clone(), false, details)
        }
        ZnodeChange::Move { to, .. } => {
            let mut znodes = read_for_copy(session, path, to, true).await?;
            znodes.first().map_or(Ok(()), |top| check_czxid(path, observed, &top.stat))?;
            let mut writes = copy_writes(session, path, to, &mut znodes).await?;
            let details = json!({ "znode": path, "to": to, "znodes": writes.len() });
            writes.extend(deletes(&znodes));
            (writes, to.clone(), znodes.iter().any(is_ephemeral), details)
        }
        ZnodeChange::Clear { limit, filter, after, previewed_at, .. } => {
            let now = previewed_at.map_or(now, |previewed_at| previewed_at.min(now));
            stat_unless_recreated(session, path, observed).await?;
            let selection = Selection {
                parent: path,
                filter,
                newest: observed.newest,
                batch_size: *limit,
                now,
            };
            let (writes, counts) = clear::batch(session, &selection, after).await?;
            let mut details =
                json!({ "znode": path, "children": counts.deleted, "znodes": writes.len() });
            if *filter != ClearFilter::default() {
                details["filter"] = json!(filter);
            }
            cleared = Some(counts);
            (writes, path.clone(), false, details)
        }
        ZnodeChange::Delete { version, subtree_count, .. } => {
            let (writes, ephemeral) = match subtree_count {
                Some(count) => {
                    let znodes = read_tree(session, path, MAX_CHANGED_ZNODES).await?;
                    check_tree_unchanged(path, *count, observed, &znodes)?;
                    if let Some((version, top)) = version.zip(znodes.first()) {
                        check_version(path, version, top.stat.version)?;
                    }
                    (deletes(&znodes), znodes.iter().any(is_ephemeral))
                }
                None => {
                    let stat = stat_unless_recreated(session, path, observed).await?;
                    if stat.num_children > 0 {
                        let children = u64::from(stat.num_children.unsigned_abs());
                        return Err(ZnodeAccessError::blocked(
                            path,
                            ZnodeBlocker::NotEmpty { children },
                        ));
                    }
                    check_version(path, version.unwrap_or(stat.version), stat.version)?;
                    let delete = Write::Delete {
                        path: path.clone(),
                        version: stat.version,
                        czxid: Some(stat.czxid),
                    };
                    (vec![delete], stat.is_ephemeral())
                }
            };
            let details = json!({ "znode": path, "znodes": writes.len() });
            (writes, path.clone(), ephemeral, details)
        }
    };
    let owner = if ephemeral { Some(ZnodeOwner::Session) } else { operator_owner(path) };
    Ok(Prepared { writes, result_path, details, owner, cleared })
}

/// Reports a version conflict before anything is recorded. The write's own version check catches a
/// later one.
fn check_version(path: &ZnodePath, expected: i32, version: i32) -> Result<(), ZnodeAccessError> {
    if expected == version {
        Ok(())
    } else {
        Err(ZnodeAccessError::blocked(path, ZnodeBlocker::Changed { version }))
    }
}

async fn stat_unless_recreated(
    session: &Session,
    path: &ZnodePath,
    observed: ObservedZxids,
) -> Result<Stat, ZnodeAccessError> {
    let stat = session.stat(path).await?;
    check_czxid(path, observed, &stat)?;
    Ok(stat)
}

fn check_czxid(
    path: &ZnodePath,
    observed: ObservedZxids,
    stat: &Stat,
) -> Result<(), ZnodeAccessError> {
    if observed.czxid.is_none_or(|czxid| czxid == stat.czxid) {
        Ok(())
    } else {
        Err(ZnodeAccessError::blocked(path, ZnodeBlocker::Recreated))
    }
}

/// Checks that a tree has as many znodes as the user saw, and no newer one.
fn check_tree_unchanged(
    path: &ZnodePath,
    observed_count: u64,
    observed: ObservedZxids,
    znodes: &[WalkEntry],
) -> Result<(), ZnodeAccessError> {
    znodes.first().map_or(Ok(()), |top| check_czxid(path, observed, &top.stat))?;
    let count = znodes.len() as u64;
    let has_newer =
        observed.newest.is_some_and(|newest| znodes.iter().any(|znode| znode.stat.czxid > newest));
    if count == observed_count && !has_newer {
        Ok(())
    } else {
        Err(ZnodeAccessError::blocked(path, ZnodeBlocker::CountChanged { count }))
    }
}

pub fn deletes(znodes: &[WalkEntry]) -> Vec<Write> {
    znodes
        .iter()
        .rev()
        .map(|znode| Write::Delete {
            path: znode.path.clone(),
            version: znode.stat.version,
            czxid: Some(znode.stat.czxid),
        })
        .collect()
}
