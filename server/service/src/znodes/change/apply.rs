//! Applies writes, and determines their outcome when ZooKeeper refuses them or the response is
//! lost.

use menagerie_core::{
    context::RequestContext,
    error::{Error, LogError, Result},
};
use menagerie_model::{
    EnsembleName,
    error::AppError,
    znodes::{AclPermission, ZnodePath, change::ZnodeBlocker},
};
use menagerie_zookeeper::{
    session::Session,
    znodes::{Created, SkippedDelete, StatResult, Write, WriteError},
};
use zookeeper_client::Error as Cause;

use super::blocked;
use crate::znodes::ZnodeService;

impl ZnodeService {
    /// Applies the writes, and appends each created znode to `created`.
    pub(super) async fn apply_writes(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        session: &Session,
        writes: &[Write],
        created: &mut Vec<Created>,
    ) -> Result<()> {
        let error = match session.write(writes, created).await {
            Ok(()) => return Ok(()),
            Err(error) if !error.is_refusal() => error,
            Err(error) => return Err(map_refusal(session, writes, error).await),
        };
        self.sessions.close_sessions(name);
        let in_flight = &writes[error.done..error.done + error.sent];
        // The writes were sent together, so the last one shows the outcome of all.
        let was_applied =
            match (self.require_session(cx, name, &error.path).await, in_flight.last()) {
                (_, None) => Some(true),
                (Ok(session), Some(last)) => session.is_applied(last).await,
                (Err(_), Some(_)) => None,
            };
        if was_applied == Some(true) {
            let creations = in_flight.iter().filter(|write| matches!(write, Write::Create { .. }));
            created
                .extend(creations.map(|write| Created { path: write.path().clone(), czxid: None }));
        }
        resolve_lost_response(name, writes.len(), was_applied, error)
    }

    /// Applies deletes. Skips znodes that have changed, and appends them to `skipped`.
    pub(super) async fn apply_deletes(
        &self,
        name: &EnsembleName,
        session: &Session,
        deletes: &[Write],
        skipped: &mut Vec<SkippedDelete>,
    ) -> Result<()> {
        match session.delete_unchanged(deletes, skipped).await {
            Ok(()) => Ok(()),
            Err(error) if !error.is_refusal() => {
                self.sessions.close_sessions(name);
                // A missing znode proves nothing here: a client may have deleted it.
                let was_applied = if error.sent == 0 { Some(true) } else { None };
                resolve_lost_response(name, deletes.len(), was_applied, error)
            }
            Err(error) => Err(map_refusal(session, deletes, error).await),
        }
    }

    /// Looks up the `czxid` of created znodes for which ZooKeeper didn't return one. Skips znodes
    /// that have been written since.
    pub(super) async fn fill_czxids(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        created: &mut [Created],
    ) {
        let unknown: Vec<&mut Created> =
            created.iter_mut().filter(|created| created.czxid.is_none()).collect();
        if unknown.is_empty() {
            return;
        }
        let paths: Vec<ZnodePath> = unknown.iter().map(|created| created.path.clone()).collect();
        let Some(session) = self
            .sessions
            .session(cx, name, &paths[0])
            .await
            .ok_or_debug("could not open a session to read the changed znodes")
        else {
            return;
        };
        let stats = session.stats(&paths).await.ok_or_debug("could not read the changed znodes");
        for (created, result) in unknown.into_iter().zip(stats.unwrap_or_default()) {
            if let StatResult::Stat(stat) = result
                && stat.version == 0
                && !stat.is_ephemeral()
            {
                created.czxid = Some(stat.czxid);
            }
        }
    }
}

/// Decides the outcome of writes whose response was lost. A write that is not visible yet may still
/// be applied, unless its session has expired.
fn resolve_lost_response(
    name: &EnsembleName,
    total: usize,
    was_applied: Option<bool>,
    error: WriteError,
) -> Result<()> {
    let path = error.path.clone();
    let done = match (was_applied, &error.cause) {
        (Some(true), _) => error.done + error.sent,
        (Some(false), Cause::SessionExpired) => error.done,
        _ => return Err(blocked(&path, ZnodeBlocker::Unknown).with_source(error)),
    };
    match done {
        0 => {
            let kind = AppError::EnsembleUnreachable { name: name.clone() };
            Err(Error::new(kind, format!("could not change znode {path}: nothing was written"))
                .with_source(error))
        }
        done if done == total => Ok(()),
        done => Err(blocked(
            &path,
            ZnodeBlocker::Partial { done: done as u64, all: total as u64, denied: None },
        )
        .with_source(error)),
    }
}

