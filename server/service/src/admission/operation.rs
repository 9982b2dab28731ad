//! Records operations, and serves the subjects that run their long changes as data operations.

use std::time::Duration;

use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_engine::work::Work;
use menagerie_model::{
    EnsembleName, OperationId, QuorumBar, Uid,
    actions::{
        data::{DataChange, DataIntent, DataStep, TreeLock},
        intent::Intent,
    },
    error::AppError,
    operations::{FailureReason, Operation, OperationState},
    plan::{Guard, Plan, PlannedStep, Step, verdict},
    self_service::policy::PolicyDecision,
    znodes::ZnodePath,
};
use menagerie_store::{AuditIntent, BeginError, BeginOptions, NewOperation};
use serde_json::{Value, json};
use sha2::{Digest, Sha256};
use tokio::time::{Instant, timeout};

use super::{AdmissionService, file::principal};

/// The end of an operation on another replica is seen within this time.
const POLL_INTERVAL: Duration = Duration::from_millis(250);
/// How long a waiting caller bears with an unavailable Postgres.
const MAX_OUTAGE: Duration = Duration::from_secs(10);

/// The parts of a data operation's plan that its subject decides.
pub(crate) struct DataPlan {
    pub ensemble: EnsembleName,
    /// Empty if the operation creates it.
    pub uid: Uid,
    pub intent: DataIntent,
    pub steps: Vec<DataStep>,
    pub guards: Vec<Guard>,
    pub policy: Option<PolicyDecision>,
}

/// The use of a plan.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Purpose {
    /// A person reads it, so it may take some seconds to count what would change.
    Review,
    Start,
}

/// A data operation that is ready to be recorded.
pub(crate) struct PlannedOperation {
    pub plan: Plan,
    /// For its audit row. Never includes znode data.
    pub details: Value,
    pub options: BeginOptions,
}

impl AdmissionService {
    pub(crate) fn plan_data(&self, parts: DataPlan) -> Plan {
        let DataPlan { ensemble, uid, intent, steps, mut guards, policy } = parts;
        let no_members = QuorumBar::new(Vec::new(), Vec::new());
        let to_planned = |step| PlannedStep {
            step: Step::Data(step),
            during: no_members.clone(),
            estimate_s: 0,
        };
        guards.sort_by_key(|guard| guard.outcome);
        let mut plan = Plan {
            ensemble,
            intent: Intent::Data(Box::new(intent)),
            verdict: verdict(&guards),
            guards,
            steps: steps.into_iter().map(to_planned).collect(),
            now: no_members.clone(),
            after: no_members,
            writes: Vec::new(),
            uid,
            observed_version: String::new(),
            fingerprint: String::new(),
            planned_at: self.clock.now(),
            last: None,
            policy: None,
        };
        if let Some(decision) = policy {
            plan.set_policy(decision);
        }
        with_fingerprint(plan)
    }

    /// Returns the lock on these subtrees of an ensemble or of a tenant.
    pub(crate) fn tree_lock(&self, name: &EnsembleName, subtrees: Vec<ZnodePath>) -> TreeLock {
        let Some(tenant) = self.lookup.tenant_of(name) else {
            return TreeLock { host: name.clone(), subtrees };
        };
        let on_host = |path: &ZnodePath| path.rebase(&ZnodePath::root(), &tenant.chroot);
        TreeLock {
            host: tenant.host.clone(),
            subtrees: subtrees.iter().filter_map(on_host).collect(),
        }
    }

    /// Records a data operation that the policies have admitted. Its steps run as the caller.
    pub(crate) async fn start_data_operation(
        &self,
        cx: &RequestContext,
        planned: PlannedOperation,
        reason: &str,
    ) -> Result<OperationId> {
        let PlannedOperation { plan, details, options } = planned;
        let action = plan.intent.action().descriptor().audit_action;
        let audit = AuditIntent::new(cx, action, self.clock.now())
            .with_ensemble(&plan.ensemble)
            .with_reason(reason)
            .with_change(earlier_state(&plan), Some(details));
        let options = BeginOptions { requester: Some(principal(cx)?), ..options };
        self.record_operation(plan, &audit, &options).await
    }

    /// Stores the operation of a plan that has passed all checks with its audit row, and wakes the
    /// engine.
    pub(crate) async fn record_operation(
        &self,
        plan: Plan,
        audit: &AuditIntent,
        options: &BeginOptions,
    ) -> Result<OperationId> {
        let new = NewOperation {
            ensemble: plan.ensemble.clone(),
            reason: audit.reason.clone().unwrap_or_default(),
            request_id: audit.request_id.clone(),
            requested_by: audit.actor.clone(),
            requested_at: audit.at,
            plan,
        };
        let id = match self.store.begin_operation_with(&new, audit, options).await {
            Ok(id) => id,
            Err(BeginError::Busy(operation)) => return Err(busy(&new.ensemble, operation)),
            Err(BeginError::Ceiling(exceeded)) => {
                return Err(self.policies.ceiling_error(*exceeded).await);
            }
            Err(BeginError::RequestChanged) => return Err(outdated(&new.ensemble)),
            Err(BeginError::Refused(kind)) => {
                let message = format!("could not begin an operation on `{}`", new.ensemble);
                return Err(Error::new(*kind, message));
            }
            Err(BeginError::Database(error)) => return Err(error.into()),
        };
        self.metrics.record_operation_start(new.plan.intent.action());
        self.operations_wake.notify_waiters();
        Ok(id)
    }

