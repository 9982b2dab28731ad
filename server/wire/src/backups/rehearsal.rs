//! Rehearsals of restores, and their schedule.

use menagerie_model::rehearsal::{self as model, RehearsalStage};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{RequestCause, Time};

/// A restore into a temporary ensemble, which is then removed.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "beganAt": "2027-01-01T09:20:00Z",
        "requestedBy": "mei",
        "into": "alpha/orders/menagerie-rehearsal-1f0c77a2",
        "state": "proven",
        "stage": "ended",
        "operation": "0199c0de-0000-7000-8000-000000000001",
        "point": "2027-01-01T09:19:41.214Z",
        "durationMs": 61000,
        "failure": null,
        "delay": null,
        "hasLeftovers": false
    })
)]
pub struct Rehearsal {
    #[schema(value_type = String, format = DateTime)]
    pub began_at: Time,
    /// The account whose permissions it uses.
    pub requested_by: String,
    /// The temporary ensemble, as `cluster/namespace/name`.
    pub into: String,
    /// `running`, `proven` or `failed`. It is known before the temporary ensemble is removed.
    #[schema(value_type = String)]
    pub state: RehearsalState,
    /// `create`, `restore`, `remove` or `ended`.
    #[schema(value_type = String)]
    pub stage: RehearsalStage,
    /// The restore, or before that the creation.
    pub operation: Option<String>,
    /// The moment that was restored, if it is proven.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub point: Option<Time>,
    /// How long the proven restore took.
    pub duration_ms: Option<u64>,
    /// Why an operation couldn't start. Null if one has failed.
    pub failure: Option<RequestCause>,
    /// Why the next operation hasn't started yet.
    pub delay: Option<RequestCause>,
    /// Whether a deletion has failed or has left the volume, so that a copy of the data remains.
    pub has_leftovers: bool,
}

/// What a rehearsal has shown so far.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum RehearsalState {
    Running,
    Proven,
    Failed,
}

impl From<model::Rehearsal> for Rehearsal {
    fn from(rehearsal: model::Rehearsal) -> Self {
        let state = match rehearsal.proof {
            Some(_) => RehearsalState::Proven,
            None if rehearsal.has_failed() => RehearsalState::Failed,
            None => RehearsalState::Running,
        };
        Self {
            began_at: rehearsal.began_at.into(),
            requested_by: rehearsal.requested_by,
            into: rehearsal.target.to_string(),
            state,
            stage: rehearsal.stage,
            operation: rehearsal.operation.map(|id| id.0),
            point: rehearsal.proof.map(|proof| proof.point.into()),
            duration_ms: rehearsal.proof.map(|proof| proof.duration_ms),
            failure: rehearsal.failure.map(Into::into),
            delay: rehearsal.delay.map(Into::into),
            has_leftovers: rehearsal.has_leftovers,
        }
    }
}

/// A request to rehearse now.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({"namespace": "rehearsals"}))]
pub struct Rehearse {
    /// The namespace of the temporary ensemble. Defaults to the ensemble's own.
    #[serde(default)]
    #[schema(nullable = false)]
    pub namespace: String,
}

/// A change of the rehearsal schedule.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
#[schema(example = json!({"everyDays": 7, "namespace": "rehearsals"}))]
pub struct SetRehearsalSchedule {
    /// 1 to 365.
    pub every_days: u32,
    /// The namespace of the temporary ensembles. Defaults to the ensemble's own.
    #[serde(default)]
    #[schema(nullable = false)]
    pub namespace: String,
}

/// How often an ensemble's restore is rehearsed. All fields are null without a schedule.
#[derive(Default, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "everyDays": 7,
        "namespace": "rehearsals",
        "setBy": "mei",
        "dueAt": "2027-01-08T09:20:00Z"
    })
)]
pub struct RehearsalSchedule {
    pub every_days: Option<u16>,
    pub namespace: Option<String>,
    /// The account whose permissions the rehearsals use. If a token has set the schedule, they also
    /// need that token.
    pub set_by: Option<String>,
    #[schema(value_type = Option<String>, format = DateTime)]
    pub due_at: Option<Time>,
}

impl From<Option<model::RehearsalSchedule>> for RehearsalSchedule {
    fn from(schedule: Option<model::RehearsalSchedule>) -> Self {
        schedule.map_or_else(Self::default, |schedule| Self {
            every_days: Some(schedule.every_days),
            namespace: Some(schedule.namespace),
            set_by: Some(schedule.set_by),
            due_at: Some(schedule.due_at.into()),
        })
    }
}
