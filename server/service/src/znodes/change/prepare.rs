//! Translates a change into writes or into the selection of a job, based on the current state of
//! the znodes.

mod acl;
mod owner;
mod quota;

use menagerie_model::{
    Timestamp,
    znodes::{
        Acl, Stat, ZnodePath,
        change::{ZnodeBlocker, ZnodeOwner},
    },
};
use menagerie_view::znodes::change::{ZnodeChange, action::ZnodeAction, summary::ObservedZxids};
use menagerie_zookeeper::{
    session::Session,
    znodes::{ReadError, Write},
};
use serde_json::{Value, json};

use self::owner::is_reserved;
pub(crate) use self::quota::writes as quota_writes;
pub use self::{
    acl::{require_unmasked, unmask},
    owner::{is_client_znode, is_forbidden, operator_owner},
};
use crate::znodes::{
    ZnodeAccessError,
    job::{Selection, Shown},
};

/// A change that is ready to be recorded.
pub enum Prepared {
    Znode {
        writes: Vec<Write>,
        details: Value,
        is_ephemeral: bool,
        /// Whether it deletes or overwrites something that only an undo brings back.
        loses_data: bool,
    },
    Subtree(Selection),
}

impl Prepared {
    /// Returns the session or operator that owns the znode at `path`, if any.
    pub fn owner(&self, path: &ZnodePath) -> Option<ZnodeOwner> {
        match self {
            Self::Znode { is_ephemeral: true, .. } => Some(ZnodeOwner::Session),
            _ => operator_owner(path),
        }
    }

    /// Returns the ACL that it sets, if any.
    pub fn acl(&self) -> Option<&[Acl]> {
        match self {
            Self::Znode { writes, .. } => writes.first()?.acl(),
            Self::Subtree(Selection::Acl { acl, .. }) => Some(acl),
            Self::Subtree(_) => None,
        }
    }
}

/// Checks a change against the current znodes.
pub(crate) async fn prepare(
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
    let ObservedZxids { czxid, newest } = observed;
    let mut loses_data = false;
    let (writes, is_ephemeral, details) = match change {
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
            (vec![create], false, details)
        }
        ZnodeChange::Write { data, version, .. } => {
            let stat = stat_unless_recreated(session, path, observed).await?;
            check_version(path, *version, stat.version)?;
            loses_data = stat.data_length > 0;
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
            (vec![set], stat.is_ephemeral(), details)
        }
        ZnodeChange::Quota { limits, version, .. } => {
            stat_unless_recreated(session, path, observed).await?;
            let writes = quota::writes(session, path, limits, *version).await?;
            let limits: serde_json::Map<_, _> = limits
                .iter()
                .map(|(limit, max)| (limit.into_str().to_owned(), json!(max)))
                .collect();
            (writes, false, json!({ "znode": path, "quota": limits }))
        }
        ZnodeChange::Acl { acl, version, subtree_count, .. } => {
            let stat = stat_unless_recreated(session, path, observed).await?;
            check_version(path, *version, stat.aversion)?;
            let current = session.acl(path).await?;
            let acl = unmask(path, acl, current.clone())?;
            if let count @ Some(_) = *subtree_count {
                let shown = Shown { count, czxid: Some(stat.czxid), newest };
                return Ok(Prepared::Subtree(Selection::Acl { acl, version: *version, shown }));
            }
            loses_data = acl != current;
            let masked: Vec<String> =
                acl.iter().map(|entry| entry.clone().masked().to_string()).collect();
            let write = Write::Acl {
                path: path.clone(),
                acl: acl.into(),
                version: *version,
                czxid: Some(stat.czxid),
            };
            (vec![write], false, json!({ "znode": path, "acl": masked, "znodes": 1 }))
        }
        ZnodeChange::Delete { version, subtree_count: None, .. } => {
            let stat = stat_unless_recreated(session, path, observed).await?;
            if stat.num_children > 0 {
                let children = u64::from(stat.num_children.unsigned_abs());
                return Err(ZnodeAccessError::blocked(path, ZnodeBlocker::NotEmpty { children }));
            }
            check_version(path, version.unwrap_or(stat.version), stat.version)?;
            // An ephemeral znode would end with its session anyway, and its name must be typed.
            loses_data = !stat.is_ephemeral();
            let delete = Write::Delete {
                path: path.clone(),
                version: stat.version,
                czxid: Some(stat.czxid),
            };
            (vec![delete], stat.is_ephemeral(), json!({ "znode": path, "znodes": 1 }))
        }
        ZnodeChange::Delete { version, subtree_count: count, .. } => {
            let czxid = Some(stat_unless_recreated(session, path, observed).await?.czxid);
            let shown = Shown { count: *count, czxid, newest };
            return Ok(Prepared::Subtree(Selection::Delete { version: *version, shown }));
        }
        ZnodeChange::Copy { to, .. } | ZnodeChange::Move { to, .. } if path.contains(to) => {
            return Err(ZnodeAccessError::blocked(to, ZnodeBlocker::IntoOwnSubtree));
        }
        ZnodeChange::Copy { to, .. } => {
            return Ok(Prepared::Subtree(Selection::Copy { to: to.clone(), czxid }));
        }
        ZnodeChange::Move { to, .. } => {
            let czxid = Some(stat_unless_recreated(session, path, observed).await?.czxid);
            return Ok(Prepared::Subtree(Selection::Move { to: to.clone(), czxid }));
        }
        ZnodeChange::Clear { limit, filter, after, previewed_at, .. } => {
            let stat = stat_unless_recreated(session, path, observed).await?;
            return Ok(Prepared::Subtree(Selection::Clear {
                filter: filter.clone(),
                czxid: Some(stat.czxid),
                // A request must not take the children that appear while it waits.
                newest: newest.or(Some(stat.pzxid)),
                limit: *limit,
                after: after.clone(),
                now: previewed_at.map_or(now, |previewed_at| previewed_at.min(now)),
            }));
        }
    };
    Ok(Prepared::Znode { writes, details, is_ephemeral, loses_data })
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
