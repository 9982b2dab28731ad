//! Plans, begins, shows and controls moves. [`run`] does their copying.
//!
//! # Invariants
//!
//! - Nothing is written to the source.
//! - A move reads znodes regardless of their ACLs, so it takes an administrator of both ensembles,
//!   at its start and at each copy.
//! - A copy is refused if the target has clients, or if it would replace what someone else has
//!   written there.
//! - A move isn't finished while the source has a write that the target lacks.

mod plan;
mod run;

use std::sync::Arc;

use menagerie_core::{
    clock::Clock,
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_kubernetes::Clusters;
use menagerie_model::{
    EnsembleName, OperationId, Uid, Verb, Zxid,
    audit::AuditAction,
    error::AppError,
    moves::{Move, MoveBlocker, MoveControl, MoveMethod, MoveStage, OwnWrites},
    operations::ControlRequest,
    requests::direct_change::Effect,
    self_service::policy::Timing,
    znodes::Stat,
};
use menagerie_state::FleetState;
use menagerie_store::{AuditIntent, Store, StoredMove, TargetMark};
use menagerie_view::{
    moves::{MoveForm, MovePage, MoveStatus},
    requests::page::Submitted,
};
use serde_json::{Value, json};
use tokio::sync::Notify;
use typed_builder::TypedBuilder;
use uuid::Uuid;

use self::plan::{CheckedMove, parse_target};
use crate::{
    access::AccessService,
    actions::ActionService,
    admission::{AdmissionService, direct::Handling, ensure_open_or_emergency, to_cause},
    audit::audited::Change,
    backups::BackupService,
    clients::ClientService,
    input::validate_reason,
    lookup::Lookup,
    operations::OperationService,
    znodes::{
        ZnodeService,
        mirror::{Mark, Tree},
    },
};

/// Copies one ensemble into another.
#[derive(TypedBuilder)]
pub struct MoveService {
    clock: Clock,
    store: Store,
    clusters: Clusters,
    state: Arc<FleetState>,
    operations_wake: Arc<Notify>,
    lookup: Arc<Lookup>,
    access: Arc<AccessService>,
    admission: Arc<AdmissionService>,
    clients: Arc<ClientService>,
    znodes: Arc<ZnodeService>,
    backups: Arc<BackupService>,
    actions: Arc<ActionService>,
    operations: Arc<OperationService>,
}

impl MoveService {
    pub async fn get_move_page(
        &self,
        cx: &RequestContext,
        source: &EnsembleName,
        form: &MoveForm,
    ) -> Result<MovePage> {
        let newest = self.get_move(cx, source).await?;
        let mut page = MovePage {
            source: source.clone(),
            newest,
            targets: Vec::new(),
            plan: None,
            now: self.clock.now(),
        };
        if page.newest.as_ref().is_none_or(|newest| newest.state.stage.has_ended()) {
            page.targets = self.likely_targets(cx, source);
            if !form.into.is_empty() {
                page.plan = Some(self.plan_move(cx, source, form).await.map_err(to_cause));
            }
        }
        Ok(page)
    }

    /// Returns the newest move out of an ensemble. While it waits for the user, lists the source's
    /// clients too.
    pub async fn get_move(
        &self,
        cx: &RequestContext,
        source: &EnsembleName,
    ) -> Result<Option<MoveStatus>> {
        cx.authorize(Verb::Admin, source)?;
        let Some(stored) = self.store.find_move(&self.lookup.status_of(source)?.uid).await? else {
            return Ok(None);
        };
        let mut status = self.to_status(cx, stored);
        if matches!(status.state.stage, MoveStage::Waiting | MoveStage::Switching) {
            status.connected = Some(self.clients.list_connected(cx, source).await);
        }
        Ok(Some(status))
    }

    /// Begins a move, or files a request if the target's policies ask for one.
    pub async fn begin_move(
        &self,
        cx: &RequestContext,
        source: &EnsembleName,
        form: &MoveForm,
        reason: &str,
    ) -> Result<Submitted<MoveStatus>> {
        cx.authorize(Verb::Admin, source)?;
        let target = parse_target(form)?;
        let checked = self.check_move(cx, source, &target, form.counters).await?;
        let reason = validate_reason(reason)?;
        let decision = checked.plan.policy.clone();
        let details = json!({ "from": source.to_string() });
        let change =
            Change { action: AuditAction::MoveEnsemble, reason, ensemble: Some(&target), details };
        match self.admission.admit_change(cx, &change, decision.as_ref()).await? {
            Handling::Run => self.record_move(cx, checked, reason).await.map(Submitted::Started),
            Handling::Request => {
                let effect = Effect::Move {
                    source: source.clone(),
                    source_uid: checked.source.uid.clone(),
                    with_counters: form.counters,
                };
                self.admission
                    .request_effect(cx, &target, effect, decision.as_ref(), reason, None)
                    .await
            }
        }
    }

    /// Records a move that the policies have admitted. A replica then rehearses it.
    pub(crate) async fn record_move(
        &self,
        cx: &RequestContext,
        checked: CheckedMove,
        reason: &str,
    ) -> Result<MoveStatus> {
        let state = Move {
            source: checked.source.name.clone(),
            target: checked.target.name.clone(),
            began_at: self.clock.now(),
            requested_by: cx.actor.clone(),
            reason: reason.to_owned(),
            method: checked.plan.method,
            stage: MoveStage::Rehearsing,
            rehearsal: None,
            copy: None,
            operation: None,
            failure: None,
            clients: Vec::new(),
            is_emergency: checked
                .plan
                .policy
                .is_some_and(|decision| decision.timing() != Timing::Open),
            compared: None,
            checksums: Vec::new(),
            // A restore saves the quotas and the root that an empty target may have. A copy with
            // counters must leave them.
            own_writes: (checked.plan.method != MoveMethod::Exact)
                .then(|| OwnWrites::new(Zxid(0), 0)),
            source_mark: None,
        };
        let intents = self.audit_intents(
            cx,
            AuditAction::MoveEnsemble,
            &state,
            json!({ "method": state.method.key() }),
        );
        let stored = StoredMove {
            state,
            source_uid: checked.source.uid.clone(),
            target_uid: checked.target.uid.clone(),
            account: cx.account(),
            token: cx.access.token_id(),
            target_mark: Some(checked.target_mark),
            revision: Uuid::now_v7(),
            progress: 0,
        };
        if !self.store.begin_move(&stored, &checked.abandoned, &intents).await? {
            return Err(blocked(MoveBlocker::AlreadyMoving));
        }
        Ok(self.to_status(cx, stored))
    }

    /// Takes the open move out of an ensemble to its next stage. A rehearsal or a copy then runs
    /// with the caller's permissions.
    pub async fn control_move(
        &self,
        cx: &RequestContext,
        source: &EnsembleName,
        control: MoveControl,
    ) -> Result<MoveStatus> {
        cx.authorize(Verb::Admin, source)?;
        let wrong_stage = || blocked(MoveBlocker::WrongStage);
        let mut stored = self
            .store
            .find_move(&self.lookup.status_of(source)?.uid)
            .await?
            .ok_or_else(wrong_stage)?;
        let stage = stored.state.stage_after(control).ok_or_else(wrong_stage)?;
        // Whoever administers the source can always stop its znodes from being copied.
        if control != MoveControl::Cancel {
            cx.authorize(Verb::Admin, &stored.state.target)?;
        }
        if control == MoveControl::Finish {
            Box::pin(self.check_late_writes(&mut stored)).await?;
        }
        let state = &mut stored.state;
        state.stage = stage;
        state.failure = None;
        if state.stage.is_working() {
            self.check_policies_again(state).await?;
            state.operation = None;
        }
        let intents = self.audit_intents(
            cx,
            AuditAction::ControlMove,
            state,
            json!({ "step": control.into_str() }),
        );
        let stored = StoredMove {
            account: cx.account(),
            token: cx.access.token_id(),
            progress: 0,
            ..stored
        };
        if !self.store.control_move(&stored, &intents).await? {
            return Err(wrong_stage());
        }
        if control == MoveControl::Cancel
            && let Some(id) = &stored.state.operation
        {
            self.abort_restore(cx, &stored.state.target, id).await?;
        }
        Ok(self.to_status(cx, stored))
    }

    /// Fails if the source has a write that the target lacks, and records that as the move's
    /// failure.
    async fn check_late_writes(&self, stored: &mut StoredMove) -> Result<()> {
        let source = self.open_end(&stored.state.source, &stored.source_uid).await?;
        let target = self.open_end(&stored.state.target, &stored.target_uid).await?;
        let copied = stored.state.source_mark;
        let digest = source.mark().await?.digest_with_counters();
        if copied.is_some_and(|mark| mark.digest == digest) {
            return Ok(());
        }
        let copy_began_at =
            stored.state.copy.map(|copy| copy.ended_at.plus_ms(-copy.duration_ms.cast_signed()));
        let is_late = |stat: &Stat| match copied {
            Some(mark) => stat.mzxid > mark.newest_write,
            // A move that an earlier release has stored has no mark.
            None => copy_began_at.is_none_or(|began_at| stat.mtime >= began_at),
        };
        let target_zxid = stored.target_mark.map_or(Zxid(u64::MAX), |mark| mark.newest_write);
        let znodes = source.find_late_writes(&is_late, &target, target_zxid).await?;
        if znodes.is_empty() {
            return Ok(());
        }
        let error = blocked(MoveBlocker::SourceAhead { znodes });
        stored.state.failure = Some(error.kind.clone().into());
        self.store.save_move(stored).await?;
        Err(error)
    }

    /// Opens the source or the target. Fails if it is no longer the ensemble that the move began
    /// with.
    async fn open_end(&self, name: &EnsembleName, uid: &Uid) -> Result<Tree> {
        if self.lookup.status_of(name)?.uid != *uid {
            return Err(Error::new(
                AppError::NoEnsemble { name: name.clone() },
                format!("could not find `{name}` as it was"),
            ));
        }
        Box::pin(self.znodes.open_tree(name)).await
    }

    /// Aborts the restore that a move has started, unless it has ended. That takes no role on the
    /// target, like cancelling the move.
    async fn abort_restore(
        &self,
        cx: &RequestContext,
        target: &EnsembleName,
        id: &OperationId,
    ) -> Result<()> {
        let intent = AuditIntent::new(cx, AuditAction::Abort, self.clock.now())
            .with_ensemble(target)
            .with_operation(id);
        self.store.set_control_request(id, ControlRequest::Abort, &intent).await?;
        self.operations_wake.notify_waiters();
        Ok(())
    }

    /// An approval covers the whole move. A ban, a freeze or a closed window holds back each of its
    /// copies.
    async fn check_policies_again(&self, state: &Move) -> Result<()> {
        let Some(decision) = self.admission.restore_decision(&state.target).await? else {
            return Ok(());
        };
        let emergency_since = state.is_emergency.then_some(state.began_at);
        let result = decision
            .ensure_allowed()
            .and_then(|()| ensure_open_or_emergency(&decision, emergency_since, self.clock.now()));
        result.map_err(|refusal| {
            Error::new(refusal, format!("could not copy into `{}` now", state.target))
        })
    }

    /// Returns one row for the audit of each ensemble.
    fn audit_intents(
        &self,
        cx: &RequestContext,
        action: AuditAction,
        state: &Move,
        mut details: Value,
    ) -> [AuditIntent; 2] {
        details["from"] = state.source.to_string().into();
        details["into"] = state.target.to_string().into();
        let intent = AuditIntent::new(cx, action, self.clock.now())
            .with_reason(&state.reason)
            .with_change(None, Some(details));
        [intent.clone().with_ensemble(&state.source), intent.with_ensemble(&state.target)]
    }

    fn to_status(
        &self,
        cx: &RequestContext,
        StoredMove { state, target_uid, progress, .. }: StoredMove,
    ) -> MoveStatus {
        let has_copy = matches!(state.stage, MoveStage::Switching | MoveStage::Done);
        let may_connect = has_copy && cx.rights().may(Verb::View, &state.target);
        let connect_string =
            if may_connect { self.connect_string(&state, &target_uid) } else { None };
        // Only a copy needs these, and the page polls.
        let state = Move { checksums: Vec::new(), own_writes: None, source_mark: None, ..state };
        MoveStatus { state, progress, connected: None, connect_string }
    }

    fn connect_string(&self, state: &Move, target_uid: &Uid) -> Option<String> {
        let source = self.state.statuses.find(&state.source)?.status;
        let target = self.state.statuses.find(&state.target)?.status;
        if target.uid != *target_uid {
            return None;
        }
        Some(target.client_endpoint.clone()? + source.chroot().unwrap_or_default())
    }
}

/// Leaves the containers out for an exact move, because the target deletes those that the restore
/// has left empty.
const fn to_target_mark(mark: &Mark, method: MoveMethod) -> TargetMark {
    let digest = if matches!(method, MoveMethod::Exact) {
        mark.digest_without_containers
    } else {
        mark.digest
    };
    TargetMark { newest_write: mark.newest_write, digest }
}

fn blocked(blocker: MoveBlocker) -> Error {
    let message = format!("could not move an ensemble: {blocker:?}");
    Error::new(AppError::MoveBlocked { blocker }, message)
}
