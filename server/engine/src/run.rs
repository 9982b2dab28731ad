//! A running operation, as its steps see it.

mod dispatch;
mod record;
mod sequence;

use std::{sync::Arc, time::Duration};

use menagerie_kubernetes::Cluster;
use menagerie_model::{
    EnsembleName, Operation, OperationId, Timestamp, Uid,
    operations::{Condition, FailureReason},
    plan::Plan,
};
use menagerie_store::Progress;
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;

use self::record::LeaderStats;
use super::{Engine, halt::Halt, services::Services};

/// The delay between attempts to reach Postgres. The heartbeat decides when the outage has lasted
/// too long.
pub(super) const RETRY_DELAY: Duration = Duration::from_secs(1);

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
}
