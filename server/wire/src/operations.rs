//! Operations and the progress of their steps.

use menagerie_model::{
    actions::ActionKind,
    operations::{
        Check, Condition, ControlRequest, FailureReason, OperationState, StepCount, StepRecord,
        StepState,
    },
};
use menagerie_view::operations::{OperationPage, OperationUndo};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{Plan, Time, language::messages};

/// A summary of an operation.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "id": "0199c0de-0000-7000-8000-000000000001",
        "cluster": "alpha",
        "namespace": "orders",
        "ensemble": "zk-orders",
        "action": "restart",
        "state": "running",
        "stepsDone": 1,
        "steps": 4,
        "askedBy": "mei",
        "askedAt": "2026-11-25T14:02:17Z",
        "endedAt": null
    })
)]
pub struct OperationRow {
    #[schema(example = "0199c0de-0000-7000-8000-000000000001")]
    pub id: String,
    pub cluster: String,
    pub namespace: String,
    pub ensemble: String,
    /// `create`, `scale`, `restart`, `configure`, `pod_template`, `security`, `upgrade`, `repair`,
    /// `replace`, `expand_volumes`, `adopt`, `undo_adoption`, `restore`, `recover`, `stop`, `start`
    /// or `delete`. A data operation has `delete_znode`, `clear_znode`, `copy_znode`, `move_znode`,
    /// `set_znode_acl`, `import_znodes` or `undo_znode_change`. The list is open: expect others.
    #[schema(value_type = String)]
    pub action: ActionKind,
    /// `queued`, `running`, `paused`, `succeeded`, `failed` or `aborted`.
    #[schema(value_type = String)]
    pub state: OperationState,
    /// The number of finished steps.
    pub steps_done: u16,
    pub steps: u16,
    pub asked_by: String,
    #[schema(value_type = String, format = DateTime)]
    pub asked_at: Time,
    #[schema(value_type = Option<String>, format = DateTime)]
    pub ended_at: Option<Time>,
}

impl From<menagerie_model::operations::OperationRow> for OperationRow {
    fn from(row: menagerie_model::operations::OperationRow) -> Self {
        Self {
            id: row.id.0,
            cluster: row.ensemble.cluster,
            namespace: row.ensemble.namespace,
            ensemble: row.ensemble.name,
            action: row.action,
            state: row.state,
            steps_done: row.done,
            steps: row.steps,
            asked_by: row.requested_by,
            asked_at: row.requested_at.into(),
            ended_at: row.ended_at.map(Time::from),
        }
    }
}

/// The details of an operation: what it is waiting for or where it stopped, and every step with its
/// evidence.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "id": "0199c0de-0000-7000-8000-000000000001",
        "cluster": "alpha",
        "namespace": "orders",
        "ensemble": "zk-orders",
        "action": "restart",
        "state": "running",
        "stepsDone": 1,
        "steps": 4,
        "askedBy": "mei",
        "askedAt": "2026-11-25T14:02:17Z",
        "endedAt": null,
        "headline": "Restarting: step 2 of 4",
        "reason": "CHG-1042: new certificates",
        "requestId": "0199c0de0000700080000000000000a1",
        "plan": {
            "cluster": "alpha",
            "namespace": "orders",
            "ensemble": "zk-orders",
            "action": "restart",
            "verdict": "allowed",
            "guards": [{"outcome": "passes", "fact": "All 3 voters serve.", "note": ""}],
            "steps": [{
                "says": "Member 1 · zk-orders-0",
                "quorum": "3 voters, 2 serving, 2 needed, 1 down; survives 0",
                "aboutS": 20
            }],
            "writes": [],
            "fingerprint": "3f1c9a",
            "plannedAt": "2026-11-25T14:02:17Z",
            "lastTime": null
        },
        "progress": [{
            "says": "Member 1 · zk-orders-0",
            "state": "done",
            "startedAt": "2026-11-25T14:02:17Z",
            "endedAt": "2026-11-25T14:02:41Z",
            "checks": [{
                "condition": "synced_with_leader",
                "met": true,
                "evidence": "zk-orders-0 follows, 0 transactions behind",
                "at": "2026-11-25T14:02:17Z"
            }]
        }],
        "wish": null,
        "trouble": null,
        "why": null,
        "startedAt": "2026-11-25T14:02:17Z",
        "longestLeaderlessMs": 400,
        "elections": 1
    })
)]
pub struct Operation {
    #[serde(flatten)]
    pub row: OperationRow,
    /// A one-sentence summary.
    pub headline: String,
    pub reason: String,
    pub request_id: String,
    pub plan: Plan,
    pub progress: Vec<Step>,
    /// The pending control request, if any: `pause`, `continue` or `abort`.
    #[schema(value_type = Option<String>)]
    pub wish: Option<ControlRequest>,
    /// Why the operation failed or stalled: `kubernetes_refused`, `conflict`, `reconfig_refused`,
    /// `timed_out`, `guard_failed`, `ensemble_gone`, `deletion_hangs`, `image_not_pulled`,
    /// `pod_not_placed`, `pod_not_as_written`, `data_lost`, `owner_idle`, `trigger_unheard` or
    /// `restore_failed`. A data operation can also have `data_refused`, or `superseded` if another
    /// operation has taken over its znodes.
    #[schema(value_type = Option<String>)]
    pub trouble: Option<FailureKind>,
    /// A human-readable explanation of `trouble`.
    pub why: Option<String>,
    #[schema(value_type = Option<String>, format = DateTime)]
    pub started_at: Option<Time>,
    /// The longest time without a leader while it ran, in milliseconds.
    pub longest_leaderless_ms: Option<u64>,
    /// The number of leader changes during the operation.
    pub elections: u16,
    /// The number with which to undo its change to znodes. Present once it has ended, for as long
    /// as the caller can undo it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub undo_number: Option<i64>,
}

