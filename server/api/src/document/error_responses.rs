//! The error responses that operations refer to, each with a description and an example of every
//! problem kind.

use menagerie_model::{
    EnsembleName, OperationId, Permission,
    access::{Scope, TlsError, Verb},
    backups::BackupBlocker,
    error::AppError,
    form_field::{Field, FieldError},
    moves::MoveBlocker,
    opensaola::{PackageBlocker, PackageError, PackageErrorKind, operator::OperatorBlocker},
    plan::GuardFact,
    requests::MAX_OPEN_PER_ACCOUNT,
    self_service::{
        policy::{PolicyAction, PolicyCheck, PolicyFact},
        request_state::{ApprovalRefusal, RequestState},
    },
    tenants::TenantBlocker,
    znodes::{AclPermission, PathError, ZnodePath, change::ZnodeBlocker},
};
use menagerie_wire::Problem;
use utoipa::{
    ToSchema,
    openapi::{
        Content, ContentBuilder, Ref, Response, ResponseBuilder,
        example::{Example, ExampleBuilder},
        header::{Header, HeaderBuilder},
        schema::{ObjectBuilder, Type},
    },
};

/// An error response that several operations share.
pub(super) struct ErrorResponse {
    /// The key in `components.responses`. It is part of the released document.
    pub name: &'static str,
    pub status: u16,
    description: &'static str,
    kinds: Vec<AppError>,
}

/// Adds the problems of a change that a policy refuses or holds back.
fn with_policy(mut kinds: Vec<AppError>) -> Vec<AppError> {
    let forbidden = PolicyCheck::refusal(
        Scope::Everything,
        PolicyFact::Action { action: PolicyAction::ZnodeWrite },
    )
    .into_error();
    let too_many = AppError::TooManyRequests { max: MAX_OPEN_PER_ACCOUNT };
    kinds.extend([
        forbidden,
        AppError::ApprovalRequired,
        AppError::OutsideWindow { until: None },
        too_many,
    ]);
    kinds
}

fn response(
    name: &'static str,
    status: u16,
    description: &'static str,
    kinds: Vec<AppError>,
) -> ErrorResponse {
    ErrorResponse { name, status, description, kinds }
}

fn ensemble() -> EnsembleName {
    EnsembleName::new("alpha", "orders", "zk-orders")
}

fn operation() -> OperationId {
    OperationId("0199c0de-0000-7000-8000-000000000001".into())
}

fn missing(field: Field) -> AppError {
    AppError::Invalid { field, error: FieldError::Missing }
}

