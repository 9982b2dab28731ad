//! Applies writes, and determines their outcome when ZooKeeper refuses them or the response is lost.

use menagerie_core::{
    context::OpContext,
    error::{Error, Result},
};
use menagerie_model::{
    EnsembleName,
    error::AppError,
    znode::{ZnodePath, change::ZnodeObstacle},
};
use menagerie_zookeeper::{
    session::Session,
    znodes::{Created, Missed, Told, Write, WriteError},
};
use zookeeper_client::Error as Cause;

use super::blocked;
use crate::Services;

impl Services {
    /// Applies the writes, and appends each created znode to `created`.
    pub(super) async fn make(
        &self,
        cx: &OpContext,
        name: &EnsembleName,
        session: &Session,
        writes: &[Write],
        created: &mut Vec<Created>,
    ) -> Result<()> {
        let error = match session.write(writes, created).await {
            Ok(()) => return Ok(()),
            Err(error) if is_lost(&error.cause) => error,
            Err(error) => return Err(refused(session, writes, error).await),
        };
        self.browsing.sessions.forget(name);
        let unanswered = &writes[error.done..error.done + error.sent];
        // The writes were sent together, so the last one shows the outcome of all.
        let made = match (self.session_of(cx, name, &error.path).await, unanswered.last()) {
            (_, None) => Some(true),
            (Ok(session), Some(last)) => session.has_made(last).await,
            (Err(_), Some(_)) => None,
        };
        if made == Some(true) {
            let creations = unanswered.iter().filter(|write| matches!(write, Write::Create { .. }));
            created.extend(creations.map(|write| Created { path: write.path().clone(), czxid: None }));
        }
        after_all(name, writes.len(), made, error)
    }

    /// Applies deletes. Skips znodes that have changed, and appends them to `missed`.
    pub(super) async fn make_deletes(
        &self,
        name: &EnsembleName,
        session: &Session,
        deletes: &[Write],
        missed: &mut Vec<Missed>,
    ) -> Result<()> {
        match session.delete_unchanged(deletes, missed).await {
            Ok(()) => Ok(()),
            Err(error) if is_lost(&error.cause) => {
                self.browsing.sessions.forget(name);
                // A missing znode proves nothing here: a client may have deleted it.
                after_all(name, deletes.len(), (error.sent == 0).then_some(true), error)
            }
            Err(error) => Err(refused(session, deletes, error).await),
        }
    }

    /// Looks up the `czxid` of created znodes for which ZooKeeper didn't return one. Skips znodes that have been written since.
    pub(super) async fn identify(&self, cx: &OpContext, name: &EnsembleName, created: &mut [Created]) {
        let unknown: Vec<&mut Created> = created.iter_mut().filter(|created| created.czxid.is_none()).collect();
        if unknown.is_empty() {
            return;
        }
        let paths: Vec<ZnodePath> = unknown.iter().map(|created| created.path.clone()).collect();
        let Ok(session) = self.session(cx, name, &paths[0]).await else { return };
        for (created, told) in unknown.into_iter().zip(session.stats(&paths).await.unwrap_or_default()) {
            if let Told::Stat(stat) = told
                && stat.version == 0
                && !stat.is_ephemeral()
            {
                created.czxid = Some(stat.czxid);
            }
        }
    }
}

/// Decides the outcome of writes whose response was lost. A write that is not visible yet may still be applied, unless its session has
/// expired.
fn after_all(name: &EnsembleName, all: usize, made: Option<bool>, error: WriteError) -> Result<()> {
    let path = error.path.clone();
    let done = match (made, &error.cause) {
        (Some(true), _) => error.done + error.sent,
        (Some(false), Cause::SessionExpired) => error.done,
        _ => return Err(blocked(&path, ZnodeObstacle::Unknown).because(error)),
    };
    match done {
        0 => {
            let kind = AppError::EnsembleSilent { name: name.clone() };
            Err(Error::new(kind, format!("could not change znode {path}: nothing was written")).because(error))
        }
        done if done == all => Ok(()),
        done => Err(blocked(&path, ZnodeObstacle::Partly { done: done as u64, all: all as u64 }).because(error)),
    }
}

