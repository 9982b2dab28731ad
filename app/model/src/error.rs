//! Errors that a user can act on. The underlying causes are only logged, under the request ID.

use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;

use crate::{
    EnsembleName, OperationId, Permission, Timestamp,
    access::{TlsError, Verb},
    backups::BackupBlocker,
    form_field::{Field, FieldError},
    move_blocker::MoveBlocker,
    opensaola::{PackageBlocker, PackageError, operator::OperatorBlocker},
    plan::GuardFact,
    self_service::{
        policy::{PolicyCheck, PolicyDecision, PolicyFact},
        request_state::{ApprovalRefusal, RequestState},
    },
    tenants::TenantBlocker,
    znodes::{AclPermission, PathError, ZnodePath, change::ZnodeBlocker},
};

/// A user-facing error. The messages are in the catalogue.
///
/// Errors that only occur when a plan is confirmed reach its page through the URL. The browser
/// never deserialises those variants, so the wasm build omits the code for it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error, IntoStaticStr)]
#[serde(rename_all = "snake_case")]
#[error("{self:?}")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum AppError {
    /// No user is signed in.
    SignedOut,
    /// Wrong name or password. Throttling starts after `tries_left` more attempts.
    SignInRefused {
        tries_left: u8,
    },
    /// Too many sign-in attempts.
    #[serde(rename = "sign_in_slowed")]
    #[strum(serialize = "sign_in_slowed")]
    SignInThrottled {
        wait_s: u32,
    },
    /// The request used plain HTTP, so the browser would drop the HTTPS-only session cookie.
    SignInInsecure,
    /// The identity provider is unreachable or sent an invalid response.
    #[serde(rename = "company_fails")]
    #[strum(serialize = "company_fails")]
    OidcUnavailable,
    /// The identity provider refused the sign-in with this message.
    #[serde(rename = "company_refused")]
    #[strum(serialize = "company_refused")]
    OidcRefused {
        #[serde(rename = "said")]
        message: String,
    },
    /// The sign-in started too long ago or in another browser.
    #[serde(rename = "sign_in_forgotten")]
    #[strum(serialize = "sign_in_forgotten")]
    SignInExpired,
    AccountDisabled,
    /// The first administrator must be created before anyone can sign in.
    #[serde(rename = "nobody_yet")]
    #[strum(serialize = "nobody_yet")]
    SetupRequired,
    /// The token is unknown, expired or revoked.
    TokenRefused,
    /// This replica has just started and hasn't loaded the accounts or the addresses yet.
    Starting,
    /// There is no such account.
    NoAccount,
    /// There is no such API token, role binding or web session.
    NoSuchGrant,
    /// The scope has no policy of its own.
    NoPolicy,
    /// The change would remove the last global administrator.
    LastAdmin,
    /// Granting access takes an administrator whose role doesn't expire.
    TemporaryAdmin,
    /// The user's current password didn't match.
    WrongPassword,
    /// The viewer's roles don't grant `verb`.
    Forbidden {
        verb: Verb,
    },
    /// There is no such ensemble (any more).
    NoEnsemble {
        name: EnsembleName,
    },
    /// There is no such operation.
    NoOperation {
        id: String,
    },
    /// There is no Kubernetes cluster of that name.
    NoCluster {
        cluster: String,
    },
    /// The ensemble is known only by its address, and this needs Kubernetes.
    NotInKubernetes,
    /// There is no such OpenSaola package.
    NoPackage {
        package: String,
    },
    /// There is no such MiddlewareOperator.
    NoOperator {
        operator: String,
    },
    /// There is no such page.
    NoPage,
    /// There is no such znode.
    NoZnode {
        path: ZnodePath,
    },
    /// The object doesn't exist or doesn't belong to the ensemble.
    NoObject {
        object: String,
    },
    /// Menagerie lacks a Kubernetes read permission.
    #[serde(rename = "panel_forbidden")]
    #[strum(serialize = "panel_forbidden")]
    ServerForbidden {
        permission: Permission,
    },
    /// The path is malformed.
    BadPath {
        path: String,
        #[serde(rename = "fault")]
        error: PathError,
    },
    /// The znode's ACL denies access.
    ZnodeDenied {
        path: ZnodePath,
        #[serde(default, skip_serializing_if = "AclPermission::is_read")]
        permission: AclPermission,
    },
    /// A precondition of the znode change failed.
    ZnodeBlocked {
        path: ZnodePath,
        #[serde(rename = "obstacle")]
        blocker: ZnodeBlocker,
    },
    /// A backup, restore or snapshot isn't currently possible.
    BackupBlocked {
        #[serde(rename = "obstacle")]
        blocker: BackupBlocker,
    },
    /// A move can't begin or go on.
    MoveBlocked {
        #[serde(rename = "obstacle")]
        blocker: MoveBlocker,
    },
    /// A tenant can't be created or changed.
    TenantBlocked {
        #[serde(rename = "obstacle")]
        blocker: TenantBlocker,
    },
    /// A form field is invalid.
    Invalid {
        field: Field,
        #[serde(rename = "fault")]
        error: FieldError,
    },
    /// The confirmed plan no longer matches the current state.
    PlanOutdated,
    /// Another operation is open on the ensemble's members, or on the same znodes.
    Busy {
        operation: OperationId,
    },
    /// The operation that the caller waited for was aborted, was ended by another, or has paused
    /// itself.
    OperationStopped {
        operation: OperationId,
    },
    /// Postgres failed while the caller waited for this operation, which goes on afterwards.
    OperationUnseen {
        operation: OperationId,
    },
    /// A guard blocks the plan.
    #[cfg_attr(target_arch = "wasm32", serde(skip_deserializing))]
    Blocked {
        fact: Box<GuardFact>,
    },
    /// The package failed validation and can't be published.
    #[cfg_attr(target_arch = "wasm32", serde(skip_deserializing))]
    #[serde(rename = "package_faults")]
    #[strum(serialize = "package_faults")]
    InvalidPackage {
        #[serde(rename = "faults")]
        errors: Vec<PackageError>,
    },
    /// A precondition of the package change failed.
    #[cfg_attr(target_arch = "wasm32", serde(skip_deserializing))]
    PackageBlocked {
        #[serde(rename = "obstacle")]
        blocker: PackageBlocker,
    },
    /// A precondition of the `MiddlewareOperator` change failed.
    #[cfg_attr(target_arch = "wasm32", serde(skip_deserializing))]
    OperatorBlocked {
        #[serde(rename = "obstacle")]
        blocker: OperatorBlocker,
    },
    /// OpenSaola failed the request with this message.
    PlatformRefused {
        #[serde(rename = "said")]
        message: String,
    },
    /// Kubernetes refused the request with this message.
    KubernetesRefused {
        #[serde(rename = "said")]
        message: String,
    },
    /// The operation's current state doesn't allow the request.
    #[serde(rename = "not_now")]
    #[strum(serialize = "not_now")]
    InvalidState,
    /// A policy requires an approval, and the caller didn't allow a change request.
    ApprovalRequired,
    /// A maintenance window or a freeze keeps the change from starting. `until` is the next
    /// opening, if there is one.
    OutsideWindow {
        until: Option<Timestamp>,
    },
    /// There is no such change request.
    NoRequest {
        id: String,
    },
    /// The action doesn't apply to a change request in this state.
    WrongRequestState {
        state: RequestState,
    },
    /// The approval wouldn't be that of a second person.
    ApprovalRefused {
        refusal: ApprovalRefusal,
    },
    /// Only the requester can withdraw a change request.
    NotRequester,
    /// The account has reached its limit of open change requests.
    TooManyRequests {
        max: u32,
    },
    /// Postgres is unreachable. Reads continue, but nothing can be recorded.
    CannotRecord,
    /// The backup store doesn't take or return the data of a change to znodes.
    BackupStoreUnavailable,
    /// The change was made, but Postgres didn't take its outcome. Menagerie keeps trying to record
    /// it.
    NotRecorded,
    /// The cluster's API server doesn't respond.
    #[serde(rename = "cluster_silent")]
    #[strum(serialize = "cluster_silent")]
    ClusterUnreachable {
        cluster: String,
    },
    /// No member of the ensemble responds.
    #[serde(rename = "ensemble_silent")]
    #[strum(serialize = "ensemble_silent")]
    EnsembleUnreachable {
        name: EnsembleName,
    },
    /// No member lists its clients.
    ClientsUnknown,
    /// The ensemble refuses a session with the given credentials.
    EnsembleRefuses {
        name: EnsembleName,
    },
    /// No TLS connection to the ensemble can be established.
    EnsembleTls {
        name: EnsembleName,
        #[serde(rename = "fault")]
        error: TlsError,
    },
    /// Menagerie itself doesn't respond. Only raised in the browser.
    Unreachable,
    /// A parameter or field of a REST request is invalid.
    BadParameter {
        name: String,
        #[serde(rename = "why")]
        reason: String,
    },
    /// The cursor wasn't issued by Menagerie.
    BadCursor,
    /// The Idempotency-Key was used before for another request.
    #[strum(serialize = "idempotency_key_reused")]
    KeyReused,
    /// The resource has changed, so `If-Match` no longer matches.
    Changed,
    /// The caller exceeded the request rate limit.
    #[serde(rename = "too_fast")]
    #[strum(serialize = "too_fast")]
    RateLimited {
        wait_s: u32,
    },
    /// The account has reached its limit of event streams.
    TooManyStreams {
        #[serde(rename = "most")]
        max: u32,
    },
    /// The HTTP method isn't allowed for this URL.
    NoMethod,
    /// The content type must be JSON.
    NoJson,
    /// The content type must be binary.
    NoArchive,
    /// The body exceeds the size limit.
    TooLarge,
    /// A request that none of Menagerie's forms would send.
    BadRequest,
    /// A bug in Menagerie. The log has the details under the request ID.
    Internal {
        request_id: String,
    },
}

