//! Runs the steps of a rehearsal: starts its creation, its restore and its deletion, each once the
//! one before has ended.
//!
//! The operations themselves show which have been started, so a replica that dies before it saves
//! its progress repeats none.

use std::time::Duration;

use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_engine::work::{StepError, StepResult, Work};
use menagerie_model::{
    EnsembleName, Operation, Verb,
    actions::{ActionKind, data::rehearsals::RehearsalStep, intent::Intent, restore::RestoreFact},
    backups::BackupBlocker,
    error::AppError,
    operations::{ControlRequest, OperationState},
    plan::{GuardFact, Plan},
    rehearsal::{Proof, Rehearsal, RehearsalStage},
    requests::Cause,
    timestamp::{DAY, MINUTE},
};
use menagerie_store::StoredRehearsal;
use tokio::time::timeout;
use tracing::{info, warn};

use super::{REMOVAL, RehearsalService};
use crate::{admission::to_cause, backups::blocked, boxed};

/// A pause, an abort and a shutdown wait for as long.
const ADVANCE_TIMEOUT: Duration = Duration::from_secs(45);
const POLL_INTERVAL: Duration = Duration::from_secs(2);
const RETRY_DELAY: Duration = Duration::from_secs(15);
/// A shorter wait, as for another replica's cache, is no news.
const SILENT_WAIT_MS: i64 = 30_000;
/// How long a rehearsal waits for something that may pass, and for a maintenance window.
const MAX_WAIT_MS: i64 = 30 * MINUTE;
const MAX_WINDOW_WAIT_MS: i64 = 8 * DAY;
/// How long after a failed deletion the next one starts.
const DELETION_RETRY_MS: i64 = 10 * MINUTE;
/// How long the watch may take to show what a failed creation has left.
const WATCH_LAG_MS: i64 = 10_000;

impl RehearsalService {
    /// A step that can't prove the restore fails only once the temporary ensemble is removed.
    #[boxed]
    pub async fn run_step(&self, work: &Work, step: RehearsalStep) -> StepResult {
        let rehearsal = Box::pin(self.advance(work, false)).await?;
        let stage = match step {
            RehearsalStep::Create => RehearsalStage::Create,
            RehearsalStep::Restore => RehearsalStage::Restore,
            RehearsalStep::Remove => RehearsalStage::Remove,
        };
        if !rehearsal.has_failed() && rehearsal.stage > stage {
            Ok(())
        } else if rehearsal.stage == RehearsalStage::Ended {
            Err(StepError::Failed(blocked(BackupBlocker::NotProven)))
        } else {
            Err(to_wait(rehearsal))
        }
    }

    /// Aborts the creation or the restore, and removes the temporary ensemble.
    #[boxed]
    pub async fn clean_up(&self, work: &Work) -> StepResult {
        let rehearsal = Box::pin(self.advance(work, true)).await?;
        // The rehearsal stays open, and gets another operation if its cluster comes back.
        let is_cluster_removed =
            self.clusters.is_complete() && !self.lookup.watches(&work.ensemble.cluster);
        if rehearsal.stage == RehearsalStage::Ended || is_cluster_removed {
            Ok(())
        } else {
            Err(to_wait(rehearsal))
        }
    }

    /// Moves the rehearsal on, and returns it as it is then. No error ends its operation.
    #[expect(clippy::result_large_err, reason = "it is returned once for each attempt")]
    async fn advance(&self, work: &Work, gives_up: bool) -> StepResult<Rehearsal> {
        self.try_advance(work, gives_up).await.map_err(|error| {
            warn!(error = error.chain(), "could not continue a rehearsal, and will try again");
            StepError::Wait { delay: RETRY_DELAY, cause: Some(Box::new(error.kind)) }
        })
    }

    async fn try_advance(&self, work: &Work, gives_up: bool) -> Result<Rehearsal> {
        let is_own = |stored: &StoredRehearsal| {
            stored.rehearsal.own_operation.as_ref() == Some(&work.lease.operation)
        };
        let found = self.store.rehearsals(&work.plan.uid).await?.into_iter().find(is_own);
        let mut stored = found.ok_or_else(|| Error::internal("could not find a rehearsal"))?;
        if stored.rehearsal.stage == RehearsalStage::Ended {
            return Ok(stored.rehearsal);
        }
        let last = match self.store.last_rehearsal_operation(&stored).await? {
            Some(id) => self.store.find_operation(&id).await?,
            None => None,
        };
        if gives_up && stored.rehearsal.stage < RehearsalStage::Remove {
            if let Some(Operation { row, .. }) = &last
                && row.action != ActionKind::Delete
            {
                self.abort(&row.id, &row.ensemble).await?;
            }
            stored.rehearsal.stage = RehearsalStage::Remove;
        }
        // A replica that hasn't listed the cluster yet would take its ensembles for deleted.
        if self.state.is_listed(&work.ensemble.cluster) {
            self.continue_after(&mut stored, last).await?;
        }
        self.store.save_rehearsal(&work.lease, &stored.rehearsal, self.clock.now()).await?;
        if let (RehearsalStage::Ended, Some(proof)) =
            (stored.rehearsal.stage, stored.rehearsal.proof)
        {
            info!(ensemble = %stored.owner.ensemble, proof.duration_ms, "proved a restore");
        }
        Ok(stored.rehearsal)
    }

