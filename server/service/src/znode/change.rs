//! Changes znodes. A request becomes a list of writes, each with its expected version. The undo is read first, and stored with the audit
//! record before the first write.

mod diff;
mod editor;
mod inverse;
mod made;
mod page;
mod prepare;
mod settle;
mod undo;

use std::sync::Arc;

use menagerie_core::{
    context::OpContext,
    error::{Error, Result},
};
use menagerie_model::{
    EnsembleName, Verb,
    action::create::{Field, FieldFault},
    audit::AuditAction,
    error::AppError,
    znode::{
        Acl, ZnodePath,
        change::{Cleared, MAX_ZNODES, NoUndo, Seen, ZnodeChange, ZnodeMode, ZnodeObstacle},
    },
};
use menagerie_store::{AuditIntent, AuditOutcome};
use menagerie_zookeeper::{
    session::Session,
    znodes::{Counter, Write},
};
pub use prepare::{is_kept_from, is_of_clients};
use serde_json::Value;

use self::inverse::Inverse;
use super::{Trouble, counters};
use crate::{Services, operation::checked};

/// The maximum number of znodes in one change.
const MOST: usize = MAX_ZNODES as usize;

/// The confirmation of a change by a user or API client.
#[derive(Clone, Copy, Debug, Default)]
pub struct Confirmed<'a> {
    pub reason: &'a str,
    /// The znode's name as the user typed it. Required to clear a znode, or to change one that a session or operator owns.
    pub typed: &'a str,
    pub seen: Seen,
    /// Whether the change is refused if no undo can be stored.
    pub needs_undo: bool,
    /// Whether an ACL that may lock Menagerie out is refused.
    pub refuses_lockout: bool,
}

/// The result of a completed change.
#[derive(Clone, Debug)]
pub struct Changed {
    /// The audit record's number, which identifies the change for an undo.
    pub number: i64,
    /// The resulting znode.
    pub path: ZnodePath,
    /// The znode to show next: this one, or its parent if it is gone.
    pub shown: ZnodePath,
    pub no_undo: Option<NoUndo>,
    pub cleared: Option<Cleared>,
    /// Parents whose sequence counters could not be carried over.
    pub counters_behind: Vec<ZnodePath>,
}