    /// Returns the requester of a running data operation. Fails if they could no longer start it.
    pub(crate) async fn requester_of(&self, work: &Work) -> Result<RequestContext> {
        let requester = match self.store.operation_requester(&work.lease.operation).await? {
            Some(requester) => self.access.context_for(requester.account, requester.token).await?,
            None => None,
        };
        let is_permitted = |cx: &RequestContext| {
            let data = work.plan.intent.data();
            data.is_some_and(|data| data.change.is_permitted(&cx.rights(), &work.ensemble))
        };
        match requester {
            Some(cx) if is_permitted(&cx) => {
                Ok(RequestContext { request_id: work.lease.operation.0.clone(), ..cx })
            }
            _ => Err(Error::forbidden(work.plan.intent.action().descriptor().verb)),
        }
    }

    /// Fails unless the ensemble of a data operation is still the one that was planned for.
    pub(crate) fn check_ensemble(&self, work: &Work) -> Result<()> {
        let name = &work.ensemble;
        let kind = match self.lookup.status_of(name) {
            Ok(status) if status.uid == work.plan.uid => return Ok(()),
            Err(_) if !self.lookup.would_list(name) => AppError::Starting,
            _ => AppError::NoEnsemble { name: name.clone() },
        };
        Err(Error::new(kind, format!("could not find ensemble `{name}` as it was planned for")))
    }

    /// Waits until an operation has ended or has paused itself, or until `limit` has passed.
    /// Returns it as it is then.
    pub(crate) async fn wait_for_operation(
        &self,
        id: &OperationId,
        limit: Option<Duration>,
    ) -> Result<Operation> {
        let began_at = Instant::now();
        let mut read_at = began_at;
        loop {
            let woken = self.operations_wake.notified();
            match self.store.find_operation(id).await {
                Ok(Some(operation)) => {
                    let has_stopped = !operation.row.state.is_open() || operation.failure.is_some();
                    if has_stopped || limit.is_some_and(|limit| began_at.elapsed() >= limit) {
                        return Ok(operation);
                    }
                    read_at = Instant::now();
                }
                Ok(None) => {
                    let kind = AppError::NoOperation { id: id.0.clone() };
                    return Err(Error::new(kind, format!("could not find operation {id}")));
                }
                Err(error) if read_at.elapsed() >= MAX_OUTAGE => {
                    let kind = AppError::OperationUnseen { operation: id.clone() };
                    return Err(Error::new(kind, format!("could not follow operation {id}"))
                        .with_source(error));
                }
                Err(_) => {}
            }
            drop(timeout(POLL_INTERVAL, woken).await);
        }
    }
}

/// Returns what the audit keeps of the state before a data operation.
fn earlier_state(plan: &Plan) -> Option<Value> {
    let DataChange::Tenant(intent) = &plan.intent.data()?.change else { return None };
    Some(json!({ "quota": intent.earlier_quota? }))
}

/// Fails with the reason if an operation has ended without success, or has paused itself.
pub(crate) fn ensure_not_failed(operation: &Operation) -> Result<()> {
    let id = &operation.row.id;
    let kind = match (&operation.failure, operation.row.state) {
        (Some(FailureReason::DataRefused { error: Some(error) }), OperationState::Failed) => {
            (**error).clone()
        }
        (Some(_), _) | (None, OperationState::Aborted) => {
            AppError::OperationStopped { operation: id.clone() }
        }
        (None, _) => return Ok(()),
    };
    Err(Error::new(kind, format!("operation {id} has not succeeded")))
}

pub(crate) fn busy(name: &EnsembleName, operation: OperationId) -> Error {
    let message = format!("could not change ensemble `{name}`: operation {operation} holds it");
    Error::new(AppError::Busy { operation }, message)
}

pub(crate) fn outdated(name: &EnsembleName) -> Error {
    Error::new(
        AppError::PlanOutdated,
        format!("could not confirm a plan for ensemble `{name}`: the plan is outdated"),
    )
}

/// Sets the fingerprint: a SHA-256 hash of everything in the plan that matters to the user who
/// confirms it.
pub(crate) fn with_fingerprint(mut plan: Plan) -> Plan {
    let input = serde_json::to_vec(&plan.fingerprint_input()).unwrap_or_default();
    plan.fingerprint = hex::encode(Sha256::digest(input));
    plan
}
