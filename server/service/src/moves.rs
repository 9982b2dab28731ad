//! Begins moves. [`plan`] checks them first, [`run`] does their copying, [`control`] takes them
//! from stage to stage, and [`status`] shows them.
//!
//! # Invariants
//!
//! - Nothing is written to the source.
//! - A move reads znodes regardless of their ACLs, so it takes an administrator of both ensembles,
//!   at its start and at each copy.
//! - A copy is refused if the target has clients, or if it would replace what someone else has
//!   written there.
//! - A move isn't finished while the source has a write that the target lacks.

mod control;
mod plan;
mod run;
mod status;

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
    moves::{Move, MoveBlocker, MoveMethod, MoveStage, OwnWrites},
    operations::ControlRequest,
    requests::direct_change::Effect,
    self_service::policy::Timing,
};
use menagerie_state::FleetState;
use menagerie_store::{AuditIntent, Store, StoredMove, TargetMark};
use menagerie_view::{
    moves::{MoveForm, MoveStatus},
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
    admission::{AdmissionService, direct::Handling},
    audit::audited::Change,
    backups::BackupService,
    boxed,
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
    /// Begins a move, or files a request if the target's policies ask for one.
    #[boxed]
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
        let is_emergency =
            checked.plan.policy.is_some_and(|decision| decision.timing() != Timing::Open);
        // A restore saves the quotas and the root that an empty target may have. A copy with
        // counters must leave them.
        let own_writes = match checked.plan.method {
            MoveMethod::Exact => None,
            MoveMethod::Counters(_) => Some(OwnWrites::new(Zxid(0), 0)),
        };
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
            is_emergency,
            compared: None,
            checksums: Vec::new(),
            own_writes,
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
