//! Runs one operation step by step. Saves the progress before and after each step, and handles
//! pause and abort requests between steps.

use std::{sync::Arc, time::Duration};

use menagerie_core::{clock::Clock, span};
use menagerie_kubernetes::Cluster;
use menagerie_model::{
    EnsembleName, Operation, OperationId, Timestamp, Uid,
    actions::{adoption::AdoptionStep, restore::RestoreStep},
    operations::{Condition, ControlRequest, FailureReason, StepState},
    plan::{Plan, Step},
};
use menagerie_state::FleetState;
use menagerie_store::{Lease, Progress};
use tokio::time::{Instant, sleep};
use tokio_util::sync::CancellationToken;
use tracing::{Instrument, warn};

use super::{
    Engine, adopt, cluster_lease, create, data_loss, delete, deployment, expand_volumes,
    halt::Halt,
    operator_scale, outage, pods,
    recreate::{self, Change},
    repair, replace, restart, restore, rollback, rollout, scale, security,
    services::Services,
    settings, stop, tenants, trigger, upgrade, votes,
};

/// The delay between attempts to reach Postgres. The heartbeat decides when the outage has lasted
/// too long.
pub(super) const RETRY_DELAY: Duration = Duration::from_secs(1);

const ABORT_CHECK_INTERVAL: Duration = Duration::from_secs(2);

/// A running operation.
pub(super) struct Run<'a> {
    pub engine: &'a Engine,
    pub services: &'a dyn Services,
    pub name: EnsembleName,
    pub plan: Plan,
    pub stop: &'a CancellationToken,
    pub progress: Progress,
    /// The index of the current step.
    pub step_index: usize,
    /// The deadline of the current step.
    pub deadline: Instant,
    /// The time since which the ensemble has been missing from memory. `lost_since` is the same for
    /// a voter that should be serving.
    pub absent_since: Option<Instant>,
    pub lost_since: Option<Instant>,
    /// How long a member can be partitioned before ZooKeeper notices; `None` until it has been
    /// read.
    pub sync_timeout_s: Option<u16>,
    /// The time since which a new pod has been waiting for a node.
    pub unschedulable_since: Option<Timestamp>,
    /// The time since which OpenSaola has been rejecting the spec. The problem's own time restarts
    /// whenever its message changes.
    pub rejected_since: Option<Timestamp>,
    pub holder: &'a str,
    pub id: OperationId,
    pub requested_by: String,
    pub requested_at: Timestamp,
    leader_stats: LeaderStats,
    abort_checked_at: Instant,
}

impl<'a> Run<'a> {
    /// Resumes an operation from its stored progress.
    pub fn new(
        engine: &'a Engine,
        holder: &'a str,
        operation: Operation,
        stop: &'a CancellationToken,
    ) -> Self {
        let leader_stats = LeaderStats::resume(&operation, engine.clock.now());
        let created_uid = operation.steps.iter().find_map(|record| record.created_uid.clone());
        Self {
            engine,
            services: &*engine.services,
            name: operation.row.ensemble,
            plan: Plan { uid: created_uid.unwrap_or(operation.plan.uid), ..operation.plan },
            stop,
            progress: Progress {
                steps: operation.steps,
                longest_leaderless_ms: operation.longest_leaderless_ms,
                elections: operation.elections,
            },
            step_index: 0,
            deadline: Instant::now(),
            absent_since: None,
            lost_since: None,
            sync_timeout_s: None,
            unschedulable_since: None,
            rejected_since: None,
            leader_stats,
            abort_checked_at: Instant::now(),
            holder,
            id: operation.row.id,
            requested_by: operation.row.requested_by,
            requested_at: operation.row.requested_at,
        }
    }

    /// Runs the remaining steps and records the outcome.
    pub async fn finish(&mut self) -> Halt {
        let halt = self.run_steps().await;
        let halt = Box::pin(restore::release_members(self, halt)).await;
        if !matches!(halt, Halt::ShuttingDown | Halt::LeaseLost) {
            cluster_lease::release(self).await;
        }
        self.record_outcome(halt).await
    }