    /// Follows the rehearsal's last operation, and starts the next once that has ended.
    async fn continue_after(
        &self,
        stored: &mut StoredRehearsal,
        last: Option<Operation>,
    ) -> Result<()> {
        let now = self.clock.now();
        if let Some(operation) = &last {
            follow(&mut stored.rehearsal, operation);
        }
        stored.rehearsal.delay = None;
        if let Some(paused) =
            last.as_ref().filter(|operation| operation.row.state == OperationState::Paused)
        {
            stored.rehearsal.delay =
                Some(AppError::Busy { operation: paused.row.id.clone() }.into());
            if now.ms() - paused.row.requested_at.ms() >= MAX_WAIT_MS
                && let Ok(cx) = self.rehearsal_context(stored).await
            {
                self.operations
                    .control_operation(&cx, &paused.row.id, ControlRequest::Abort)
                    .await?;
            }
        } else if last.as_ref().is_none_or(|operation| operation.row.ended_at.is_some()) {
            let started = timeout(
                ADVANCE_TIMEOUT,
                Box::pin(self.start_next_operation(stored, last.as_ref())),
            )
            .await;
            let started =
                started.map_err(|_| Error::internal("could not continue a rehearsal in time"))?;
            let waits_since = last
                .and_then(|operation| operation.row.ended_at)
                .unwrap_or(stored.rehearsal.began_at);
            if let Err(cause) = started {
                wait_or_fail(&mut stored.rehearsal, cause, now.ms() - waits_since.ms());
            }
        }
        Ok(())
    }

    async fn start_next_operation(
        &self,
        stored: &mut StoredRehearsal,
        last: Option<&Operation>,
    ) -> Result<(), Cause> {
        let source = &stored.owner.ensemble;
        let target = &stored.rehearsal.target;
        if self.lookup.cluster(&target.cluster).map_err(to_cause)?.unreachable_since().is_some() {
            return Err(AppError::ClusterUnreachable { cluster: target.cluster.clone() }.into());
        }
        let reason = format!("Rehearsal of a restore of {source}");
        if matches!(stored.rehearsal.stage, RehearsalStage::Remove | RehearsalStage::Ended) {
            return Box::pin(self.remove_temporary(stored, last, &reason)).await;
        }
        // Another ensemble of that name may be another team's.
        if self.lookup.status_of(source).map_err(to_cause)?.uid != stored.owner.ensemble_uid {
            return Err(Cause::EnsembleGone);
        }
        let cx = self.rehearsal_context(stored).await?;
        if stored.rehearsal.stage == RehearsalStage::Create {
            let plan =
                Box::pin(self.plan_temporary(&cx, source, target)).await.map_err(to_cause)?;
            self.check_start(&cx, &plan)?;
            let begun = Box::pin(self.operations.begin_operation(&cx, plan, &reason, None)).await;
            return self
                .operations
                .audit_refused_request(&cx, ActionKind::Create, target, &reason, begun)
                .await
                .map(drop)
                .map_err(to_cause);
        }
        let backups = self.backups.current_exact_backups(source).await.map_err(to_cause)?;
        let at = self.backups.latest_time(source, &backups).await.map_err(to_cause)?;
        self.start_operation(
            &cx,
            target,
            Intent::Restore { source: source.clone(), at, zxid: None },
            &reason,
        )
        .await
    }

    async fn remove_temporary(
        &self,
        stored: &mut StoredRehearsal,
        last: Option<&Operation>,
        reason: &str,
    ) -> Result<(), Cause> {
        let target = stored.rehearsal.target.clone();
        let Some(last) = last.map(|operation| &operation.row) else {
            stored.rehearsal.stage = RehearsalStage::Ended;
            return Ok(());
        };
        let age_ms = last.ended_at.map_or(0, |ended_at| self.clock.now().ms() - ended_at.ms());
        let is_deleted =
            (last.action, last.state) == (ActionKind::Delete, OperationState::Succeeded);
        if is_deleted || self.lookup.status_of(&target).is_err() {
            // Without its ensemble, only a person can delete the volume.
            stored.rehearsal.has_leftovers = !is_deleted
                && self
                    .lookup
                    .cluster(&target.cluster)
                    .map_err(to_cause)?
                    .retained_volumes_for(&target)
                    .is_some();
            if is_deleted || age_ms >= WATCH_LAG_MS && !stored.rehearsal.has_leftovers {
                self.remove_saved_data(&target).await.map_err(to_cause)?;
                stored.rehearsal.stage = RehearsalStage::Ended;
            }
            return Ok(());
        }
        stored.rehearsal.has_leftovers = last.action == ActionKind::Delete;
        if stored.rehearsal.has_leftovers && age_ms < DELETION_RETRY_MS {
            return Ok(());
        }
        self.start_operation(&self.rehearsal_context(stored).await?, &target, REMOVAL, reason).await
    }

