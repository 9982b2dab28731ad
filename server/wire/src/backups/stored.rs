//! The backups of deleted ensembles, and scans of the store.

use menagerie_model::backups::stored;
use menagerie_view::backups::stored as view;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{JobState, Time};

/// The backups of the deleted ensembles of one name, exact and portable.
#[derive(Serialize, Deserialize, ToSchema)]
#[schema(
    example = json!({
        "ensemble": "alpha/orders/zk",
        "count": 14,
        "bytes": 5852000,
        "newest": "2027-01-01T00:00:31Z",
        "recreated": false,
        "mayStillRun": false
    })
)]
pub struct EarlierBackups {
    /// `cluster/namespace/name`.
    pub ensemble: String,
    pub count: u64,
    pub bytes: u64,
    #[schema(value_type = String, format = DateTime)]
    pub newest: Time,
    /// Whether another ensemble has the name now.
    pub recreated: bool,
    /// Whether its deletion isn't proven, because Menagerie doesn't watch or can't reach the place
    /// where it would run.
    #[serde(rename = "mayStillRun")]
    pub may_still_run: bool,
}

impl From<view::EarlierBackups> for EarlierBackups {
    fn from(earlier: view::EarlierBackups) -> Self {
        let view::EarlierBackups { name, count, bytes, newest, is_recreated, may_still_run } =
            earlier;
        Self {
            ensemble: name.to_string(),
            count,
            bytes,
            newest: newest.into(),
            recreated: is_recreated,
            may_still_run,
        }
    }
}

/// A request to delete the backups of the deleted ensembles of one name.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({"count": 14, "reason": "CHG-88: the service is retired"}))]
pub struct DeleteEarlierBackups {
    /// The `count` from `listEarlierBackups`, as confirmation.
    pub count: u32,
    /// Deletes the backups that were assigned to the present ensemble, instead of the others.
    /// `count` is then their number.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub assigned: bool,
    #[schema(example = "CHG-88: the service is retired")]
    pub reason: String,
}

/// A request to scan the store.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({"scope": "alpha/orders"}))]
pub struct NewStoreScan {
    /// Defaults to `*`.
    #[serde(default)]
    #[schema(nullable = false)]
    pub scope: String,
}

/// A search of the store for exact backups and log segments that the database doesn't list.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "scope": "*",
        "beganAt": "2027-01-01T09:13:58Z",
        "state": "done",
        "backups": 14,
        "segments": 1440,
        "skipped": 0,
        "problems": [],
        "error": null
    })
)]
pub struct StoreScan {
    pub scope: String,
    #[schema(value_type = String, format = DateTime)]
    pub began_at: Time,
    /// `running`, `done` or `failed`.
    #[schema(value_type = String)]
    pub state: JobState,
    /// The backups that were verified and added.
    pub backups: u64,
    /// The log segments that were verified and added.
    pub segments: u64,
    /// The files that weren't added.
    pub skipped: u64,
    /// The reasons for the first 20 of those.
    pub problems: Vec<String>,
    /// Why it failed.
    pub error: Option<String>,
}

impl From<stored::StoreScan> for StoreScan {
    fn from(scan: stored::StoreScan) -> Self {
        let stored::StoreScan { scope, began_at, state, backups, segments, skipped, problems } =
            scan;
        let error = state.failure_reason().map(str::to_owned);
        Self {
            scope: scope.to_string(),
            began_at: began_at.into(),
            state: JobState::from(&state),
            backups,
            segments,
            skipped,
            problems,
            error,
        }
    }
}
