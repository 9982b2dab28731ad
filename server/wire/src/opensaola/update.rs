//! Updates of an ensemble's package.

use menagerie_model::{error::AppError, opensaola};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{ChangeState, Problem, actions::plan::PolicyDecision};

/// A planned or applied update of an OpenSaola ensemble's package.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "from": "zookeeper-1.3.1-1.0.0",
        "to": "zookeeper-1.3.1-1.0.1",
        "asked": null,
        "said": null,
        "blockedBy": null,
        "plan": "84213",
        "state": "planned"
    })
)]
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
    /// `planned` (nothing was written), `done` (applied by OpenSaola) or `waiting` (written, but
    /// OpenSaola has not responded yet).
    #[schema(value_type = String)]
    pub state: ChangeState,
    /// What the policies say, in a dry run. Absent without a policy.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub policy: Option<PolicyDecision>,
}

impl PackageUpdate {
    pub fn new(update: opensaola::PackageUpdate, state: ChangeState) -> Self {
        let blocked_by = update
            .blocker
            .map(|blocker| Problem::new(&AppError::PackageBlocked { blocker }).detail);
        Self {
            from: update.from,
            to: update.to,
            asked: update.pending_version,
            said: update.message,
            blocked_by,
            plan: update.observed_version,
            state,
            policy: update.policy.map(PolicyDecision::from),
        }
    }
}

/// A request to update an ensemble's package.
#[derive(Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
#[schema(
    example = json!({"takeBack": false, "reason": "CHG-1052: the newest package", "plan": "84213"})
)]
pub struct ChangePackage {
    /// Withdraw a requested version that OpenSaola has not applied.
    #[serde(default)]
    #[schema(nullable = false)]
    pub take_back: bool,
    /// The reason for the audit log; at most 500 characters. Optional in a dry run.
    #[serde(default)]
    #[schema(example = "CHG-1052: the newest package", nullable = false)]
    pub reason: String,
    /// The `plan` value from a dry run. If set, the request fails if the plan has changed.
    pub plan: Option<String>,
}