pub(super) fn all() -> Vec<ErrorResponse> {
    let mut responses = vec![
        response(
            "Meaningless",
            400,
            "A parameter, the body or a cursor is invalid; `field` names it.",
            vec![
                AppError::BadParameter {
                    name: "health".into(),
                    reason: "`fine` is not an allowed value.".into(),
                },
                AppError::BadCursor,
                AppError::BadRequest,
            ],
        ),
        response(
            "Unknown",
            401,
            "The token is missing, unknown, expired or revoked.",
            vec![AppError::SignedOut, AppError::TokenRefused],
        ),
        response(
            "Forbidden",
            403,
            "The caller's roles or the token's limit do not permit this.",
            vec![AppError::Forbidden { verb: Verb::Restart }, AppError::TemporaryAdmin],
        ),
        response(
            "NoEnsemble",
            404,
            "The ensemble does not exist or is not visible to the caller.",
            vec![AppError::NoEnsemble { name: ensemble() }],
        ),
        response(
            "NoObject",
            404,
            "The ensemble or the object does not exist or is not visible to the caller.",
            vec![
                AppError::NoEnsemble { name: ensemble() },
                AppError::NoObject { object: "Pod zk-orders-7".into() },
            ],
        ),
        response(
            "Unreadable",
            403,
            "The caller's roles do not permit this, or Menagerie lacks permission to read the \
             Kubernetes object.",
            vec![
                AppError::Forbidden { verb: Verb::View },
                AppError::ServerForbidden { permission: Permission::new("get", "", "pods") },
            ],
        ),
        response(
            "NoZnode",
            404,
            "The ensemble or the znode does not exist or is not visible to the caller.",
            vec![
                AppError::NoEnsemble { name: ensemble() },
                AppError::NoZnode { path: ZnodePath::root() },
            ],
        ),
        response(
            "Denied",
            403,
            "The caller's roles or the znode's ACL do not permit this, or the ensemble rejects the \
             credentials.",
            vec![
                AppError::Forbidden { verb: Verb::ZnodeRead },
                AppError::ZnodeDenied { path: ZnodePath::root(), permission: AclPermission::Read },
                AppError::EnsembleRefuses { name: ensemble() },
                AppError::EnsembleTls { name: ensemble(), error: TlsError::NoCertificates },
            ],
        ),
        response(
            "NoOperation",
            404,
            "The operation does not exist or is not visible to the caller.",
            vec![AppError::NoOperation { id: operation().0 }],
        ),
        response(
            "NoRequest",
            404,
            "The change request does not exist or is not visible to the caller.",
            vec![AppError::NoRequest { id: "0199c0de-0000-7000-8000-000000000002".into() }],
        ),
        response(
            "DecisionForbidden",
            403,
            "The caller's roles do not permit this, or another person must do it.",
            vec![
                AppError::Forbidden { verb: Verb::Approve },
                AppError::ApprovalRefused { refusal: ApprovalRefusal::OwnRequest },
                AppError::NotRequester,
            ],
        ),
        response(
            "RequestConflict",
            409,
            "The request is in another state, its plan has new warnings, or a policy blocks it; \
             see `kind`.",
            vec![
                AppError::WrongRequestState { state: RequestState::Withdrawn },
                AppError::InvalidState,
                AppError::PlanOutdated,
            ],
        ),
        response(
            "NoGrant",
            404,
            "The resource does not exist.",
            vec![AppError::NoAccount, AppError::NoSuchGrant, AppError::NoPolicy],
        ),
        response(
            "Conflict",
            409,
            "The ensemble is busy, or the plan is blocked, outdated or must wait; see `kind`. \
             `operation` names any conflicting operation.",
            vec![
                AppError::Busy { operation: operation() },
                AppError::ApprovalRequired,
                AppError::OutsideWindow { until: None },
                AppError::TooManyRequests { max: MAX_OPEN_PER_ACCOUNT },
                AppError::Blocked { fact: Box::new(GuardFact::VoterDown { myid: 3, cause: None }) },
                AppError::PlanOutdated,
                AppError::InvalidState,
                AppError::NotInKubernetes,
            ],
        ),
        response(
            "OutsideKubernetes",
            409,
            "The ensemble is known only by its address.",
            vec![AppError::NotInKubernetes],
        ),
        response(
            "ZnodeConflict",
            409,
            "The znode has changed, or the change is not possible. Nothing was written, unless the \
             detail says otherwise or the kind is `operation_stopped`.",
            with_policy(vec![
                AppError::ZnodeBlocked {
                    path: ZnodePath::root(),
                    blocker: ZnodeBlocker::Changed { version: 4 },
                },
                AppError::Busy { operation: operation() },
                AppError::OperationStopped { operation: operation() },
            ]),
        ),
        response(
            "BackupConflict",
            409,
            "The backup, restore, snapshot or move is not currently possible.",
            with_policy(vec![
                AppError::BackupBlocked { blocker: BackupBlocker::NotEmpty },
                AppError::MoveBlocked { blocker: MoveBlocker::TargetNotEmpty },
                AppError::Blocked { fact: Box::new(GuardFact::StateUnknown) },
            ]),
        ),
        response(
            "TenantConflict",
            409,
            "The ensemble can't be shared, or the tenant can't be created or changed.",
            with_policy(vec![AppError::TenantBlocked { blocker: TenantBlocker::NoSpareLogin }]),
        ),
        response(
            "LastAdministrator",
            409,
            "No administrator of the whole fleet would remain.",
            vec![AppError::LastAdmin, AppError::InvalidState],
        ),
        response("Changed", 412, "`If-Match` no longer matches.", vec![AppError::Changed]),
        response(
            "TooLarge",
            413,
            "The body exceeds 64 KiB. Znode requests may have 3 MB, or 12 MiB if they hold at most \
             10,000 values.",
            vec![AppError::TooLarge],
        ),
        response("NoJson", 415, "The body is not JSON.", vec![AppError::NoJson]),
        response(
            "Invalid",
            422,
            "A field is invalid (`field` names it), or the Idempotency-Key was used for another \
             request.",
            vec![missing(Field::Reason), AppError::WrongPassword, AppError::KeyReused],
        ),
        response(
            "BadPath",
            422,
            "`path` is not a valid znode path.",
            vec![AppError::BadPath { path: "/a//b".into(), error: PathError::EmptyOrRelativePart }],
        ),
        response(
            "TooFast",
            429,
            "The rate limit was exceeded, or too many streams are open; `Retry-After` says how \
             long to wait.",
            vec![AppError::RateLimited { wait_s: 1 }, AppError::TooManyStreams { max: 256 }],
        ),
        response(
            "Broken",
            500,
            "An internal error. Search the server log for `requestId`. With `not_recorded`, the \
             change was made.",
            vec![
                AppError::Internal { request_id: "0199c0de0000700080000000000000a1".into() },
                AppError::NotRecorded,
            ],
        ),
        response(
            "Away",
            503,
            "Postgres, the backup store, a cluster or an ensemble is unreachable, or Menagerie is \
             still starting. Nothing was changed, unless `operation` names one that has started.",
            vec![
                AppError::Starting,
                AppError::CannotRecord,
                AppError::BackupStoreUnavailable,
                AppError::OperationUnseen { operation: operation() },
                AppError::ClusterUnreachable { cluster: "alpha".into() },
                AppError::EnsembleUnreachable { name: ensemble() },
                AppError::ClientsUnknown,
            ],
        ),
    ];
    responses.extend(package_responses());
    responses
}