    /// Removes the backup that the restore has made of the empty ensemble.
    async fn remove_saved_data(&self, target: &EnsembleName) -> Result<()> {
        for backup in self.store.exact_backups(target).await? {
            self.backups.remove_exact_backup(target, &backup).await?;
        }
        Ok(())
    }

    async fn rehearsal_context(&self, stored: &StoredRehearsal) -> Result<RequestContext, Cause> {
        let cx = self
            .access
            .context_for(stored.owner.account, stored.owner.token)
            .await
            .map_err(to_cause)?;
        let cx = cx
            .filter(|cx| cx.rights().may(Verb::Admin, &stored.rehearsal.target))
            .ok_or(Cause::RequesterLostRights)?;
        Ok(RequestContext { request_id: stored.id.to_string(), ..cx })
    }

    async fn start_operation(
        &self,
        cx: &RequestContext,
        target: &EnsembleName,
        intent: Intent,
        reason: &str,
    ) -> Result<(), Cause> {
        let plan = self.actions.plan(cx, target, &intent).await.map_err(to_cause)?;
        self.check_start(cx, &plan)?;
        // A restore or a deletion loses only the temporary copy, so the rehearsal confirms it
        // itself.
        let fingerprint = plan.losses().next().map(|_| plan.fingerprint.as_str());
        Box::pin(self.operations.request(cx, target, intent, reason, fingerprint))
            .await
            .map(drop)
            .map_err(to_cause)
    }

    /// Keeps a wait from adding a refusal to the audit at every attempt.
    fn check_start(&self, cx: &RequestContext, plan: &Plan) -> Result<(), Cause> {
        if let Some(cause) = Cause::from_guards(&plan.guards) {
            return Err(cause);
        }
        // A copy that equals a doubtful backup proves nothing.
        let doubt = GuardFact::Restore(RestoreFact::DigestDiffers);
        if plan.guards.iter().any(|guard| guard.fact == doubt) {
            return Err(Cause::Blocked { fact: Box::new(doubt) });
        }
        self.admission.admit(cx, plan.policy.as_ref()).map(drop).map_err(to_cause)
    }
}

/// The backups page has the causes that an operation's page couldn't hide from those who may not
/// view the temporary ensemble.
fn to_wait(rehearsal: Rehearsal) -> StepError {
    if rehearsal.is_progressing() {
        return StepError::Wait { delay: POLL_INTERVAL, cause: None };
    }
    let cause = match rehearsal.delay {
        Some(Cause::Refused { error }) => *error,
        Some(Cause::OutsideWindow { until }) => AppError::OutsideWindow { until },
        _ => AppError::BackupBlocked { blocker: BackupBlocker::RehearsalWaits },
    };
    StepError::Wait { delay: RETRY_DELAY, cause: Some(Box::new(cause)) }
}

/// Takes over what the rehearsal's newest operation tells.
fn follow(rehearsal: &mut Rehearsal, operation: &Operation) {
    let row = &operation.row;
    if row.action == ActionKind::Delete {
        rehearsal.stage = RehearsalStage::Remove;
        return;
    }
    rehearsal.operation = Some(row.id.clone());
    let has_succeeded = row.state == OperationState::Succeeded;
    let reached = match (&operation.plan.intent, row.ended_at) {
        (Intent::Restore { at, .. }, Some(ended_at)) => {
            let started_at = operation.started_at.unwrap_or(row.requested_at);
            let duration_ms = (ended_at.ms() - started_at.ms()).max(0).unsigned_abs();
            let proof = Proof { point: *at, duration_ms };
            rehearsal.proof = has_succeeded.then_some(proof);
            RehearsalStage::Remove
        }
        (Intent::Restore { .. }, None) => RehearsalStage::Restore,
        (_, Some(_)) if has_succeeded => RehearsalStage::Restore,
        (_, Some(_)) => RehearsalStage::Remove,
        (_, None) => RehearsalStage::Create,
    };
    // It may have given up since this operation ended.
    rehearsal.stage = rehearsal.stage.max(reached);
}

/// A removal is never given up, because its ensemble holds a copy of the data.
fn wait_or_fail(rehearsal: &mut Rehearsal, cause: Cause, waited_ms: i64) {
    let max_wait_ms =
        if matches!(cause, Cause::OutsideWindow { .. }) { MAX_WINDOW_WAIT_MS } else { MAX_WAIT_MS };
    let may_pass = cause.is_temporary() && waited_ms < max_wait_ms;
    if rehearsal.stage == RehearsalStage::Remove || may_pass {
        let is_silent = cause.is_temporary() && waited_ms < SILENT_WAIT_MS;
        rehearsal.delay = if is_silent { None } else { Some(cause) };
    } else {
        rehearsal.failure = Some(cause);
        rehearsal.stage = RehearsalStage::Remove;
    }
}