const fn is_lost(cause: &Cause) -> bool {
    matches!(
        cause,
        Cause::ConnectionLoss
            | Cause::SessionExpired
            | Cause::SessionMoved
            | Cause::ClientClosed
            | Cause::NoHosts
            | Cause::Timeout
            | Cause::Throttled
            | Cause::RuntimeInconsistent
            | Cause::UnexpectedError(_)
            | Cause::UnmarshalError { .. }
            | Cause::Custom(_)
    )
}

async fn refused(session: &Session, writes: &[Write], error: WriteError) -> Error {
    let path = error.path.clone();
    let is_creation = writes.iter().any(|write| matches!(write, Write::Create { path: created, .. } if *created == path));
    let obstacle = match &error.cause {
        _ if error.done > 0 => ZnodeObstacle::Partly { done: error.done as u64, all: writes.len() as u64 },
        Cause::NoNode if is_creation => ZnodeObstacle::NoParent,
        Cause::NoNode => {
            return Error::new(AppError::NoZnode { path: path.clone() }, format!("could not change znode {path}")).because(error);
        }
        Cause::NoAuth => {
            return Error::new(AppError::ZnodeDenied { path: path.clone() }, format!("could not change znode {path}")).because(error);
        }
        Cause::NodeExists => ZnodeObstacle::Exists,
        Cause::BadVersion => {
            let is_acl = writes.iter().any(|write| matches!(write, Write::Acl { .. }));
            let meant = writes.iter().find(|write| *write.path() == path).and_then(Write::czxid);
            match session.stat(&path).await {
                Ok(stat) if meant.is_some_and(|czxid| czxid != stat.czxid) => ZnodeObstacle::Recreated,
                stat => ZnodeObstacle::Changed { version: stat.map_or(0, |stat| if is_acl { stat.aversion } else { stat.version }) },
            }
        }
        Cause::NotEmpty => {
            let children = session.stat(&path).await.map_or(1, |stat| stat.num_children.unsigned_abs());
            ZnodeObstacle::NotEmpty { children: children.into() }
        }
        Cause::NoChildrenForEphemerals => ZnodeObstacle::EphemeralParent,
        Cause::InvalidAcl => ZnodeObstacle::BadAcl,
        Cause::QuotaExceeded => ZnodeObstacle::Quota,
        Cause::NotReadOnly => ZnodeObstacle::ReadOnly,
        Cause::Unimplemented => ZnodeObstacle::NotOffered,
        _ => return Error::internal(format!("could not change znode {path}")).because(error),
    };
    blocked(&path, obstacle).because(error)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the error for ten writes, of which four were acknowledged and four more were sent.
    fn ended(made: Option<bool>, cause: Cause) -> AppError {
        let path = ZnodePath::parse("/a").unwrap();
        after_all(&EnsembleName::new("a", "b", "c"), 10, made, WriteError { path, done: 4, sent: 4, cause }).unwrap_err().kind
    }

    #[test]
    fn lost_write_stays_unknown_while_it_may_still_apply() {
        let so = |obstacle| AppError::ZnodeBlocked { path: ZnodePath::parse("/a").unwrap(), obstacle };
        assert_eq!(ended(Some(false), Cause::ConnectionLoss), so(ZnodeObstacle::Unknown));
        assert_eq!(ended(None, Cause::SessionExpired), so(ZnodeObstacle::Unknown));
        assert_eq!(ended(Some(false), Cause::SessionExpired), so(ZnodeObstacle::Partly { done: 4, all: 10 }));
        assert_eq!(ended(Some(true), Cause::Timeout), so(ZnodeObstacle::Partly { done: 8, all: 10 }));
    }
}
