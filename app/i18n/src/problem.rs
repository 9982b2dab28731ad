//! Messages for errors and invalid fields: the problem, its consequence and the next step.

use menagerie_model::{
    OperationId, Role,
    error::AppError,
    form_field::{Field, FieldError},
    self_service::policy::PolicyCheck,
};
use menagerie_routes::FormError;

/// An error as it is shown to the user.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ProblemText {
    pub message: String,
    /// The consequence and the recommended action.
    pub advice: String,
}

pub struct ProblemMessages {
    pub describe: fn(&AppError) -> ProblemText,
    /// Explains why a form was rejected. Returns `None` if it was not.
    pub form_error: fn(&FormError) -> Option<ProblemText>,
    /// A link that is offered after an error, as are the next three fields.
    pub sign_in: &'static str,
    pub see_operation: &'static str,
    pub open_parent: &'static str,
    pub request: &'static str,
    /// The advice if a token's role denies what its account may do.
    pub token_limited: fn(Role) -> String,
    pub field_error: fn(Field, &FieldError) -> String,
    pub field: fn(Field) -> &'static str,
}

/// The reason that a form was rejected.
pub(crate) enum Rejection {
    /// An error that the URL describes in full. For the other variants, it carries only the kind.
    Error(Box<AppError>),
    Blocked,
    Incomplete,
    Forbidden,
    OperatorChanged,
    PackageChanged,
    ClusterUnreachable,
    EnsembleGone,
}

impl Rejection {
    /// Returns `None` if the form was not rejected.
    pub(crate) fn parse(form: &FormError) -> Option<Self> {
        let number = |text: &str| text.parse().unwrap_or(0);
        let operation = || OperationId(form.operation.clone());
        let error = match form.problem.as_str() {
            "" => return None,
            "sign_in_refused" => {
                AppError::SignInRefused { tries_left: number(&form.tries).try_into().unwrap_or(0) }
            }
            "sign_in_slowed" => AppError::SignInThrottled { wait_s: number(&form.wait) },
            "sign_in_insecure" => AppError::SignInInsecure,
            "nobody_yet" => AppError::SetupRequired,
            "company_fails" => AppError::OidcUnavailable,
            "company_refused" => AppError::OidcRefused { message: form.message.clone() },
            "sign_in_forgotten" => AppError::SignInExpired,
            "account_disabled" => AppError::AccountDisabled,
            "token_refused" => AppError::TokenRefused,
            "plan_outdated" => AppError::PlanOutdated,
            "busy" => AppError::Busy { operation: operation() },
            "operation_stopped" => AppError::OperationStopped { operation: operation() },
            "operation_unseen" => AppError::OperationUnseen { operation: operation() },
            "approval_required" => AppError::ApprovalRequired,
            "outside_window" => AppError::OutsideWindow { until: form.parse_details() },
            "no_request" => AppError::NoRequest { id: String::new() },
            "wrong_request_state" => form
                .parse_details()
                .map_or(AppError::BadRequest, |state| AppError::WrongRequestState { state }),
            "approval_refused" => form
                .parse_details()
                .map_or(AppError::BadRequest, |refusal| AppError::ApprovalRefused { refusal }),
            "not_requester" => AppError::NotRequester,
            "too_many_requests" => {
                AppError::TooManyRequests { max: menagerie_model::requests::MAX_OPEN_PER_ACCOUNT }
            }
            "not_now" => AppError::InvalidState,
            "not_in_kubernetes" => AppError::NotInKubernetes,
            "cannot_record" => AppError::CannotRecord,
            "backup_store_unavailable" => AppError::BackupStoreUnavailable,
            "not_recorded" => AppError::NotRecorded,
            "internal" => AppError::Internal { request_id: form.request.clone() },
            "signed_out" => AppError::SignedOut,
            "blocked" => match form.parse_details::<PolicyCheck>() {
                Some(check) => check.into_error(),
                None => return Some(Self::Blocked),
            },
            "invalid" => match form.invalid_field() {
                Some((field, error)) => AppError::Invalid { field, error },
                None => return Some(Self::Incomplete),
            },
            "forbidden" => return Some(Self::Forbidden),
            "temporary_admin" => AppError::TemporaryAdmin,
            "last_admin" => AppError::LastAdmin,
            "wrong_password" => AppError::WrongPassword,
            "platform_refused" => AppError::PlatformRefused { message: form.message.clone() },
            "kubernetes_refused" => AppError::KubernetesRefused { message: form.message.clone() },
            "operator_blocked" | "no_operator" => return Some(Self::OperatorChanged),
            "package_blocked" | "package_faults" | "no_package" | "no_cluster" => {
                return Some(Self::PackageChanged);
            }
            "too_large" => AppError::TooLarge,
            "move_blocked" => form
                .move_blocker()
                .map_or(AppError::BadRequest, |blocker| AppError::MoveBlocked { blocker }),
            "tenant_blocked" => form
                .parse_details()
                .map_or(AppError::BadRequest, |blocker| AppError::TenantBlocked { blocker }),
            "backup_blocked" => form
                .backup_blocker()
                .map_or(AppError::BadRequest, |blocker| AppError::BackupBlocked { blocker }),
            "znode_blocked" => match form.znode_blocker() {
                Some((path, blocker)) => AppError::ZnodeBlocked { path, blocker },
                None => AppError::BadRequest,
            },
            "ensemble_silent" => form
                .parse_details()
                .map_or(AppError::BadRequest, |name| AppError::EnsembleUnreachable { name }),
            "ensemble_refuses" => form
                .parse_details()
                .map_or(AppError::BadRequest, |name| AppError::EnsembleRefuses { name }),
            "ensemble_tls" => form.parse_details().map_or(AppError::BadRequest, |(name, error)| {
                AppError::EnsembleTls { name, error }
            }),
            "no_znode" => {
                form.parse_details().map_or(AppError::BadRequest, |path| AppError::NoZnode { path })
            }
            "znode_denied" => {
                form.parse_details().map_or(AppError::BadRequest, |(path, permission)| {
                    AppError::ZnodeDenied { path, permission }
                })
            }
            "changed" => AppError::Changed,
            "too_fast" => AppError::RateLimited { wait_s: number(&form.wait) },
            "no_account" => AppError::NoAccount,
            "no_policy" => AppError::NoPolicy,
            "no_such_grant" => AppError::NoSuchGrant,
            "cluster_silent" => return Some(Self::ClusterUnreachable),
            "no_ensemble" => return Some(Self::EnsembleGone),
            _ => AppError::BadRequest,
        };
        Some(Self::Error(Box::new(error)))
    }
}