    async fn run_steps(&mut self) -> Halt {
        let mut has_cluster_lease = false;
        for step_index in 0..self.progress.steps.len() {
            self.step_index = step_index;
            if matches!(self.progress.steps[step_index].state, StepState::Done | StepState::Skipped)
            {
                continue;
            }
            if let Err(halt) = self.handle_control_request().await {
                return halt;
            }
            if !has_cluster_lease
                && !self.must_finish_step()
                && let Err(halt) = cluster_lease::acquire(self).await
            {
                return halt;
            }
            has_cluster_lease = true;
            let span = span::step(&self.id, &self.name, step_index + 1);
            if let Err(halt) = self.run_step().instrument(span).await {
                return halt;
            }
        }
        Halt::Succeeded
    }

    /// Returns whether an earlier engine may have left the pods without their StatefulSet, a member
    /// of a stopped ensemble running, or a member with settings of its own. Nothing may end the
    /// operation then.
    fn must_finish_step(&self) -> bool {
        let record = &self.progress.steps[self.step_index];
        matches!(
            record.step,
            Step::RecreateStatefulSet { .. }
                | Step::Adoption(AdoptionStep::Recreate { .. })
                | Step::TryWhileStopped { .. }
                | Step::TrySettings { .. }
        ) && record.state == StepState::Running
    }

    /// Saves the progress and honours a pause or abort request, unless that would leave the
    /// ensemble with two voters.
    async fn handle_control_request(&mut self) -> Result<(), Halt> {
        let request = self.save().await?;
        let can_stop = !self.must_finish_step()
            && (self.step_index == 0 || self.plan.can_pause_after(self.step_index - 1));
        let record = &self.progress.steps[self.step_index];
        let may_be_held = matches!(record.step, Step::Restore(RestoreStep::Hold { .. }))
            && record.started_at.is_some();
        match request {
            Some(ControlRequest::Pause) if can_stop && !may_be_held => Err(Halt::Paused),
            Some(ControlRequest::Abort) if can_stop => Err(Halt::Aborted),
            _ => Ok(()),
        }
    }

    /// Drops `work` on an abort and on shutdown.
    pub async fn until_interrupted<T>(&mut self, work: impl Future<Output = T>) -> Result<T, Halt> {
        let interrupted = async {
            loop {
                self.tick().await?;
                self.check_abort().await?;
            }
        };
        tokio::select! {
            halted = interrupted => halted,
            result = work => Ok(result),
        }
    }

    /// Ends a step that is only waiting for members or volumes, if an abort was requested. That
    /// leaves the ensemble as the step's timeout would.
    ///
    /// A wait for an operator's rollout continues, because the operator would continue too, and the
    /// next operation must not overlap it.
    pub async fn check_abort(&mut self) -> Result<(), Halt> {
        let record = &self.progress.steps[self.step_index];
        let only_waits = matches!(
            record.step,
            Step::RestartMember { .. }
                | Step::SaveMemberData { .. }
                | Step::SaveTenants { .. }
                | Step::ReplaceMember { .. }
                | Step::ExpandClaims { .. }
                | Step::RecoverMembers { .. }
                | Step::TryChange { .. }
                | Step::TrySettings { .. }
                | Step::StartMember { .. }
                | Step::StartAll { .. }
                | Step::AwaitServing { .. }
                | Step::AwaitDeployment { .. }
                | Step::AwaitSettings { .. }
                | Step::Watch { .. }
        );
        // Until a restore has switched, its members can go back to their earlier data.
        let can_undo = matches!(&record.step, Step::Restore(step) if *step != RestoreStep::Switch);
        let can_abort = record.state == StepState::Running
            && (can_undo || only_waits && self.plan.can_pause_after(self.step_index));
        if can_abort && self.abort_checked_at.elapsed() >= ABORT_CHECK_INTERVAL {
            self.abort_checked_at = Instant::now();
            if self.save().await? == Some(ControlRequest::Abort) {
                return Err(Halt::Aborted);
            }
        }
        Ok(())
    }