pub async fn map_refusal(session: &Session, writes: &[Write], error: WriteError) -> Error {
    let path = error.path.clone();
    let is_creation = writes
        .iter()
        .any(|write| matches!(write, Write::Create { path: created, .. } if *created == path));
    let permission =
        writes.iter().skip(error.done).find(|write| *write.path() == path).map(needed_permission);
    let blocker = match &error.cause {
        cause if error.done > 0 => {
            let denied = if matches!(cause, Cause::NoAuth) { permission } else { None };
            ZnodeBlocker::Partial { done: error.done as u64, all: writes.len() as u64, denied }
        }
        Cause::NoNode if is_creation => ZnodeBlocker::NoParent,
        Cause::NoNode => {
            return Error::new(
                AppError::NoZnode { path: path.clone() },
                format!("could not change znode {path}"),
            )
            .with_source(error);
        }
        Cause::NoAuth => {
            let permission = permission.unwrap_or_default();
            let kind = AppError::ZnodeDenied { path: permission.checked_at(&path), permission };
            return Error::new(kind, format!("could not change znode {path}")).with_source(error);
        }
        Cause::NodeExists => ZnodeBlocker::Exists,
        Cause::BadVersion => {
            let is_acl = writes.iter().any(|write| matches!(write, Write::Acl { .. }));
            let expected = writes.iter().find(|write| *write.path() == path).and_then(Write::czxid);
            match session
                .stat(&path)
                .await
                .ok_or_debug("could not read the version of a changed znode")
            {
                Some(stat) if expected.is_some_and(|czxid| czxid != stat.czxid) => {
                    ZnodeBlocker::Recreated
                }
                Some(stat) if is_acl => ZnodeBlocker::Changed { version: stat.aversion },
                Some(stat) => ZnodeBlocker::Changed { version: stat.version },
                None => ZnodeBlocker::Changed { version: 0 },
            }
        }
        Cause::NotEmpty => {
            let stat =
                session.stat(&path).await.ok_or_debug("could not count the children of a znode");
            let children = stat.map_or(1, |stat| stat.num_children.unsigned_abs());
            ZnodeBlocker::NotEmpty { children: children.into() }
        }
        Cause::NoChildrenForEphemerals => ZnodeBlocker::EphemeralParent,
        Cause::InvalidAcl => ZnodeBlocker::BadAcl,
        Cause::QuotaExceeded => ZnodeBlocker::Quota,
        Cause::NotReadOnly => ZnodeBlocker::ReadOnly,
        Cause::Unimplemented => ZnodeBlocker::NotOffered,
        _ => return Error::internal(format!("could not change znode {path}")).with_source(error),
    };
    blocked(&path, blocker).with_source(error)
}

const fn needed_permission(write: &Write) -> AclPermission {
    match write {
        Write::Create { .. } => AclPermission::Create,
        Write::Set { .. } => AclPermission::Write,
        Write::Acl { .. } => AclPermission::Admin,
        Write::Delete { .. } => AclPermission::Delete,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the error for ten writes, of which four were acknowledged and four more were sent.
    fn outcome(was_applied: Option<bool>, cause: Cause) -> AppError {
        let path = ZnodePath::parse("/a").unwrap();
        resolve_lost_response(
            &EnsembleName::new("a", "b", "c"),
            10,
            was_applied,
            WriteError { path, done: 4, sent: 4, cause },
        )
        .unwrap_err()
        .kind
    }

    #[test]
    fn lost_write_stays_unknown_while_it_may_still_apply() {
        let blocked_by =
            |blocker| AppError::ZnodeBlocked { path: ZnodePath::parse("/a").unwrap(), blocker };
        assert_eq!(outcome(Some(false), Cause::ConnectionLoss), blocked_by(ZnodeBlocker::Unknown));
        assert_eq!(outcome(None, Cause::SessionExpired), blocked_by(ZnodeBlocker::Unknown));
        assert_eq!(
            outcome(Some(false), Cause::SessionExpired),
            blocked_by(ZnodeBlocker::Partial { done: 4, all: 10, denied: None })
        );
        assert_eq!(
            outcome(Some(true), Cause::Timeout),
            blocked_by(ZnodeBlocker::Partial { done: 8, all: 10, denied: None })
        );
    }
}
