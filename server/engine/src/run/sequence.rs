//! Runs an operation's steps in order, and handles pause and abort requests.

use std::time::Duration;

use menagerie_core::span;
use menagerie_model::{
    actions::{adoption::AdoptionStep, restore::RestoreStep},
    operations::{ControlRequest, StepState},
    plan::Step,
};
use tokio::time::Instant;
use tracing::Instrument;

use super::Run;
use crate::{cluster_lease, data, halt::Halt, restore};

const ABORT_CHECK_INTERVAL: Duration = Duration::from_secs(2);

impl Run<'_> {
    /// Runs the remaining steps and records the outcome.
    pub async fn finish(&mut self) -> Halt {
        let halt = self.run_steps().await;
        let halt = Box::pin(restore::release_members(self, halt)).await;
        let halt = Box::pin(data::clean_up(self, halt)).await;
        if self.locks_members() && !matches!(halt, Halt::ShuttingDown | Halt::LeaseLost) {
            cluster_lease::release(self).await;
        }
        self.record_outcome(halt).await
    }

    fn locks_members(&self) -> bool {
        self.plan.intent.data().is_none()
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
                && self.locks_members()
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
        let can_stop_waiting = only_waits && self.plan.can_pause_after(self.step_index);
        let can_abort = record.state == StepState::Running && (can_undo || can_stop_waiting);
        if can_abort && self.abort_checked_at.elapsed() >= ABORT_CHECK_INTERVAL {
            self.abort_checked_at = Instant::now();
            if self.save().await? == Some(ControlRequest::Abort) {
                return Err(Halt::Aborted);
            }
        }
        Ok(())
    }
}