impl From<OperationPage> for Operation {
    fn from(page: OperationPage) -> Self {
        let operation = page.operation;
        Self {
            headline: (messages().operation.headline)(&operation),
            progress: operation.steps.into_iter().map(Step::from).collect(),
            row: operation.row.into(),
            reason: operation.reason,
            request_id: operation.request_id,
            plan: operation.plan.into(),
            wish: operation.control_request,
            trouble: operation.failure.as_ref().map(FailureKind::from),
            why: operation.failure.as_ref().map(messages().operation.failure),
            started_at: operation.started_at.map(Time::from),
            longest_leaderless_ms: operation.longest_leaderless_ms,
            elections: operation.elections,
            undo_number: page.undo.and_then(OperationUndo::number),
        }
    }
}

/// Why an operation failed or stalled.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum FailureKind {
    KubernetesRefused,
    Conflict,
    ReconfigRefused,
    TimedOut,
    GuardFailed,
    DataLost,
    EnsembleGone,
    OwnerIdle,
    DeletionHangs,
    TriggerUnheard,
    PodNotPlaced,
    PodNotAsWritten,
    ImageNotPulled,
    RestoreFailed,
    DataRefused,
    Superseded,
}

impl From<&FailureReason> for FailureKind {
    fn from(reason: &FailureReason) -> Self {
        match reason {
            FailureReason::KubernetesRefused { .. } => Self::KubernetesRefused,
            FailureReason::Conflict { .. } => Self::Conflict,
            FailureReason::ReconfigRefused { .. } => Self::ReconfigRefused,
            FailureReason::TimedOut { .. } => Self::TimedOut,
            FailureReason::GuardFailed { .. } => Self::GuardFailed,
            FailureReason::DataLost { .. } => Self::DataLost,
            FailureReason::EnsembleGone => Self::EnsembleGone,
            FailureReason::OwnerIdle { .. } => Self::OwnerIdle,
            FailureReason::DeletionHangs { .. } => Self::DeletionHangs,
            FailureReason::TriggerIgnored { .. } => Self::TriggerUnheard,
            FailureReason::PodUnschedulable { .. } => Self::PodNotPlaced,
            FailureReason::PodNotAsWritten { .. } => Self::PodNotAsWritten,
            FailureReason::ImageNotPulled { .. } => Self::ImageNotPulled,
            FailureReason::RestoreFailed { .. } => Self::RestoreFailed,
            FailureReason::DataRefused { .. } => Self::DataRefused,
            FailureReason::Superseded { .. } => Self::Superseded,
        }
    }
}

/// A step and its progress.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "says": "Member 1 · zk-orders-0",
        "state": "done",
        "startedAt": "2026-11-25T14:02:17Z",
        "endedAt": "2026-11-25T14:02:41Z",
        "checks": [{
            "condition": "synced_with_leader",
            "met": true,
            "evidence": "zk-orders-0 follows, 0 transactions behind",
            "at": "2026-11-25T14:02:17Z"
        }]
    })
)]
pub struct Step {
    pub says: String,
    /// `waiting`, `running`, `done`, `failed` or `skipped`.
    #[schema(value_type = String)]
    pub state: StepState,
    #[schema(value_type = Option<String>, format = DateTime)]
    pub started_at: Option<Time>,
    #[schema(value_type = Option<String>, format = DateTime)]
    pub ended_at: Option<Time>,
    pub checks: Vec<Evidence>,
    /// The znodes that a step of a data operation has handled.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub done: Option<u64>,
    /// The znodes that it has to handle, once that is known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub total: Option<u64>,
    /// The seconds left at the recent pace, while it makes progress.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub remaining_s: Option<u32>,
    /// Why it makes no progress, while it waits to try again.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub waiting_for: Option<String>,
}

impl Step {
    /// Says how far a step of a data operation has got.
    pub fn describe_count(&self) -> Option<String> {
        let count =
            StepCount { done: self.done?, total: self.total, remaining_s: self.remaining_s };
        Some((messages().operation.count)(count))
    }
}

impl From<StepRecord> for Step {
    fn from(record: StepRecord) -> Self {
        let count = record.current_count();
        Self {
            says: (messages().plan.step)(&record.step),
            done: count.map(|count| count.done),
            total: count.and_then(|count| count.total),
            remaining_s: count.and_then(|count| count.remaining_s),
            waiting_for: record.current_stall().map(messages().operation.stall),
            state: record.state,
            started_at: record.started_at.map(Time::from),
            ended_at: record.ended_at.map(Time::from),
            checks: record.checks.into_iter().map(Evidence::from).collect(),
        }
    }
}

/// A condition that a step waits for, with its latest observation.
#[derive(Serialize, Deserialize, ToSchema)]
#[schema(
    example = json!({
        "condition": "synced_with_leader",
        "met": true,
        "evidence": "zk-orders-0 follows, 0 transactions behind",
        "at": "2026-11-25T14:02:17Z"
    })
)]
pub struct Evidence {
    /// The condition's identifier.
    #[schema(value_type = String, example = "synced_with_leader")]
    pub condition: Condition,
    pub met: bool,
    /// The observed object versions, responses or roles.
    pub evidence: String,
    #[schema(value_type = String, format = DateTime)]
    pub at: Time,
}

impl From<Check> for Evidence {
    fn from(check: Check) -> Self {
        Self {
            condition: check.condition,
            met: check.met,
            evidence: check.evidence,
            at: check.at.into(),
        }
    }
}