    async fn run_step(&mut self) -> Result<(), Halt> {
        restart::put_leader_last(self);
        let now = self.engine.clock.now();
        let record = &mut self.progress.steps[self.step_index];
        record.state = StepState::Running;
        record.started_at.get_or_insert(now);
        let step = record.step.clone();
        self.lost_since = None;
        self.unschedulable_since = None;
        self.rejected_since = None;
        self.renew_deadline();
        self.save().await?;
        match step {
            Step::Recheck => data_loss::recheck_and_record(self).await,
            Step::RestartMember { myid, pod, uid, .. } => {
                restart::restart_member(self, myid, &pod, &uid).await
            }
            Step::StartMember { myid, .. } => scale::start_member(self, myid).await,
            Step::GiveVote { .. } => votes::promote(self).await,
            Step::TakeVote { .. } => votes::demote(self).await,
            Step::SetObservers { myids } => super::observers::set(self, &myids).await,
            Step::StopMember { myid, pod } => scale::stop_member(self, myid, &pod).await,
            Step::GrowByOwner { myid, members, .. } => {
                operator_scale::grow(self, myid, members).await
            }
            Step::ShrinkByOwner { myid, pod, members, .. } => {
                operator_scale::shrink(self, myid, &pod, members).await
            }
            Step::DeleteVolume { claim } => scale::delete_volume(self, &claim).await,
            Step::DeleteObject { object, stateful_sets } => {
                delete::delete_object(self, &object, &stateful_sets).await
            }
            Step::RemoveFinalizer { object, finalizer } => {
                delete::remove_finalizer(self, &object, &finalizer).await
            }
            Step::DeleteAuxiliary { secret } => delete::delete_auxiliary(self, secret).await,
            Step::WriteObjects { count } => create::write_objects(self, count).await,
            Step::AwaitServing { voters } => create::await_serving(self, voters).await,
            Step::WriteSettings { object } => settings::write(self, &object).await,
            Step::WritePodTemplate { object } => pods::write(self, &object).await,
            Step::AwaitPods { object } => pods::await_pods(self, &object).await,
            Step::StopAll { members, .. } => stop::stop_all(self, members).await,
            Step::StartAll { members, .. } => stop::start_all(self, members).await,
            Step::Watch { seconds } => {
                create::watch(self, seconds).await?;
                deployment::ensure_complete(self).await
            }
            Step::WriteImage { image, .. } => upgrade::write_image(self, &image).await,
            Step::RestoreImage { image, .. } => repair::restore_image(self, &image).await,
            Step::ClearUpgrade { image, .. } => repair::clear_upgrade(self, &image).await,
            Step::RestoreTemplate { revision, .. } => {
                rollback::restore_template(self, &revision).await
            }
            Step::RestoreSettings { object, changes } => {
                rollback::restore_settings(self, &object, &changes).await
            }
            Step::ReplacePods { pods } if self.plan.is_for_outage() => {
                Box::pin(outage::replace_others(self, &pods)).await
            }
            Step::ReplacePods { pods } => rollback::replace_pods(self, &pods).await,
            Step::TryChange { myid, pod, uid } => {
                Box::pin(outage::try_change(self, myid, &pod, &uid)).await
            }
            Step::TrySettings { object, myid, pod, uid } => {
                Box::pin(outage::try_settings(self, &object, myid, &pod, &uid)).await
            }
            Step::TryWhileStopped { myid, members, .. } => {
                Box::pin(outage::try_while_stopped(self, myid, members)).await
            }
            Step::SaveMemberData { myid, pod } => {
                Box::pin(replace::save_member_data(self, myid, &pod)).await
            }
            Step::SaveTenants { excused, locks_out } => {
                Box::pin(tenants::save(self, &excused, locks_out)).await
            }
            Step::ReplaceMember { lost } => Box::pin(replace::replace_member(self, &lost)).await,
            Step::ExpandClaims { claims, storage } => {
                expand_volumes::expand_claims(self, &claims, &storage).await
            }
            Step::RecoverMembers { pods } => expand_volumes::recover_members(self, &pods).await,
            Step::RecreateStatefulSet { template, storage } => {
                recreate::recreate(
                    self,
                    Change::TemplateSize { template: &template, storage: &storage },
                )
                .await
            }
            Step::Adoption(step) => Box::pin(adopt::run_step(self, &step)).await,
            Step::Security(step) => Box::pin(security::run_step(self, &step)).await,
            Step::Restore(step) => Box::pin(restore::run_step(self, &step)).await,
            Step::AwaitDeployment { version, replicas } => {
                deployment::await_deployment(self, &version, replicas).await
            }
            Step::AwaitSettings { before, replicas } => {
                Box::pin(deployment::await_settings(self, &before, replicas)).await
            }
            Step::TriggerRestart { trigger, pods } => trigger::trigger(self, &trigger, &pods).await,
            Step::AwaitRestart { pods, .. } => trigger::await_restart(self, &pods).await,
            Step::AwaitRollout { version, .. } => rollout::await_rollout(self, &version).await,
        }?;
        let now = self.engine.clock.now();
        let record = &mut self.progress.steps[self.step_index];
        record.state = StepState::Done;
        record.ended_at = Some(now);
        Ok(())
    }

