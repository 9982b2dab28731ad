//! The error of a rejected form, written to and read from the URL that the rejection redirects to.

use menagerie_model::{
    OperationId,
    backups::BackupBlocker,
    error::AppError,
    form_field::{Field, FieldError},
    moves::MoveBlocker,
    plan::GuardFact,
    self_service::policy::PolicyFact,
    znodes::{ZnodePath, change::ZnodeBlocker},
};
use serde::{Deserialize, Serialize, de::DeserializeOwned};

use super::{Href, query};

/// The maximum length of an upstream error message in a URL.
const MAX_MESSAGE_CHARS: usize = 400;

impl Href {
    /// Returns this URL with a form error and the reason that the user entered.
    pub fn with_problem(&self, problem: &AppError, reason: &str) -> String {
        let mut pairs =
            vec![("problem", problem.into_str().to_owned()), ("reason", reason.to_owned())];
        pairs.extend(problem.operation().map(|id| ("operation", id.to_string())));
        match problem {
            AppError::SignInRefused { tries_left } => pairs.push(("tries", tries_left.to_string())),
            AppError::SignInThrottled { wait_s } | AppError::RateLimited { wait_s } => {
                pairs.push(("wait", wait_s.to_string()))
            }
            AppError::Invalid { field, error } => pairs.push(("fault", to_json(&(field, error)))),
            AppError::OutsideWindow { until } => pairs.push(("fault", to_json(until))),
            AppError::WrongRequestState { state } => pairs.push(("fault", to_json(state))),
            AppError::ApprovalRefused { refusal } => pairs.push(("fault", to_json(refusal))),
            // The forms for an undo and a restore list no checks.
            AppError::Blocked { fact } => {
                if let GuardFact::Policy(check) = &**fact
                    && matches!(check.fact, PolicyFact::Action { .. } | PolicyFact::Unreadable)
                {
                    pairs.push(("fault", to_json(check)));
                }
            }
            AppError::EnsembleUnreachable { name } | AppError::EnsembleRefuses { name } => {
                pairs.push(("fault", to_json(name)))
            }
            AppError::EnsembleTls { name, error } => pairs.push(("fault", to_json(&(name, error)))),
            AppError::NoZnode { path } => pairs.push(("fault", to_json(path))),
            AppError::ZnodeDenied { path, permission } => {
                pairs.push(("fault", to_json(&(path, permission))))
            }
            AppError::BackupBlocked { blocker } => pairs.push(("fault", to_json(blocker))),
            AppError::MoveBlocked { blocker } => pairs.push(("fault", to_json(blocker))),
            AppError::TenantBlocked { blocker } => pairs.push(("fault", to_json(blocker))),
            AppError::ZnodeBlocked { path, blocker } => {
                pairs.push(("fault", to_json(&(path, blocker))))
            }
            AppError::PlatformRefused { message }
            | AppError::KubernetesRefused { message }
            | AppError::OidcRefused { message } => {
                pairs.push(("said", message.chars().take(MAX_MESSAGE_CHARS).collect()))
            }
            AppError::Internal { request_id } => pairs.push(("request", request_id.clone())),
            _ => {}
        }
        let separator = if self.0.contains('?') { '&' } else { '?' };
        format!("{self}{separator}{}", query::encode_pairs(&pairs))
    }
}

fn to_json(details: &impl Serialize) -> String {
    serde_json::to_string(details).unwrap_or_default()
}

/// The query parameters that `Href::with_problem` writes.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct FormError {
    /// The error's `AppError::key`. Empty if there is no error.
    pub problem: String,
    /// The reason that the user entered.
    pub reason: String,
    /// The operation that the error is about.
    pub operation: String,
    /// The remaining sign-in attempts.
    pub tries: String,
    /// The seconds to wait before the next attempt.
    pub wait: String,
    /// The invalid field and its error, or the blocker, as JSON.
    #[serde(rename = "fault")]
    pub details: String,
    /// The error message from Kubernetes, OpenSaola or the identity provider.
    #[serde(rename = "said")]
    pub message: String,
    /// The request ID, as logged.
    pub request: String,
    /// The name entered on the sign-in page.
    pub name: String,
    /// The secret for creating the first administrator.
    #[serde(rename = "first")]
    pub setup_secret: String,
    /// The path to redirect to after signing in.
    pub next: String,
    /// `password` if the sign-in page asks for a new password.
    pub step: String,
    /// The sign-in method of the session that just ended. The provider's session may still be
    /// active.
    #[serde(rename = "left")]
    pub signed_out_of: String,
}

impl FormError {
    /// Returns the error's HTTP status, or `None` if there is no error. The page responds with it,
    /// because the redirect couldn't.
    pub fn status(&self) -> Option<u16> {
        match self.problem.as_str() {
            "" => None,
            "plan_outdated"
            | "busy"
            | "operation_stopped"
            | "blocked"
            | "not_now"
            | "approval_required"
            | "outside_window"
            | "wrong_request_state"
            | "too_many_requests"
            | "last_admin"
            | "package_blocked"
            | "operator_blocked"
            | "znode_blocked"
            | "backup_blocked"
            | "move_blocked"
            | "tenant_blocked"
            | "platform_refused"
            | "nobody_yet" => Some(409),
            "invalid" | "wrong_password" | "package_faults" => Some(422),
            "forbidden" | "znode_denied" | "ensemble_refuses" | "ensemble_tls"
            | "approval_refused" | "not_requester" | "kubernetes_refused" | "account_disabled"
            | "temporary_admin" => Some(403),
            "no_ensemble" | "no_znode" | "no_request" | "no_account" | "no_such_grant"
            | "no_policy" | "no_cluster" | "no_package" | "no_operator" => Some(404),
            "changed" => Some(412),
            "too_large" => Some(413),
            "sign_in_refused" | "signed_out" | "token_refused" | "company_refused" => Some(401),
            "sign_in_slowed" | "too_fast" => Some(429),
            "cannot_record"
            | "backup_store_unavailable"
            | "operation_unseen"
            | "cluster_silent"
            | "ensemble_silent"
            | "clients_unknown"
            | "company_fails" => Some(503),
            "internal" | "not_recorded" => Some(500),
            _ => Some(400),
        }
    }

    /// Returns the value that the error carries.
    pub fn parse_details<T: DeserializeOwned>(&self) -> Option<T> {
        serde_json::from_str(&self.details).ok()
    }

    /// Returns the invalid field and its error.
    pub fn invalid_field(&self) -> Option<(Field, FieldError)> {
        serde_json::from_str(&self.details).ok()
    }

    /// Returns the znode that can't be changed, and the reason.
    pub fn znode_blocker(&self) -> Option<(ZnodePath, ZnodeBlocker)> {
        serde_json::from_str(&self.details).ok()
    }

    /// Returns the reason why a backup, restore or snapshot was refused.
    pub fn backup_blocker(&self) -> Option<BackupBlocker> {
        serde_json::from_str(&self.details).ok()
    }

    pub fn move_blocker(&self) -> Option<MoveBlocker> {
        serde_json::from_str(&self.details).ok()
    }

    /// Returns the operation that the error is about.
    pub fn operation(&self) -> Option<OperationId> {
        (!self.operation.is_empty()).then(|| OperationId(self.operation.clone()))
    }
}
