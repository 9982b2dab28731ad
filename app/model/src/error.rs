//! Why something could not be done, as kinds that a person can act on. Causes stay in the log under the request id.

use serde::{Deserialize, Serialize};

use crate::{
    EnsembleName, OperationId, Permission,
    access::{TlsFault, Verb},
    action::create::{Field, FieldFault},
    backup::BackupObstacle,
    package::{PackageFault, PackageObstacle, operator::OperatorObstacle},
    plan::GuardFact,
    znode::{PathFault, ZnodePath, change::ZnodeObstacle},
};

/// An error for a person. The words stand in the catalogue. What only a confirmed plan is refused for leads back to its page by an address
/// (`routes::Returned`): no browser reads those kinds as data, so none loads how.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[serde(rename_all = "snake_case")]
#[error("{self:?}")]
pub enum AppError {
    /// Nobody is signed in.
    SignedOut,
    /// Name and password do not match; tries left before a wait.
    SignInRefused { tries_left: u8 },
    /// Too many tries; seconds to wait.
    SignInSlowed { wait_s: u32 },
    /// The browser would not keep the session: it came over plain HTTP, and the cookie is for HTTPS.
    SignInInsecure,
    /// The company's sign-in does not answer, or not as it should.
    CompanyFails,
    /// It refuses, in its own words.
    CompanyRefused { said: String },
    /// The way there did not begin in this browser, or too long ago.
    SignInForgotten,
    /// The account may not sign in.
    AccountDisabled,
    /// Nobody can sign in before the first administrator is made.
    NobodyYet,
    /// The token is unknown, has ended or was revoked.
    TokenRefused,
    /// The panel has just started and does not know yet who may use it.
    Starting,
    /// There is no such account.
    NoAccount,
    /// There is no such API token, role binding or web session.
    NoSuchGrant,
    /// It would leave nobody who may do everything.
    LastAdmin,
    /// The own password did not match.
    WrongPassword,
    /// The viewer's role does not allow it.
    Forbidden { verb: Verb },
    /// There is no such ensemble (any more).
    NoEnsemble { name: EnsembleName },
    /// There is no such operation.
    NoOperation { id: String },
    /// There is no Kubernetes cluster of that name.
    NoCluster { cluster: String },
    /// There is no such package of OpenSaola.
    NoPackage { package: String },
    /// There is no such MiddlewareOperator.
    NoOperator { operator: String },
    /// There is no such page.
    NoPage,
    /// There is no such znode.
    NoZnode { path: ZnodePath },
    /// There is no such object, or it is none of the ensemble's.
    NoObject { object: String },
    /// Kubernetes does not let the panel read it.
    PanelForbidden { permission: Permission },
    /// The path is malformed.
    BadPath { path: String, fault: PathFault },
    /// The ensemble's ACL refuses it.
    ZnodeDenied { path: ZnodePath },
    /// A znode cannot be changed so.
    ZnodeBlocked { path: ZnodePath, obstacle: ZnodeObstacle },
    /// There can be no backup, restore or snapshot now.
    BackupBlocked { obstacle: BackupObstacle },
    /// A field is wrong.
    Invalid { field: Field, fault: FieldFault },
    /// Something changed since the plan that was confirmed.
    PlanOutdated,
    /// An operation holds the ensemble.
    Busy { operation: OperationId },
    /// A guard blocks.
    #[cfg_attr(target_arch = "wasm32", serde(skip_deserializing))]
    Blocked { fact: Box<GuardFact> },
    /// A package cannot be published as it is.
    #[cfg_attr(target_arch = "wasm32", serde(skip_deserializing))]
    PackageFaults { faults: Vec<PackageFault> },
    /// A package cannot be changed so.
    #[cfg_attr(target_arch = "wasm32", serde(skip_deserializing))]
    PackageBlocked { obstacle: PackageObstacle },
    /// A MiddlewareOperator cannot be changed so.
    #[cfg_attr(target_arch = "wasm32", serde(skip_deserializing))]
    OperatorBlocked { obstacle: OperatorObstacle },
    /// OpenSaola did not do what it was asked for, in its own words.
    PlatformRefused { said: String },
    /// Kubernetes refused, in its own words.
    KubernetesRefused { said: String },
    /// The operation is not in a state in which that can be asked.
    NotNow,
    /// Postgres does not answer: reads go on, nothing can be recorded.
    CannotRecord,
    /// The cluster's API server does not answer.
    ClusterSilent { cluster: String },
    /// No member of the ensemble answers.
    EnsembleSilent { name: EnsembleName },
    /// The ensemble takes no session from whoever the credentials say.
    EnsembleRefuses { name: EnsembleName },
    /// There is no way into the ensemble by TLS.
    EnsembleTls { name: EnsembleName, fault: TlsFault },
    /// The panel itself does not answer; only a browser can say that.
    Unreachable,
    /// A parameter or a field of a request to the REST interface means nothing.
    BadParameter { name: String, why: String },
    /// A cursor that no list of this panel gave.
    BadCursor,
    /// The Idempotency-Key was used before for another request.
    KeyReused,
    /// What was to be replaced has changed: If-Match no longer matches.
    Changed,
    /// Requests come faster than is allowed; seconds to wait.
    TooFast { wait_s: u32 },
    /// One account holds all the event streams that it may.
    TooManyStreams { most: u32 },
    /// There is no such method here.
    NoMethod,
    /// The body is of another type than JSON.
    NoJson,
    /// The body is of another type than bytes.
    NoArchive,
    /// The body is longer than is read.
    TooLarge,
    /// A request that no form of this panel makes.
    BadRequest,
    /// Ours to mend; the request id leads to the log.
    Internal { request_id: String },
}

