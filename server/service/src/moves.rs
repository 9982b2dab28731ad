//! Plans, begins, shows and controls moves. [`run`] does their copying.
//!
//! # Invariants
//!
//! - Nothing is written to the source.
//! - A move reads znodes regardless of their ACLs, so it takes an administrator of both ensembles, at its start and at each copy.
//! - A copy is refused if the target has clients, or someone else has written to it.

mod plan;
mod run;

use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{
    EnsembleName, Uid, Verb,
    audit::AuditAction,
    error::AppError,
    moves::{Move, MoveBlocker, MoveControl, MoveStage},
    requests::direct_change::Effect,
    self_service::policy::Timing,
};
use menagerie_store::{AuditIntent, StoredMove, TargetMark};
use menagerie_view::{
    moves::{MoveForm, MovePage, MoveStatus},
    requests::page::Submitted,
};
use serde_json::{Value, json};
use uuid::Uuid;

use self::plan::{CheckedMove, parse_target};
use crate::{
    audit::audited::Change,
    operations::validate_reason,
    requests::{direct_change::Handling, to_cause},
    znodes::mirror::Mark,
};

use crate::requests::ensure_open_or_emergency;

subject! {
    /// The use cases of moves between ensembles.
    MoveService, moves
}

impl MoveService {
    pub async fn get_move_page(&self, cx: &RequestContext, source: &EnsembleName, form: &MoveForm) -> Result<MovePage> {
        let newest = self.get_move(cx, source).await?;
        let mut page = MovePage { source: source.clone(), newest, targets: Vec::new(), plan: None, now: self.clock.now() };
        if page.newest.as_ref().is_none_or(|newest| newest.state.stage.has_ended()) {
            page.targets = self.likely_targets(cx, source);
            if !form.into.is_empty() {
                page.plan = Some(self.plan_move(cx, source, form).await.map_err(to_cause));
            }
        }
        Ok(page)
    }

    /// Returns the newest move out of an ensemble. While it waits for the user, lists the source's clients too.
    pub async fn get_move(&self, cx: &RequestContext, source: &EnsembleName) -> Result<Option<MoveStatus>> {
        cx.authorize(Verb::Admin, source)?;
        let Some(stored) = self.store.find_move(&self.status_of(source)?.uid).await? else { return Ok(None) };
        let mut status = self.to_status(cx, stored);
        if matches!(status.state.stage, MoveStage::Waiting | MoveStage::Switching) {
            status.connected = Some(self.ensembles().list_connected(cx, source).await);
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
        let change = Change { action: AuditAction::MoveEnsemble, reason, ensemble: Some(&target), details };
        match self.requests().admit_change(cx, &change, decision.as_ref()).await? {
            Handling::Run => self.record_move(cx, checked, reason).await.map(Submitted::Started),
            Handling::Request => {
                let effect = Effect::Move { source: source.clone(), source_uid: checked.source.uid.clone(), with_counters: form.counters };
                self.requests().request_effect(cx, &target, effect, decision.as_ref(), reason, None).await
            }
        }
    }

    /// Records a move that the policies have admitted. A replica then rehearses it.
    pub(crate) async fn record_move(&self, cx: &RequestContext, checked: CheckedMove, reason: &str) -> Result<MoveStatus> {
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
            is_emergency: checked.plan.policy.is_some_and(|decision| decision.timing() != Timing::Open),
            compared: None,
        };
        let intents = self.audit_intents(cx, AuditAction::MoveEnsemble, &state, json!({ "method": state.method.key() }));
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

    /// Takes the open move out of an ensemble to its next stage. A rehearsal or a copy then runs with the caller's permissions.
    pub async fn control_move(&self, cx: &RequestContext, source: &EnsembleName, control: MoveControl) -> Result<MoveStatus> {
        cx.authorize(Verb::Admin, source)?;
        let wrong_stage = || blocked(MoveBlocker::WrongStage);
        let mut stored = self.store.find_move(&self.status_of(source)?.uid).await?.ok_or_else(wrong_stage)?;
        let state = &mut stored.state;
        state.stage = state.stage_after(control).ok_or_else(wrong_stage)?;
        state.failure = None;
        // Whoever administers the source can always stop its znodes from being copied.
        if control != MoveControl::Cancel {
            cx.authorize(Verb::Admin, &state.target)?;
        }
        if state.stage.is_working() {
            self.check_policies_again(state).await?;
            state.operation = None;
        }
        let intents = self.audit_intents(cx, AuditAction::ControlMove, state, json!({ "step": control.key() }));
        let stored = StoredMove { account: cx.account(), token: cx.access.token_id(), progress: 0, ..stored };
        if !self.store.control_move(&stored, &intents).await? {
            return Err(wrong_stage());
        }
        Ok(self.to_status(cx, stored))
    }

    /// An approval covers the whole move. A ban, a freeze or a closed window holds back each of its copies.
    async fn check_policies_again(&self, state: &Move) -> Result<()> {
        let Some(decision) = self.requests().restore_decision(&state.target).await? else { return Ok(()) };
        let emergency_since = state.is_emergency.then_some(state.began_at);
        let result = decision.ensure_allowed().and_then(|()| ensure_open_or_emergency(&decision, emergency_since, self.clock.now()));
        result.map_err(|refusal| Error::new(refusal, format!("could not copy into `{}` now", state.target)))
    }

    /// Returns one row for the audit of each ensemble.
    fn audit_intents(&self, cx: &RequestContext, action: AuditAction, state: &Move, mut details: Value) -> [AuditIntent; 2] {
        details["from"] = state.source.to_string().into();
        details["into"] = state.target.to_string().into();
        let intent = AuditIntent::new(cx, action, self.clock.now()).with_reason(&state.reason).with_change(None, Some(details));
        [intent.clone().with_ensemble(&state.source), intent.with_ensemble(&state.target)]
    }

    fn to_status(&self, cx: &RequestContext, StoredMove { state, target_uid, progress, .. }: StoredMove) -> MoveStatus {
        let has_copy = matches!(state.stage, MoveStage::Switching | MoveStage::Done);
        let may_connect = has_copy && cx.rights().may(Verb::View, &state.target);
        let connect_string = may_connect.then(|| self.connect_string(&state, &target_uid)).flatten();
        MoveStatus { state, progress, connected: None, connect_string }
    }

    fn connect_string(&self, state: &Move, target_uid: &Uid) -> Option<String> {
        let [source, target] = [&state.source, &state.target].map(|name| self.state.statuses.find(name).map(|row| row.status));
        let endpoint = target.filter(|target| target.uid == *target_uid)?.client_endpoint.clone()?;
        Some(endpoint + source?.chroot().unwrap_or_default())
    }
}

const fn to_target_mark(mark: &Mark) -> TargetMark {
    TargetMark { newest_write: mark.newest_write.0, digest: mark.digest }
}

fn blocked(blocker: MoveBlocker) -> Error {
    let message = format!("could not move an ensemble: {blocker:?}");
    Error::new(AppError::MoveBlocked { blocker }, message)
}