impl AppError {
    /// The keys of all variants, except five that only occur when a browser signs in.
    pub const KINDS: [&'static str; 69] = [
        "signed_out",
        "sign_in_refused",
        "sign_in_slowed",
        "sign_in_insecure",
        "token_refused",
        "starting",
        "no_account",
        "no_such_grant",
        "no_policy",
        "last_admin",
        "temporary_admin",
        "wrong_password",
        "forbidden",
        "no_ensemble",
        "no_operation",
        "no_cluster",
        "not_in_kubernetes",
        "no_package",
        "no_operator",
        "no_page",
        "no_znode",
        "no_object",
        "panel_forbidden",
        "bad_path",
        "znode_denied",
        "znode_blocked",
        "backup_blocked",
        "move_blocked",
        "tenant_blocked",
        "invalid",
        "plan_outdated",
        "busy",
        "operation_stopped",
        "operation_unseen",
        "blocked",
        "package_faults",
        "package_blocked",
        "operator_blocked",
        "platform_refused",
        "kubernetes_refused",
        "not_now",
        "approval_required",
        "outside_window",
        "no_request",
        "wrong_request_state",
        "approval_refused",
        "not_requester",
        "too_many_requests",
        "cannot_record",
        "backup_store_unavailable",
        "not_recorded",
        "cluster_silent",
        "ensemble_silent",
        "clients_unknown",
        "ensemble_refuses",
        "ensemble_tls",
        "unreachable",
        "bad_request",
        "bad_parameter",
        "bad_cursor",
        "idempotency_key_reused",
        "changed",
        "too_fast",
        "too_many_streams",
        "no_method",
        "no_json",
        "no_archive",
        "too_large",
        "internal",
    ];