impl AppError {
    /// The words of all kinds.
    pub const KINDS: [&'static str; 52] = [
        "signed_out",
        "sign_in_refused",
        "sign_in_slowed",
        "sign_in_insecure",
        "token_refused",
        "starting",
        "no_account",
        "no_such_grant",
        "last_admin",
        "wrong_password",
        "forbidden",
        "no_ensemble",
        "no_operation",
        "no_cluster",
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
        "invalid",
        "plan_outdated",
        "busy",
        "blocked",
        "package_faults",
        "package_blocked",
        "operator_blocked",
        "platform_refused",
        "kubernetes_refused",
        "not_now",
        "cannot_record",
        "cluster_silent",
        "ensemble_silent",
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

    /// The one table kind → HTTP status.
    pub const fn status(&self) -> u16 {
        match self {
            AppError::SignedOut | AppError::SignInRefused { .. } | AppError::CompanyRefused { .. } | AppError::TokenRefused => 401,
            AppError::Forbidden { .. }
            | AppError::AccountDisabled
            | AppError::ZnodeDenied { .. }
            | AppError::EnsembleRefuses { .. }
            | AppError::EnsembleTls { .. }
            | AppError::PanelForbidden { .. }
            | AppError::KubernetesRefused { .. } => 403,
            AppError::NoEnsemble { .. }
            | AppError::NoOperation { .. }
            | AppError::NoCluster { .. }
            | AppError::NoPackage { .. }
            | AppError::NoOperator { .. }
            | AppError::NoPage
            | AppError::NoZnode { .. }
            | AppError::NoObject { .. }
            | AppError::NoAccount
            | AppError::NoSuchGrant => 404,
            AppError::PlanOutdated
            | AppError::Busy { .. }
            | AppError::Blocked { .. }
            | AppError::PackageBlocked { .. }
            | AppError::OperatorBlocked { .. }
            | AppError::ZnodeBlocked { .. }
            | AppError::BackupBlocked { .. }
            | AppError::PlatformRefused { .. }
            | AppError::NotNow
            | AppError::NobodyYet
            | AppError::LastAdmin => 409,
            AppError::Invalid { .. }
            | AppError::BadPath { .. }
            | AppError::PackageFaults { .. }
            | AppError::WrongPassword
            | AppError::KeyReused => 422,
            AppError::SignInSlowed { .. } | AppError::TooFast { .. } | AppError::TooManyStreams { .. } => 429,
            AppError::BadRequest
            | AppError::BadParameter { .. }
            | AppError::BadCursor
            | AppError::SignInInsecure
            | AppError::SignInForgotten => 400,
            AppError::NoMethod => 405,
            AppError::Changed => 412,
            AppError::TooLarge => 413,
            AppError::NoJson | AppError::NoArchive => 415,
            AppError::Internal { .. } => 500,
            AppError::Starting
            | AppError::CompanyFails
            | AppError::CannotRecord
            | AppError::ClusterSilent { .. }
            | AppError::EnsembleSilent { .. }
            | AppError::Unreachable => 503,
        }
    }

    /// The stable word of the kind, for URLs, audit rows and logs.
    pub const fn key(&self) -> &'static str {
        match self {
            AppError::SignedOut => "signed_out",
            AppError::SignInRefused { .. } => "sign_in_refused",
            AppError::SignInSlowed { .. } => "sign_in_slowed",
            AppError::SignInInsecure => "sign_in_insecure",
            AppError::CompanyFails => "company_fails",
            AppError::CompanyRefused { .. } => "company_refused",
            AppError::SignInForgotten => "sign_in_forgotten",
            AppError::AccountDisabled => "account_disabled",
            AppError::NobodyYet => "nobody_yet",
            AppError::TokenRefused => "token_refused",
            AppError::Starting => "starting",
            AppError::NoAccount => "no_account",
            AppError::NoSuchGrant => "no_such_grant",
            AppError::LastAdmin => "last_admin",
            AppError::WrongPassword => "wrong_password",
            AppError::Forbidden { .. } => "forbidden",
            AppError::NoEnsemble { .. } => "no_ensemble",
            AppError::NoOperation { .. } => "no_operation",
            AppError::NoCluster { .. } => "no_cluster",
            AppError::NoPackage { .. } => "no_package",
            AppError::NoOperator { .. } => "no_operator",
            AppError::NoPage => "no_page",
            AppError::NoZnode { .. } => "no_znode",
            AppError::NoObject { .. } => "no_object",
            AppError::PanelForbidden { .. } => "panel_forbidden",
            AppError::BadPath { .. } => "bad_path",
            AppError::ZnodeDenied { .. } => "znode_denied",
            AppError::ZnodeBlocked { .. } => "znode_blocked",
            AppError::BackupBlocked { .. } => "backup_blocked",
            AppError::Invalid { .. } => "invalid",
            AppError::PlanOutdated => "plan_outdated",
            AppError::Busy { .. } => "busy",
            AppError::Blocked { .. } => "blocked",
            AppError::PackageFaults { .. } => "package_faults",
            AppError::PackageBlocked { .. } => "package_blocked",
            AppError::OperatorBlocked { .. } => "operator_blocked",
            AppError::PlatformRefused { .. } => "platform_refused",
            AppError::KubernetesRefused { .. } => "kubernetes_refused",
            AppError::NotNow => "not_now",
            AppError::CannotRecord => "cannot_record",
            AppError::ClusterSilent { .. } => "cluster_silent",
            AppError::EnsembleSilent { .. } => "ensemble_silent",
            AppError::EnsembleRefuses { .. } => "ensemble_refuses",
            AppError::EnsembleTls { .. } => "ensemble_tls",
            AppError::Unreachable => "unreachable",
            AppError::BadRequest => "bad_request",
            AppError::BadParameter { .. } => "bad_parameter",
            AppError::BadCursor => "bad_cursor",
            AppError::KeyReused => "idempotency_key_reused",
            AppError::Changed => "changed",
            AppError::TooFast { .. } => "too_fast",
            AppError::TooManyStreams { .. } => "too_many_streams",
            AppError::NoMethod => "no_method",
            AppError::NoJson => "no_json",
            AppError::NoArchive => "no_archive",
            AppError::TooLarge => "too_large",
            AppError::Internal { .. } => "internal",
        }
    }
}
