//! Changing znodes: what is asked for becomes writes, each with the version that it expects; what brings back the state before is read first, and both are
//! recorded before the first write.

mod diff;
mod editor;
mod inverse;
mod made;
mod page;
mod prepare;
mod settle;

pub use prepare::{is_kept_from, is_of_clients};

use std::sync::Arc;

use app::{
    error::AppError,
    model::{
        EnsembleName, Verb,
        audit::AuditAction,
        create::{Field, FieldFault},
        znode::ZnodePath,
        znode_change::{ZnodeChange, ZnodeMode, ZnodeObstacle},
    },
};
use serde_json::{Value, json};

use super::{Trouble, answers};
use crate::{
    context::OpContext,
    error::{Error, Result},
    service::{Services, operation::checked},
    store::{AuditIntent, AuditOutcome},
    zk::{
        session::Session,
        znodes::{Write, quota},
    },
};

/// Znodes that are changed at once.
const MOST: usize = 100_000;

/// A change as a person or a program confirms it.
#[derive(Clone, Copy, Debug)]
pub struct Confirmed<'a> {
    /// Why.
    pub reason: &'a str,
    /// The znode's name, where somebody else keeps it.
    pub typed: &'a str,
}

/// A change that was made.
#[derive(Clone, Debug)]
pub struct Changed {
    /// Its number in the audit, by which it can be undone.
    pub number: i64,
    /// The znode that it led to.
    pub path: ZnodePath,
}

impl Services {
    /// Changes znodes.
    pub async fn change_znode(
        self: &Arc<Self>,
        cx: &OpContext,
        name: &EnsembleName,
        change: &ZnodeChange,
        confirmed: Confirmed<'_>,
    ) -> Result<Changed> {
        for (verb, path) in change.needs() {
            cx.authorize_at(verb, name, path)?;
        }
        self.status_of(name)?;
        let reason = checked(confirmed.reason)?;
        let session = self.session_of(cx, name, change.path()).await?;
        let prepared = prepare::writes(&session, change).await.map_err(|trouble| trouble.into_error(name, change.path()))?;
        if let Some(by) = prepared.kept_by.filter(|_| confirmed.typed.trim() != change.path().name().trim()) {
            return Err(blocked(change.path(), ZnodeObstacle::Kept { by }));
        }
        let about = Recorded { action: change.deed().action(), reason, path: prepared.leads_to, about: prepared.about, undoes: None };
        self.write(cx, name, session, prepared.writes, about).await
    }

    /// Brings back what there was before a change, as long as nobody wrote since.
    pub async fn undo_znode_change(self: &Arc<Self>, cx: &OpContext, name: &EnsembleName, number: i64) -> Result<Changed> {
        cx.authorize(Verb::ZnodeRead, name)?;
        let none = || blocked(&ZnodePath::root(), ZnodeObstacle::NotKept);
        let undo = self.store.find_undo(name, number).await?.ok_or_else(none)?;
        cx.authorize_at(Verb::ZnodeRead, name, &undo.path)?;
        // The parser's message could quote the data of a znode.
        let parse = |writes| serde_json::from_str::<Vec<Write>>(writes).map_err(|_| "the writes that undo it are not understood");
        let kept = undo.writes.as_deref().and_then(|writes| self.store.unreadable.check("znode_change", number, parse(writes)).ok());
        let writes = match kept {
            _ if undo.is_undone => return Err(blocked(&undo.path, ZnodeObstacle::Superseded)),
            None => return Err(blocked(&undo.path, ZnodeObstacle::NotKept)),
            Some(writes) => writes,
        };
        for write in &writes {
            let (verb, path) = match quota::owner(write.path()) {
                Some(owner) => (Verb::ZnodeWrite, owner),
                None if matches!(write, Write::Delete { .. }) => (Verb::ZnodeDelete, write.path().clone()),
                None => (Verb::ZnodeWrite, write.path().clone()),
            };
            cx.authorize_at(verb, name, &path)?;
        }
        self.status_of(name)?;
        let session = self.session_of(cx, name, &undo.path).await?;
        let about = json!({ "znode": undo.path, "undoes": number });
        let about = Recorded { action: AuditAction::UndoZnodeChange, reason: "", path: undo.path, about, undoes: Some(number) };
        let superseded = |error: Error| match error.kind {
            AppError::NoZnode { path }
            | AppError::ZnodeBlocked { path, obstacle: ZnodeObstacle::Changed { .. } | ZnodeObstacle::Exists } => {
                blocked(&path, ZnodeObstacle::Superseded)
            }
            _ => error,
        };
        self.write(cx, name, session, writes, about).await.map_err(superseded)
    }

