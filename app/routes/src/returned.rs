//! What a form was refused for, read from the address that the refusal led back to.

use menagerie_model::{
    OperationId,
    action::create::{Field, FieldFault},
    backup::BackupObstacle,
    znode::{ZnodePath, change::ZnodeObstacle},
};
use serde::{Deserialize, Serialize};

/// The fields that `Address::with_problem` writes.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct Returned {
    /// The problem's kind, as `AppError::key` says it; empty where nothing went wrong.
    pub problem: String,
    /// What was typed as the reason.
    pub reason: String,
    /// The operation in the way.
    pub operation: String,
    /// Tries left to sign in.
    pub tries: String,
    /// Seconds to wait before the next one.
    pub wait: String,
    /// The field that is wrong, and how, as JSON.
    pub fault: String,
    /// What others said.
    pub said: String,
    /// The request, as in the log.
    pub request: String,
    /// The name that was typed to sign in.
    pub name: String,
    /// The secret by which the first administrator is made.
    pub first: String,
    /// Where to go after signing in.
    pub next: String,
    /// What a session came from that has just ended here, and may go on there.
    pub left: String,
}

impl Returned {
    /// The HTTP status of the page that says it: that of the refusal itself, as a redirect cannot carry it. None where nothing went wrong.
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

    /// The field that is wrong, and how.
    pub fn invalid(&self) -> Option<(Field, FieldFault)> {
        serde_json::from_str(&self.fault).ok()
    }

    /// The znode that cannot be changed, and why.
    pub fn znode(&self) -> Option<(ZnodePath, ZnodeObstacle)> {
        serde_json::from_str(&self.fault).ok()
    }

    /// Why there is no backup, restore or snapshot.
    pub fn backup(&self) -> Option<BackupObstacle> {
        serde_json::from_str(&self.fault).ok()
    }

    /// The operation in the way.
    pub fn operation(&self) -> Option<OperationId> {
        (!self.operation.is_empty()).then(|| OperationId(self.operation.clone()))
    }
}