    /// Returns the operation that the error is about.
    pub const fn operation(&self) -> Option<&OperationId> {
        match self {
            Self::Busy { operation }
            | Self::OperationStopped { operation }
            | Self::OperationUnseen { operation } => Some(operation),
            _ => None,
        }
    }

    /// Returns the HTTP status. This is the only mapping from errors to statuses.
    pub const fn status(&self) -> u16 {
        match self {
            AppError::SignedOut
            | AppError::SignInRefused { .. }
            | AppError::OidcRefused { .. }
            | AppError::TokenRefused => 401,
            AppError::Forbidden { .. }
            | AppError::ApprovalRefused { .. }
            | AppError::NotRequester
            | AppError::AccountDisabled
            | AppError::TemporaryAdmin
            | AppError::ZnodeDenied { .. }
            | AppError::EnsembleRefuses { .. }
            | AppError::EnsembleTls { .. }
            | AppError::ServerForbidden { .. }
            | AppError::KubernetesRefused { .. } => 403,
            AppError::NoEnsemble { .. }
            | AppError::NoOperation { .. }
            | AppError::NoRequest { .. }
            | AppError::NoCluster { .. }
            | AppError::NoPackage { .. }
            | AppError::NoOperator { .. }
            | AppError::NoPage
            | AppError::NoZnode { .. }
            | AppError::NoObject { .. }
            | AppError::NoAccount
            | AppError::NoPolicy
            | AppError::NoSuchGrant => 404,
            AppError::PlanOutdated
            | AppError::Busy { .. }
            | AppError::OperationStopped { .. }
            | AppError::Blocked { .. }
            | AppError::PackageBlocked { .. }
            | AppError::OperatorBlocked { .. }
            | AppError::ZnodeBlocked { .. }
            | AppError::BackupBlocked { .. }
            | AppError::MoveBlocked { .. }
            | AppError::TenantBlocked { .. }
            | AppError::PlatformRefused { .. }
            | AppError::InvalidState
            | AppError::NotInKubernetes
            | AppError::ApprovalRequired
            | AppError::OutsideWindow { .. }
            | AppError::WrongRequestState { .. }
            | AppError::TooManyRequests { .. }
            | AppError::SetupRequired
            | AppError::LastAdmin => 409,
            AppError::Invalid { .. }
            | AppError::BadPath { .. }
            | AppError::InvalidPackage { .. }
            | AppError::WrongPassword
            | AppError::KeyReused => 422,
            AppError::SignInThrottled { .. }
            | AppError::RateLimited { .. }
            | AppError::TooManyStreams { .. } => 429,
            AppError::BadRequest
            | AppError::BadParameter { .. }
            | AppError::BadCursor
            | AppError::SignInInsecure
            | AppError::SignInExpired => 400,
            AppError::NoMethod => 405,
            AppError::Changed => 412,
            AppError::TooLarge => 413,
            AppError::NoJson | AppError::NoArchive => 415,
            AppError::Internal { .. } | AppError::NotRecorded => 500,
            AppError::Starting
            | AppError::OidcUnavailable
            | AppError::CannotRecord
            | AppError::BackupStoreUnavailable
            | AppError::OperationUnseen { .. }
            | AppError::ClusterUnreachable { .. }
            | AppError::EnsembleUnreachable { .. }
            | AppError::ClientsUnknown
            | AppError::Unreachable => 503,
        }
    }
}

impl PolicyDecision {
    /// Fails if neither an approval nor waiting would let the change start.
    pub fn ensure_allowed(&self) -> Result<(), AppError> {
        self.blocker().map_or(Ok(()), |check| Err(check.clone().into_error()))
    }
}

impl PolicyCheck {
    /// Returns the error of a change that this check refuses.
    pub fn into_error(self) -> AppError {
        match self.fact {
            PolicyFact::Unavailable => AppError::CannotRecord,
            _ => AppError::Blocked { fact: Box::new(GuardFact::Policy(Box::new(self))) },
        }
    }
}
