//! A running operation, as its steps see it.

mod dispatch;
mod record;
mod sequence;

use std::{sync::Arc, time::Duration};

use menagerie_core::{clock::Clock, config::OperationConfig};
use menagerie_kubernetes::{Cluster, Clusters};
use menagerie_model::{
    EnsembleName, Operation, OperationId, Timestamp, Uid,
    operations::{Condition, FailureReason},
    plan::Plan,
};
use menagerie_state::FleetState;
use menagerie_store::{Progress, Store};
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;

use self::record::Recorder;
use super::{Engine, halt::Halt, services::Services};

/// The delay between attempts to reach Postgres. The heartbeat decides when the outage has lasted
/// too long.
pub(super) const RETRY_DELAY: Duration = Duration::from_secs(1);

/// A running operation. Its public fields are all that a step may touch.
pub(super) struct Run<'a> {
    pub config: &'a OperationConfig,
    /// How long saving or restoring an ensemble's data may take.
    pub backup_timeout_s: u32,
    pub clock: Clock,
    pub store: &'a Store,
    pub clusters: &'a Clusters,
    pub state: &'a FleetState,
    pub services: &'a dyn Services,
    pub stop: &'a CancellationToken,

    pub id: OperationId,
    pub name: EnsembleName,
    pub plan: Plan,
    pub reason: String,
    pub requested_by: String,
    pub requested_at: Timestamp,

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

    recorder: Recorder<'a>,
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
        let recorder = Recorder::new(engine, holder, &operation);
        let created_uid = operation.steps.iter().find_map(|record| record.created_uid.clone());
        Self {
            config: &engine.config.operation,
            backup_timeout_s: u32::from(engine.config.backup.max_minutes) * 60,
            clock: engine.clock,
            store: &engine.store,
            clusters: &engine.clusters,
            state: &engine.state,
            services: &*engine.services,
            stop,
            id: operation.row.id,
            name: operation.row.ensemble,
            plan: Plan { uid: created_uid.unwrap_or(operation.plan.uid), ..operation.plan },
            reason: operation.reason,
            requested_by: operation.row.requested_by,
            requested_at: operation.row.requested_at,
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
            recorder,
            abort_checked_at: Instant::now(),
        }
    }

    /// Returns the ensemble's Kubernetes cluster. If the cluster is no longer configured, the
    /// ensemble counts as gone.
    pub fn cluster(&self) -> Result<Arc<Cluster>, Halt> {
        self.clusters.find(&self.name.cluster).ok_or(Halt::Failed(FailureReason::EnsembleGone))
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
        self.deadline = Instant::now() + Duration::from_secs(u64::from(self.config.step_timeout_s));
    }

    /// Fails the step if its deadline has passed.
    pub fn check_deadline(&self, condition: Condition) -> Result<(), Halt> {
        let after_s = self.config.step_timeout_s;
        if Instant::now() < self.deadline {
            Ok(())
        } else {
            Err(Halt::Failed(FailureReason::TimedOut { condition, after_s }))
        }
    }
}