impl Services {
    /// Authorises, checks and applies a change.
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
        let is_named = confirmed.typed.trim() == change.path().name().trim();
        if !is_named && matches!(change, ZnodeChange::Clear { .. }) {
            return Err(blocked(change.path(), ZnodeObstacle::Unconfirmed));
        }
        let session = self.session_of(cx, name, change.path()).await?;
        let prepared =
            prepare::writes(&session, change, confirmed.seen).await.map_err(|trouble| trouble.into_error(name, change.path()))?;
        if let Some(by) = prepared.kept_by.filter(|_| !is_named) {
            return Err(blocked(change.path(), ZnodeObstacle::Kept { by }));
        }
        // An export of the copy would reveal digests that an export of the source hides.
        if let ZnodeChange::Copy { path, .. } = change
            && !cx.rights().may_at(Verb::ZnodeWrite, name, path)
            && prepared.writes.iter().filter_map(Write::acl).flatten().any(|entry| entry.scheme == "digest")
        {
            return Err(blocked(path, ZnodeObstacle::HiddenAcl));
        }
        if confirmed.refuses_lockout
            && matches!(change, ZnodeChange::Acl { .. } | ZnodeChange::Create { acl: Some(_), .. })
            && let Some(acl) = prepared.writes.first().and_then(Write::acl)
            && self.locks_out(name, &session, acl)
        {
            return Err(blocked(change.path(), ZnodeObstacle::LocksOut));
        }
        let about = Recorded {
            action: change.deed().action(),
            reason,
            path: prepared.leads_to,
            about: prepared.about,
            undoes: None,
            counters: Vec::new(),
            needs_undo: confirmed.needs_undo,
            clears: prepared.cleared,
        };
        self.write(cx, name, session, prepared.writes, about).await
    }

    /// Returns whether an ACL may leave the session without READ or ADMIN.
    pub(super) fn locks_out(&self, name: &EnsembleName, session: &Session, acl: &[Acl]) -> bool {
        let are_acls_skipped = self.present.observed(name).is_some_and(|observed| observed.startup.acls_skipped.is_some());
        !are_acls_skipped && session.identity.is_locked_out(acl)
    }

    pub(super) async fn session_of(&self, cx: &OpContext, name: &EnsembleName, path: &ZnodePath) -> Result<Session> {
        self.session(cx, name, path).await.map_err(|error| Trouble::from(error).into_error(name, path))
    }

    /// Stores the audit record and the undo, applies the writes, and records the outcome.
    pub(super) async fn write(
        self: &Arc<Self>,
        cx: &OpContext,
        name: &EnsembleName,
        session: Session,
        writes: Vec<Write>,
        about: Recorded<'_>,
    ) -> Result<Changed> {
        self.check_sizes(name, &session, &writes).await.map_err(|trouble| trouble.into_error(name, &about.path))?;
        let undo = match self.inverse(&session, &writes).await.map_err(|trouble| trouble.into_error(name, &about.path))? {
            Err(reason) if about.needs_undo => return Err(blocked(&about.path, ZnodeObstacle::NoUndo(reason))),
            undo => undo,
        };
        let mut no_undo = undo.as_ref().err().copied();
        let mut undo = undo.ok();
        // The undo of a change that creates znodes is stored once they are known.
        let whole = undo.as_ref().and_then(|undo| undo.to_json(writes.len(), &[]));
        let intent = AuditIntent::new(cx, about.action, self.clock.now()).on(name).because(about.reason).changing(None, Some(about.about));
        let uid = self.status_of(name)?.uid.clone();
        let number = self.store.begin_znode_change(&intent, (name, &uid, &about.path), whole.as_deref()).await?;
        let (services, actor, name, path, undoes) = (self.clone(), cx.clone(), name.clone(), about.path, about.undoes);
        let counters: Vec<Counter> = counters::of_writes(&writes).chain(about.counters).collect();
        let clears = about.clears;
        let act = async move {
            let mut created = Vec::new();
            let mut missed = Vec::new();
            let made = match clears {
                Some(_) => services.make_deletes(&name, &session, &writes, &mut missed).await,
                None => services.make(&actor, &name, &session, &writes, &mut created).await,
            };
            if let Some(undo) = &mut undo {
                missed.iter().for_each(|missed| undo.forget(missed.index));
            }
            if undo.is_some() {
                services.identify(&actor, &name, &mut created).await;
            }
            let undo_of = |done: usize| undo.as_ref().and_then(|undo| undo.to_json(done, &created));
            if let Err(error) = &made
                && let AppError::ZnodeBlocked { obstacle: ZnodeObstacle::Partly { done, .. }, .. } = error.kind
            {
                services.store.keep_undo_of_part(number, undo_of(done as usize).as_deref()).await?;
            }
            made?;
            let path = created.first().filter(|_| is_numbered(&writes)).map_or(path, |numbered| numbered.path.clone());
            if !missed.is_empty() && missed.len() == writes.len() {
                no_undo = Some(NoUndo::NothingDeleted);
            }
            if !created.is_empty() || !missed.is_empty() {
                let kept = undo_of(writes.len());
                no_undo = no_undo.or(kept.is_none().then_some(NoUndo::Unreadable));
                services.store.keep_undo(number, &path, kept.as_deref()).await?;
            }
            if let Some(undone) = undoes {
                services.store.znode_change_undone(undone, number).await?;
            }
            let mut budget = counters::MAX_STEPS;
            let counters_behind = services.advance_counters(&name, &session, &counters, &mut budget).await;
            let cleared = clears.map(|planned| prepare::clear::without_missed(planned, &path, &writes, &missed));
            Ok(Changed { number, shown: shown_after(&writes, &path), path, no_undo, cleared, counters_behind })
        };
        self.carried_out(cx, number, act, |_, now| AuditOutcome::done(now)).await
    }

    async fn inverse(&self, session: &Session, writes: &[Write]) -> Result<Result<Inverse, NoUndo>, Trouble> {
        if writes.iter().any(|write| self.config.znodes.secret.iter().any(|secret| secret.holds(write.path()))) {
            return Ok(Err(NoUndo::Secret));
        }
        inverse::of(session, writes).await
    }
}

/// The description of a change, recorded before its writes are applied.
pub struct Recorded<'a> {
    pub action: AuditAction,
    pub reason: &'a str,
    /// The resulting znode.
    pub path: ZnodePath,
    /// Details for the audit log. Never includes znode data.
    pub about: Value,
    /// The number of the change that this one undoes.
    pub undoes: Option<i64>,
    /// Counters to advance afterwards, in addition to those of the writes.
    pub counters: Vec<Counter>,
    pub needs_undo: bool,
    /// The planned counts, if the writes clear a batch of children. Such deletes skip znodes that have changed.
    pub clears: Option<Cleared>,
}

/// Returns the znode to show next: `path` or, if the writes deleted it, its new location or else its parent.
fn shown_after(writes: &[Write], path: &ZnodePath) -> ZnodePath {
    if !writes.iter().any(|write| matches!(write, Write::Delete { .. }) && write.path() == path) {
        return path.clone();
    }
    let moved = writes.iter().find(|write| matches!(write, Write::Create { .. })).map(|write| write.path().clone());
    moved.or_else(|| path.parent()).unwrap_or_else(ZnodePath::root)
}

/// Returns whether ZooKeeper appends a sequence number to the name.
fn is_numbered(writes: &[Write]) -> bool {
    matches!(writes, [Write::Create { mode: ZnodeMode::Sequential, .. }])
}

/// Builds the error for an invalid field of a znode change.
pub fn invalid((field, fault): (Field, FieldFault)) -> Error {
    Error::new(AppError::Invalid { field, fault }, "could not read a change of a znode")
}

pub fn blocked(path: &ZnodePath, obstacle: ZnodeObstacle) -> Error {
    Error::new(AppError::ZnodeBlocked { path: path.clone(), obstacle }, format!("could not change znode {path}"))
}
