//! Moves of an ensemble's znodes into another.

use menagerie_model::{
    moves::{self as model, MoveStage},
    plan::GuardOutcome,
};
use menagerie_view::{ensemble::client::Connected, moves as view};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{RequestCause, Time, language::messages};

/// A move to begin or to check.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
#[schema(example = json!({"into": "alpha/billing/zk", "reason": "Leaving the virtual machines"}))]
pub struct NewMove {
    /// An empty ensemble that Menagerie created or adopted, as `cluster/namespace/name`.
    pub into: String,
    /// Copy as a client, which resets times and most versions, and makes containers and TTL znodes
    /// persistent. Without it, a move that can't be exact is refused.
    #[serde(default)]
    pub with_counters: bool,
    /// For the audit log. A check needs none.
    #[serde(default)]
    pub reason: String,
}

/// How a move would copy, and how its target compares with its source.
#[derive(Serialize, Deserialize, ToSchema)]
#[schema(example = json!({"method": "exact", "explanation": "The copy is exact.", "checks": []}))]
pub struct MovePlan {
    /// `exact` or `counters`.
    #[schema(value_type = String)]
    pub method: MoveMethod,
    /// Why, and what that keeps.
    pub explanation: String,
    pub checks: Vec<MoveCheck>,
}

/// How a move copies.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum MoveMethod {
    Exact,
    Counters,
}

impl From<model::MoveMethod> for MoveMethod {
    fn from(method: model::MoveMethod) -> Self {
        match method {
            model::MoveMethod::Exact => Self::Exact,
            model::MoveMethod::Counters(_) => Self::Counters,
        }
    }
}

/// One comparison of a move's target with its source.
#[derive(Serialize, Deserialize, ToSchema)]
#[schema(
    example = json!({
        "outcome": "warns",
        "message": "tickTime is 2000 on the target, and 3000 on the source."
    })
)]
pub struct MoveCheck {
    /// `blocks`, `warns` or `passes`.
    #[schema(value_type = String)]
    pub outcome: GuardOutcome,
    pub message: String,
}

impl From<view::MovePlan> for MovePlan {
    fn from(plan: view::MovePlan) -> Self {
        let text = &messages().moves;
        let checks = plan.checks.iter().map(|check| MoveCheck {
            outcome: check.outcome,
            message: (text.fact)(&check.fact).join(" "),
        });
        Self {
            method: plan.method.into(),
            explanation: (text.method)(plan.method).join(" "),
            checks: checks.collect(),
        }
    }
}

/// A move of an ensemble's znodes into another.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "source": "by_address/billing/zk",
        "into": "alpha/billing/zk",
        "beganAt": "2027-01-04T09:20:00Z",
        "requestedBy": "mei",
        "method": "counters",
        "stage": "rehearsing",
        "progress": 81500,
        "rehearsal": null,
        "copy": null,
        "operation": null,
        "failure": null,
        "clientsToRestart": [],
        "connected": null,
        "connectString": null
    })
)]
pub struct Move {
    pub source: String,
    pub into: String,
    #[schema(value_type = String, format = DateTime)]
    pub began_at: Time,
    pub requested_by: String,
    /// `exact` or `counters`.
    #[schema(value_type = String)]
    pub method: MoveMethod,
    /// `rehearsing`, `waiting`, `copying`, `switching`, `done` or `cancelled`.
    #[schema(value_type = String)]
    pub stage: MoveStage,
    /// The znodes that the running pass over the source has read.
    pub progress: u64,
    /// The last rehearsal that succeeded. It took as long as the copy is expected to.
    pub rehearsal: Option<TimedCopy>,
    /// The copy after which both trees were equal.
    pub copy: Option<TimedCopy>,
    /// The newest restore of an exact move.
    pub operation: Option<String>,
    /// Why the last rehearsal or copy failed, or why the move couldn't be finished.
    pub failure: Option<RequestCause>,
    /// Up to 100 workloads and addresses that were seen on the source.
    pub clients_to_restart: Vec<String>,
    /// The source's clients now. Only `listMoves` lists them, in the stages `waiting` and
    /// `switching`.
    pub connected: Option<ConnectedClients>,
    /// The target's, with the source's chroot, once both trees are equal. It works inside the
    /// target's Kubernetes cluster.
    pub connect_string: Option<String>,
}

/// A rehearsal or a copy that succeeded.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({"endedAt": "2027-01-04T09:21:10Z", "durationMs": 14200, "znodes": 200_000})
)]
pub struct TimedCopy {
    #[schema(value_type = String, format = DateTime)]
    pub ended_at: Time,
    pub duration_ms: u64,
    /// The source's persistent znodes.
    pub znodes: u64,
}

/// The clients that are connected, without Menagerie.
#[derive(Serialize, Deserialize, ToSchema)]
#[schema(example = json!({"names": ["billing/kafka", "10.0.0.7"], "complete": true}))]
pub struct ConnectedClients {
    /// Workloads as `namespace/name`, and IP addresses.
    pub names: Vec<String>,
    /// If false, there may be others.
    pub complete: bool,
}

impl From<Connected> for ConnectedClients {
    fn from(connected: Connected) -> Self {
        Self {
            names: connected.clients.into_iter().map(|client| client.name).collect(),
            complete: connected.is_complete,
        }
    }
}

impl From<model::TimedCopy> for TimedCopy {
    fn from(copy: model::TimedCopy) -> Self {
        Self { ended_at: copy.ended_at.into(), duration_ms: copy.duration_ms, znodes: copy.znodes }
    }
}

impl From<view::MoveStatus> for Move {
    fn from(
        view::MoveStatus { state, progress, connected, connect_string, .. }: view::MoveStatus,
    ) -> Self {
        Self {
            source: state.source.to_string(),
            into: state.target.to_string(),
            began_at: state.began_at.into(),
            requested_by: state.requested_by,
            method: state.method.into(),
            stage: state.stage,
            progress,
            rehearsal: state.rehearsal.map(Into::into),
            copy: state.copy.map(Into::into),
            operation: state.operation.map(|id| id.0),
            failure: state.failure.map(Into::into),
            clients_to_restart: state.clients,
            connected: connected.map(Into::into),
            connect_string,
        }
    }
}
