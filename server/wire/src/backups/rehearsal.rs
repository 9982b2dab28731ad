//! Rehearsals of restores, and their schedule.

use menagerie_model::rehearsal as model;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::RequestCause;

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
    #[schema(format = DateTime)]
    pub began_at: String,
    /// The account whose permissions it uses.
    pub requested_by: String,
    /// The temporary ensemble, as `cluster/namespace/name`.
    pub into: String,
    /// `running`, `proven` or `failed`. It is known before the temporary ensemble is removed.
    pub state: String,
    /// `create`, `restore`, `remove` or `ended`.
    pub stage: String,
    /// The restore, or before that the creation.
    pub operation: Option<String>,
    /// The moment that was restored, if it is proven.
    #[schema(format = DateTime)]
    pub point: Option<String>,
    /// How long the proven restore took.
    pub duration_ms: Option<u64>,
    /// Why an operation couldn't start. Null if one has failed.
    pub failure: Option<RequestCause>,
    /// Why the next operation hasn't started yet.
    pub delay: Option<RequestCause>,
    /// Whether a deletion has failed or has left the volume, so that a copy of the data remains.
    pub has_leftovers: bool,
}

impl From<model::Rehearsal> for Rehearsal {
    fn from(rehearsal: model::Rehearsal) -> Self {
        let state = match rehearsal.proof {
            Some(_) => "proven",
            None if rehearsal.has_failed() => "failed",
            None => "running",
        };
        Self {
            began_at: rehearsal.began_at.rfc3339(),
            requested_by: rehearsal.requested_by,
            into: rehearsal.target.to_string(),
            state: state.into(),
            stage: rehearsal.stage.into_str().into(),
            operation: rehearsal.operation.map(|id| id.0),
            point: rehearsal.proof.map(|proof| proof.point.rfc3339()),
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
    #[schema(format = DateTime)]
    pub due_at: Option<String>,
}

impl From<Option<model::RehearsalSchedule>> for RehearsalSchedule {
    fn from(schedule: Option<model::RehearsalSchedule>) -> Self {
        schedule.map_or_else(Self::default, |schedule| Self {
            every_days: Some(schedule.every_days),
            namespace: Some(schedule.namespace),
            set_by: Some(schedule.set_by),
            due_at: Some(schedule.due_at.rfc3339()),
        })
    }
}
