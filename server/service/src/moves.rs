//! Begins moves. [`plan`] checks them first, [`run`] runs their operations, [`control`] takes them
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
//! - However its operation ends, a move is at a stage from which its user can go on.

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
    actions::data::{
        DataAction, DataChange, DataFact, DataIntent, DataStep,
        moves::{MoveIntent, MovePlanFact, MoveStep},
    },
    audit::AuditAction,
    error::AppError,
    moves::{Move, MoveBlocker, MoveCheck, MoveControl, MoveMethod, MoveStage, OwnWrites},
    operations::ControlRequest,
    plan::Guard,
    requests::direct_change::Effect,
    self_service::policy::{PolicyDecision, Timing},
    znodes::ZnodePath,
};
use menagerie_state::FleetState;
use menagerie_store::{
    AuditIntent, AuditedNotice, BeginOptions, MoveWrite, Store, StoredMove, SubjectWrite,
    TargetMark,
};
use menagerie_view::{
    moves::{MoveForm, MoveStatus},
    requests::page::Submitted,
};
use serde_json::{Value, json};
use tokio::sync::{Notify, Semaphore};
use typed_builder::TypedBuilder;
use uuid::Uuid;

use self::plan::{CheckedMove, parse_target};
use crate::{
    actions::ActionService,
    admission::{
        AdmissionService,
        direct::Handling,
        operation::{DataPlan, PlannedOperation},
    },
    audit::{AuditService, audited::Change},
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

/// The limit per replica. Each copy holds a few batches of two trees.
const MAX_PARALLEL_COPIES: usize = 3;

/// Copies one ensemble into another.
#[derive(TypedBuilder)]
pub struct MoveService {
    clock: Clock,
    store: Store,
    clusters: Clusters,
    state: Arc<FleetState>,
    operations_wake: Arc<Notify>,
    lookup: Arc<Lookup>,
    audit: Arc<AuditService>,
    admission: Arc<AdmissionService>,
    clients: Arc<ClientService>,
    znodes: Arc<ZnodeService>,
    backups: Arc<BackupService>,
    actions: Arc<ActionService>,
    operations: Arc<OperationService>,
    #[builder(default = Semaphore::new(MAX_PARALLEL_COPIES), setter(skip))]
    copies: Semaphore,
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
            Handling::Run => {
                let (planned, stored) = self.plan_beginning(cx, checked, reason);
                let id = self.admission.start_data_operation(cx, planned, reason).await?;
                let stored = StoredMove { operation: Some(id), ..stored };
                Ok(Submitted::Started(self.to_status(cx, stored)))
            }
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

    /// Plans the operation that records a move and rehearses it. Also returns that move.
    pub(crate) fn plan_beginning(
        &self,
        cx: &RequestContext,
        checked: CheckedMove,
        reason: &str,
    ) -> (PlannedOperation, StoredMove) {
        let policy = checked.plan.policy;
        let is_emergency =
            policy.as_ref().is_some_and(|decision| decision.timing() != Timing::Open);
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
        let stored = StoredMove {
            state,
            source_uid: checked.source.uid.clone(),
            target_uid: checked.target.uid.clone(),
            operation: None,
            target_mark: Some(checked.target_mark),
            revision: Uuid::now_v7(),
            progress: 0,
        };
        let write = MoveWrite::Begin { new: stored.clone(), abandoned: checked.abandoned };
        let to_guard = |check: MoveCheck| Guard {
            outcome: check.outcome,
            fact: DataFact::Move(MovePlanFact::Check(check.fact)).into(),
        };
        let checks = checked.plan.checks.into_iter().map(to_guard).collect();
        (self.plan_operation(cx, write, checks, policy), stored)
    }

    /// Plans a rehearsal or a copy. Its own audit row is the target's, so the source gets another.
    fn plan_operation(
        &self,
        cx: &RequestContext,
        write: MoveWrite,
        checks: Vec<Guard>,
        policy: Option<PolicyDecision>,
    ) -> PlannedOperation {
        let (stored, action, details) = match &write {
            MoveWrite::Begin { new, .. } => {
                (new, DataAction::BeginMove, json!({ "method": new.state.method.key() }))
            }
            MoveWrite::Continue(stored) if stored.state.stage == MoveStage::Rehearsing => {
                (stored, DataAction::RehearseMove, json!({ "step": MoveControl::Rehearse }))
            }
            MoveWrite::Continue(stored) => {
                (stored, DataAction::CopyMove, json!({ "step": MoveControl::Copy }))
            }
        };
        let state = &stored.state;
        let source = state.source.clone();
        let facts =
            [MovePlanFact::Source { source: source.clone() }, MovePlanFact::Method(state.method)];
        let guards = facts.into_iter().map(|fact| Guard::passes(DataFact::Move(fact)));
        let intent = MoveIntent { action, source, source_uid: stored.source_uid.clone() };
        let step = if action == DataAction::CopyMove { MoveStep::Copy } else { MoveStep::Rehearse };
        let lock = self.admission.tree_lock(&state.target, vec![ZnodePath::root()]);
        let mut plan = self.admission.plan_data(DataPlan {
            ensemble: state.target.clone(),
            uid: stored.target_uid.clone(),
            intent: DataIntent { change: DataChange::Move(intent), lock },
            steps: vec![DataStep::Move(step)],
            guards: guards.chain(checks).collect(),
            policy,
        });
        // A rehearsal with counters takes further passes, which weren't timed.
        if (action == DataAction::CopyMove || state.method == MoveMethod::Exact)
            && let Some(rehearsal) = state.rehearsal
            && let Some(planned) = plan.steps.first_mut()
        {
            planned.estimate_s = u16::try_from(rehearsal.duration_ms.div_ceil(1000)).unwrap_or(0);
        }
        let details = with_ends(details, state);
        let audit_action = plan.intent.action().descriptor().audit_action;
        let [audit, _] = self.audit_intents(cx, audit_action, state, details.clone());
        // The previous operation has recorded its result, but may not have ended yet.
        let parent = stored.operation.clone();
        let options = BeginOptions {
            events: vec![AuditedNotice { audit, notices: Vec::new() }],
            parent,
            subject: Some(SubjectWrite::Move(Box::new(write))),
            ..BeginOptions::default()
        };
        PlannedOperation { plan, details, options }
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

    /// Aborts an operation of a move, unless it has ended. That takes no role on the target, like
    /// cancelling the move.
    async fn abort(&self, id: &OperationId, intent: AuditIntent) -> Result<()> {
        self.store.set_control_request(id, ControlRequest::Abort, &intent).await?;
        self.operations_wake.notify_waiters();
        Ok(())
    }

    /// Returns one row for the audit of the source, and one for that of the target.
    fn audit_intents(
        &self,
        cx: &RequestContext,
        action: AuditAction,
        state: &Move,
        details: Value,
    ) -> [AuditIntent; 2] {
        let intent = AuditIntent::new(cx, action, self.clock.now())
            .with_reason(&state.reason)
            .with_change(None, Some(details));
        [intent.clone().with_ensemble(&state.source), intent.with_ensemble(&state.target)]
    }
}

fn with_ends(mut details: Value, state: &Move) -> Value {
    details["from"] = state.source.to_string().into();
    details["into"] = state.target.to_string().into();
    details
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
