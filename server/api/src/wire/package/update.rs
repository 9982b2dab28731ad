use menagerie_model::{error::AppError, package};
use serde::Serialize;
use utoipa::ToSchema;

use crate::wire::Problem;

/// A planned or applied update of an OpenSaola ensemble's package.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(example = json!({"from": "zookeeper-1.3.1-1.0.0", "to": "zookeeper-1.3.1-1.0.1", "asked": null, "said": null, "blockedBy": null,
    "plan": "84213", "state": "planned"}))]
pub struct PackageUpdate {
    /// The ensemble's current package.
    pub from: String,
    /// The enabled package.
    pub to: String,
    /// A requested version that OpenSaola has not applied.
    pub asked: Option<String>,
    /// OpenSaola's message about the requested version.
    pub said: Option<String>,
    /// A human-readable reason why the update is blocked.
    pub blocked_by: Option<String>,
    /// The plan's fingerprint. Send it back as `plan` to apply only this exact plan.
    pub plan: String,
    /// `planned` (nothing was written), `done` (applied by OpenSaola) or `waiting` (written, but OpenSaola has not responded yet).
    pub state: &'static str,
}

impl PackageUpdate {
    pub fn new(update: package::PackageUpdate, state: &'static str) -> Self {
        let blocked_by = update.blocker.map(|blocker| Problem::new(&AppError::PackageBlocked { blocker }).detail);
        Self {
            from: update.from,
            to: update.to,
            asked: update.pending_version,
            said: update.message,
            blocked_by,
            plan: update.observed_version,
            state,
        }
    }
}
