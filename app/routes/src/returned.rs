//! The error of a rejected form, read from the URL that the rejection redirects to.

use menagerie_model::{
    OperationId,
    action::create::{Field, FieldFault},
    backup::BackupObstacle,
    znode::{ZnodePath, change::ZnodeObstacle},
};
use serde::{Deserialize, Serialize};

/// The query parameters that `Href::with_problem` writes.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct Returned {
    /// The error's `AppError::key`. Empty if there is no error.
    pub problem: String,
    /// The reason that the user entered.
    pub reason: String,
    /// The conflicting operation.
    pub operation: String,
    /// The remaining sign-in attempts.
    pub tries: String,
    /// The seconds to wait before the next attempt.
    pub wait: String,
    /// The invalid field and its error, or the blocker, as JSON.
    pub fault: String,
    /// The error message from Kubernetes, OpenSaola or the identity provider.
    pub said: String,
    /// The request ID, as logged.
    pub request: String,
    /// The name entered on the sign-in page.
    pub name: String,
    /// The secret for creating the first administrator.
    pub first: String,
    /// The path to redirect to after signing in.
    pub next: String,
    /// The sign-in method of the session that just ended. The provider's session may still be active.
    pub left: String,
}

impl Returned {
    /// Returns the error's HTTP status, or `None` if there is no error. The page responds with it, because the redirect couldn't.
    pub fn status(&self) -> Option<u16> {
        match self.problem.as_str() {
            "" => None,
            "plan_outdated" | "busy" | "blocked" | "not_now" | "last_admin" | "package_blocked" | "operator_blocked" | "znode_blocked"
            | "backup_blocked" | "platform_refused" | "nobody_yet" => Some(409),
            "invalid" | "wrong_password" | "package_faults" => Some(422),
            "forbidden" | "kubernetes_refused" | "account_disabled" => Some(403),
            "no_ensemble" | "no_account" | "no_such_grant" | "no_cluster" | "no_package" | "no_operator" => Some(404),
            "too_large" => Some(413),
            "sign_in_refused" | "signed_out" | "token_refused" | "company_refused" => Some(401),
            "sign_in_slowed" => Some(429),
            "cannot_record" | "cluster_silent" | "company_fails" => Some(503),
            "internal" => Some(500),
            _ => Some(400),
        }
    }

    /// Returns the invalid field and its error.
    pub fn invalid(&self) -> Option<(Field, FieldFault)> {
        serde_json::from_str(&self.fault).ok()
    }

    /// Returns the znode that can't be changed, and the reason.
    pub fn znode(&self) -> Option<(ZnodePath, ZnodeObstacle)> {
        serde_json::from_str(&self.fault).ok()
    }

    /// Returns the reason why a backup, restore or snapshot was refused.
    pub fn backup(&self) -> Option<BackupObstacle> {
        serde_json::from_str(&self.fault).ok()
    }

    /// Returns the conflicting operation.
    pub fn operation(&self) -> Option<OperationId> {
        (!self.operation.is_empty()).then(|| OperationId(self.operation.clone()))
    }
}
