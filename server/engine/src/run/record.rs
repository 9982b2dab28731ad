//! Records an operation's progress, and how the work on it stopped. Completed work is never
//! reported as failed just because recording it was delayed.

use backon::{ConstantBuilder, Retryable};
use futures::TryFutureExt;
use menagerie_core::{clock::Clock, error::LogError};
use menagerie_model::{
    EnsembleName, Operation, Timestamp,
    operations::{ControlRequest, OperationState, StepState},
    plan::Step,
};
use menagerie_state::FleetState;
use menagerie_store::{Lease, Leaseholder, OperationOutcome, Progress};
use tokio::time::sleep;
use tracing::warn;

use super::{RETRY_DELAY, Run};
use crate::{Engine, halt::Halt};

/// The state for writes under the operation's lease. Steps reach it only through [`Run::save`].
pub(super) struct Recorder<'a> {
    engine: &'a Engine,
    holder: &'a str,
    leader_stats: LeaderStats,
}

impl<'a> Recorder<'a> {
    pub(super) fn new(engine: &'a Engine, holder: &'a str, operation: &Operation) -> Self {
        Self { engine, holder, leader_stats: LeaderStats::resume(operation, engine.clock.now()) }
    }
}

impl Run<'_> {
    pub fn leaseholder(&self) -> Leaseholder {
        Leaseholder { operation: self.id.clone(), holder: self.recorder.holder.to_owned() }
    }

    /// Saves the progress and returns any pending control request. Waits while Postgres is
    /// unavailable, because nothing may be done without a record.
    pub async fn save(&mut self) -> Result<Option<ControlRequest>, Halt> {
        self.recorder.leader_stats.update(self.state, self.clock, &mut self.progress);
        loop {
            match self.store.save_progress(&self.id, self.recorder.holder, &self.progress).await {
                Ok(Lease::Held { control_request: request }) => {
                    self.recorder.engine.notify_operations_changed();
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

    /// Retries until the outcome is recorded or the lease is lost. In the latter case, the next
    /// engine finds every step as it is.
    pub(super) async fn record_outcome(&mut self, halt: Halt) -> Halt {
        let now = self.clock.now();
        if let Some(record) = self.progress.steps.get_mut(self.step_index) {
            match &halt {
                Halt::Failed(_) => {
                    record.state = StepState::Failed;
                    record.ended_at = Some(now);
                }
                Halt::Aborted if record.state == StepState::Running => {
                    record.state = StepState::Failed;
                    record.ended_at = Some(now);
                }
                // The step will restart with its checks. Its evidence so far stays on the page.
                Halt::Blocked(_) => record.state = StepState::Waiting,
                Halt::Paused if matches!(record.step, Step::Data(_)) => {
                    record.state = StepState::Waiting
                }
                _ => {}
            }
        }
        if !matches!(halt, Halt::LeaseLost | Halt::ShuttingDown)
            && let Err(halt) = self.save().await
        {
            return halt;
        }
        let backoff = ConstantBuilder::new().with_delay(RETRY_DELAY).without_max_times();
        let attempt = || {
            self.write_outcome(&halt).inspect_err(|error| {
                warn!(
                    operation.id = %self.id,
                    error = %error,
                    "could not record how operation {} stopped",
                    self.id
                )
            })
        };
        let Ok(Lease::Held { .. }) = attempt.retry(backoff).await else { return Halt::LeaseLost };
        self.count_outcome(&halt);
        halt
    }

    fn count_outcome(&self, halt: &Halt) {
        let state = match halt {
            Halt::Succeeded => OperationState::Succeeded,
            Halt::Failed(_) => OperationState::Failed,
            Halt::Aborted => OperationState::Aborted,
            Halt::Paused
            | Halt::Blocked(_)
            | Halt::Deferred(_)
            | Halt::ShuttingDown
            | Halt::LeaseLost => return,
        };
        self.recorder.engine.metrics.record_operation_end(self.plan.intent.action(), state);
    }

    async fn write_outcome(&self, halt: &Halt) -> menagerie_store::Result<Lease> {
        let store = self.store;
        let holder = self.recorder.holder;
        let now = self.clock.now();
        let outcome = match halt {
            Halt::LeaseLost => return Ok(Lease::Lost),
            Halt::ShuttingDown => {
                // One attempt is enough, because a lease that isn't released expires.
                store
                    .save_progress(&self.id, holder, &self.progress)
                    .await
                    .ok_or_warn("could not save the progress before shutting down");
                store
                    .release_lease(&self.id, holder)
                    .await
                    .ok_or_warn("could not release the lease before shutting down");
                return Ok(Lease::Held { control_request: None });
            }
            Halt::Deferred(delay) => return store.defer_operation(&self.id, holder, *delay).await,
            Halt::Paused => return store.pause_operation(&self.id, holder, None).await,
            Halt::Blocked(failure) => {
                return store.pause_operation(&self.id, holder, Some(failure)).await;
            }
            Halt::Succeeded => OperationOutcome::Succeeded,
            Halt::Aborted => OperationOutcome::Aborted,
            Halt::Failed(failure) => OperationOutcome::Failed(failure.clone()),
        };
        store.finish(&self.id, holder, &outcome, &self.progress, now).await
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