pub(crate) fn delete_command(namespace: &str, objects: &[String]) -> String {
    format!("kubectl delete --ignore-not-found -n {namespace} {}", objects.join(" "))
}

#[cfg(test)]
mod tests {
    use menagerie_model::{
        EnsembleName,
        znodes::{AclPermission, ZnodePath},
    };

    use super::*;

    #[test]
    fn errors_of_an_ensemble_survive_the_redirect() {
        let name = EnsembleName::new("alpha", "orders", "zk");
        let path = ZnodePath::parse("/a b&c").unwrap();
        for error in [
            AppError::EnsembleUnreachable { name: name.clone() },
            AppError::EnsembleRefuses { name: name.clone() },
            AppError::NoZnode { path: path.clone() },
            AppError::ZnodeDenied { path, permission: AclPermission::Delete },
            AppError::RateLimited { wait_s: 20 },
            AppError::Changed,
            AppError::Busy { operation: OperationId("op-1".into()) },
            AppError::OperationStopped { operation: OperationId("op-1".into()) },
            AppError::OperationUnseen { operation: OperationId("op-1".into()) },
        ] {
            let url = menagerie_routes::import_znodes(&name).with_problem(&error, "");
            let form: FormError = menagerie_routes::parse_query(url.split_once('?').unwrap().1);
            assert!(
                matches!(
                    Rejection::parse(&form),
                    Some(Rejection::Error(parsed)) if *parsed == error
                ),
                "{url}"
            );
            assert_eq!(form.status(), Some(error.status()), "{url}");
        }
    }
}