    pub(super) async fn session_of(&self, cx: &OpContext, name: &EnsembleName, path: &ZnodePath) -> Result<Session> {
        self.session(cx, name).await.map_err(|error| Trouble::from(error).into_error(name, path))
    }

    /// Records writes with what undoes them, makes them, and records how that ended.
    pub(super) async fn write(
        self: &Arc<Self>,
        cx: &OpContext,
        name: &EnsembleName,
        session: Session,
        writes: Vec<Write>,
        about: Recorded<'_>,
    ) -> Result<Changed> {
        let is_secret = writes.iter().any(|write| self.config.znodes.secret.iter().any(|secret| secret.holds(write.path())));
        let undo = match is_secret {
            true => None,
            false => inverse::of(&session, &writes).await.map_err(|trouble| trouble.into_error(name, &about.path))?,
        };
        let whole = undo.as_ref().and_then(|undo| undo.of_first(writes.len()));
        let intent = AuditIntent::new(cx, about.action, self.clock.now()).on(name).because(about.reason).changing(None, Some(about.about));
        let number = self.store.begin_znode_change(&intent, (name, &about.path), whole.as_deref()).await?;
        let (services, actor, name, path, undoes) = (self.clone(), cx.clone(), name.clone(), about.path, about.undoes);
        let act = async move {
            let made = services.make(&actor, &name, &session, &writes).await;
            if let Err(error) = &made
                && let AppError::ZnodeBlocked { obstacle: ZnodeObstacle::Partly { done, .. }, .. } = error.kind
            {
                let part = undo.as_ref().and_then(|undo| undo.of_first(done as usize));
                services.store.keep_undo_of_part(number, part.as_deref()).await?;
            }
            let created = made?;
            let path = created.filter(|_| is_numbered(&writes)).unwrap_or(path);
            if is_numbered(&writes) {
                let undo = [Write::Delete { path: path.clone(), version: 0 }];
                services.store.keep_undo(number, &path, &serde_json::to_string(&undo).unwrap_or_default()).await?;
            }
            if let Some(undone) = undoes {
                services.store.znode_change_undone(undone, number).await?;
            }
            Ok(Changed { number, path })
        };
        self.carried_out(cx, number, act, |_, now| AuditOutcome::done(now)).await
    }
}

/// What is recorded of writes before they are made.
pub struct Recorded<'a> {
    pub action: AuditAction,
    pub reason: &'a str,
    /// The znode that they lead to.
    pub path: ZnodePath,
    /// What they are about, without anybody's data.
    pub about: Value,
    /// The change that they undo.
    pub undoes: Option<i64>,
}

/// Whether ZooKeeper puts a number behind the name.
fn is_numbered(writes: &[Write]) -> bool {
    matches!(writes, [Write::Create { mode: ZnodeMode::Sequential, .. }])
}

/// What is typed about a znode, or sent, cannot be so.
pub fn invalid((field, fault): (Field, FieldFault)) -> Error {
    Error::new(AppError::Invalid { field, fault }, "could not read a change of a znode")
}

pub fn blocked(path: &ZnodePath, obstacle: ZnodeObstacle) -> Error {
    Error::new(AppError::ZnodeBlocked { path: path.clone(), obstacle }, format!("could not change znode {path}"))
}