    /// Returns the ensemble's Kubernetes cluster. If the cluster is no longer configured, the
    /// ensemble counts as gone.
    pub fn cluster(&self) -> Result<Arc<Cluster>, Halt> {
        self.engine
            .clusters
            .find(&self.name.cluster)
            .ok_or(Halt::Failed(FailureReason::EnsembleGone))
    }

    /// Returns the failure for a StatefulSet that was changed during the operation.
    pub fn conflict(&self) -> Halt {
        Halt::conflict(format!("StatefulSet {}", self.name.name))
    }

    /// Records the UID of the created ensemble, for this engine and any later one.
    pub fn record_created_uid(&mut self, uid: Uid) {
        self.progress.steps[self.step_index].created_uid = Some(uid.clone());
        self.plan.uid = uid;
    }

    /// Restarts the timeout, for a step or for the next member within it.
    pub fn renew_deadline(&mut self) {
        self.deadline = Instant::now()
            + Duration::from_secs(u64::from(self.engine.config.operation.step_timeout_s));
    }

    /// Fails the step if its deadline has passed.
    pub fn check_deadline(&self, condition: Condition) -> Result<(), Halt> {
        let after_s = self.engine.config.operation.step_timeout_s;
        if Instant::now() < self.deadline {
            Ok(())
        } else {
            Err(Halt::Failed(FailureReason::TimedOut { condition, after_s }))
        }
    }

    /// Saves the progress and returns any pending control request. Waits while Postgres is
    /// unavailable, because nothing may be done without a record.
    pub async fn save(&mut self) -> Result<Option<ControlRequest>, Halt> {
        self.leader_stats.update(&self.engine.state, self.engine.clock, &mut self.progress);
        loop {
            match self.engine.store.save_progress(&self.id, self.holder, &self.progress).await {
                Ok(Lease::Held { control_request: request }) => {
                    self.engine.notify_operations_changed();
                    return Ok(request);
                }
                Ok(Lease::Lost) => return Err(Halt::LeaseLost),
                Err(error) => {
                    warn!(
                        operation.id = %self.id,
                        error = %error,
                        "could not save the progress of operation {}",
                        self.id
                    )
                }
            }
            if self.stop.is_cancelled() {
                return Err(Halt::ShuttingDown);
            }
            sleep(RETRY_DELAY).await;
        }
    }
}

/// The longest leaderless period and the number of elections during an operation. Combines the
/// measurements of previous engines with those that the probes have made since this engine started.
struct LeaderStats {
    name: EnsembleName,
    since: Timestamp,
    longest_before_ms: Option<u64>,
    elections_before: u16,
}

impl LeaderStats {
    /// Continues from the operation's stored measurements.
    fn resume(operation: &Operation, since: Timestamp) -> Self {
        Self {
            name: operation.row.ensemble.clone(),
            since,
            longest_before_ms: operation.longest_leaderless_ms,
            elections_before: operation.elections,
        }
    }

    /// Writes the current measurements to `progress`.
    fn update(&self, state: &FleetState, clock: Clock, progress: &mut Progress) {
        let measured = state.leaders.stats_since(&self.name, self.since, clock.now());
        progress.longest_leaderless_ms = self.longest_before_ms.max(Some(measured.longest_ms));
        progress.elections = self.elections_before.saturating_add(measured.elections);
    }
}