impl ErrorResponse {
    pub fn to_openapi(&self) -> Response {
        let content: Content = ContentBuilder::new()
            .schema(Some(Ref::from_schema_name(Problem::name())))
            .examples_from_iter(self.kinds.iter().map(example))
            .build();
        let builder = ResponseBuilder::new()
            .description(self.description)
            .content("application/problem+json", content);
        match self.status {
            401 => builder.header("WWW-Authenticate", header(Type::String, "`Bearer`.")).build(),
            429 => builder.header("Retry-After", header(Type::Integer, "Seconds to wait.")).build(),
            _ => builder.build(),
        }
    }
}

fn example(kind: &AppError) -> (String, Example) {
    let value = serde_json::to_value(Problem::new(kind)).unwrap_or_default();
    (kind.into_str().to_owned(), ExampleBuilder::new().value(Some(value)).build())
}

/// Describes a response header.
pub(super) fn header(kind: Type, description: &str) -> Header {
    HeaderBuilder::new()
        .schema(Some(ObjectBuilder::new().schema_type(kind).build()))
        .description(Some(description))
        .build()
}

/// Returns the error responses of changes to packages and operators.
fn package_responses() -> Vec<ErrorResponse> {
    let error = || PackageError { file: "metadata.yaml".into(), kind: PackageErrorKind::Missing };
    vec![
        response(
            "RefusedForPackage",
            403,
            "The caller's roles do not permit this on the whole cluster, or Menagerie lacks the \
             permission in Kubernetes.",
            vec![
                AppError::Forbidden { verb: Verb::Package },
                AppError::KubernetesRefused {
                    message: "Secret zookeeper-1.3.1-1.0.1: secrets is forbidden".into(),
                },
            ],
        ),
        response(
            "NoPackage",
            404,
            "The cluster or the package does not exist.",
            vec![
                AppError::NoCluster { cluster: "gamma".into() },
                AppError::NoPackage { package: "zookeeper-1.3.1-9.9.9".into() },
            ],
        ),
        response(
            "PackageConflict",
            409,
            "The package is still in use, OpenSaola reported an error, or the plan is outdated.",
            with_policy(vec![
                AppError::PackageBlocked {
                    blocker: PackageBlocker::Used { by: vec!["orders/zk-orders".into()] },
                },
                AppError::PlatformRefused {
                    message: "parse baselines/cluster.yaml: did not find expected key".into(),
                },
                AppError::PlanOutdated,
            ]),
        ),
        response(
            "NoOperatorThere",
            404,
            "The cluster or the operator does not exist.",
            vec![
                AppError::NoCluster { cluster: "gamma".into() },
                AppError::NoOperator { operator: "middleware-operator/zk-operator".into() },
            ],
        ),
        response(
            "OperatorConflict",
            409,
            "Other resources depend on what would be overwritten or removed, OpenSaola reported an \
             error, or the plan is outdated.",
            vec![
                AppError::OperatorBlocked {
                    blocker: OperatorBlocker::SameName {
                        other: "middleware-operator/zk-operator".into(),
                    },
                },
                AppError::PlatformRefused {
                    message: "get baseline error: secrets \"zookeeper-1.3.1-1.0.0\" not found"
                        .into(),
                },
                AppError::PlanOutdated,
            ],
        ),
        response("ArchiveTooLarge", 413, "The archive exceeds 4 MiB.", vec![AppError::TooLarge]),
        response(
            "NoArchive",
            415,
            "The body is not `application/octet-stream`.",
            vec![AppError::NoArchive],
        ),
        response(
            "Unclean",
            422,
            "The package failed validation (`dryRun=true` lists the errors), or a field is invalid \
             (`field` names it).",
            vec![
                AppError::InvalidPackage { errors: vec![error()] },
                AppError::Invalid { field: Field::Reason, error: FieldError::Missing },
                AppError::KeyReused,
            ],
        ),
    ]
}
