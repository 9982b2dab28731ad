//! The error responses that operations refer to, each with a description and an example of every problem kind.

mod packages;

use menagerie_model::{
    EnsembleName, OperationId, Permission,
    access::{TlsFault, Verb},
    action::create::{Field, FieldFault},
    backup::BackupObstacle,
    error::AppError,
    plan::GuardFact,
    znode::{PathFault, ZnodePath, change::ZnodeObstacle},
};
use utoipa::{
    ToSchema,
    openapi::{
        Content, ContentBuilder, HttpMethod, Ref, Response, ResponseBuilder,
        example::{Example, ExampleBuilder},
        header::{Header, HeaderBuilder},
        schema::{ObjectBuilder, Type},
    },
};

use super::super::wire::Problem;

/// An error response that several operations share.
pub(super) struct Promise {
    /// The key in `components.responses`. It is part of the released document.
    pub name: &'static str,
    pub status: u16,
    when: &'static str,
    kinds: Vec<AppError>,
}

/// Returns whether the response called `name` applies to an operation.
pub(super) fn belongs(name: &str, method: &HttpMethod, path: &str, has_if_match: bool) -> bool {
    let (posts, deletes) = (*method == HttpMethod::Post, *method == HttpMethod::Delete);
    let of_access = ["/people", "/tokens", "/bindings", "/group-rules", "/credentials", "/me"].iter().any(|part| path.contains(part));
    let of_operators = path.contains("/clusters/{cluster}/operators");
    let of_backups = ["/backup", "/backups", "/restores", "/snapshot"].iter().any(|end| path.ends_with(end));
    let of_packages = path.contains("/clusters/{cluster}/packages") || of_operators;
    let is_update = path.ends_with("/package");
    let of_objects = path.contains("/objects/");
    let reads_object = path.ends_with("/manifest") || path.contains("/logs");
    let is_archive = path.ends_with("/clusters/{cluster}/packages");
    match name {
        "Meaningless" | "Unknown" | "TooFast" | "Broken" | "Away" => true,
        "NoObject" => reads_object || of_objects,
        "Unreadable" => reads_object,
        "Forbidden" => !of_packages && !is_update && !path.contains("/znode") && !reads_object,
        "NoPackage" => of_packages && !of_operators,
        "NoOperatorThere" | "OperatorConflict" => of_operators,
        "RefusedForPackage" => of_packages || is_update,
        "PackageConflict" => (of_packages && !of_operators) || is_update,
        "NoArchive" | "ArchiveTooLarge" | "Unclean" => is_archive,
        "NoEnsemble" => path.contains("{namespace}") && !of_operators && !of_objects && !path.contains("/znode") && !reads_object,
        "NoZnode" | "BadPath" | "Denied" => path.contains("/znode"),
        "NoOperation" => path.contains("/operations/{id}"),
        "NoGrant" => (of_access && (path.contains("{id}") || posts)) || (path.contains("/alert") && path.contains("{id}")),
        "BackupConflict" => of_backups,
        "Conflict" => posts && !of_backups && !of_access && !of_packages && !is_update && !path.contains("/znode"),
        "ZnodeConflict" => posts && path.contains("/znode"),
        "LastAdministrator" => of_access && (posts || deletes),
        "Changed" => has_if_match,
        "TooLarge" | "NoJson" | "Invalid" => posts && !is_archive,
        _ => false,
    }
}

pub(super) fn all() -> Vec<Promise> {
    let ensemble = || EnsembleName::new("alpha", "orders", "zk-orders");
    let operation = || OperationId("0199c0de-0000-7000-8000-000000000001".into());
    let missing = |field| AppError::Invalid { field, fault: FieldFault::Missing };
    let promise = |name, status, when, kinds| Promise { name, status, when, kinds };
    let mut all = vec![
        promise(
            "Meaningless",
            400,
            "A parameter, the body or a cursor is invalid; `field` names it.",
            vec![
                AppError::BadParameter { name: "health".into(), why: "`fine` is not an allowed value.".into() },
                AppError::BadCursor,
                AppError::BadRequest,
            ],
        ),
        promise("Unknown", 401, "The token is missing, unknown, expired or revoked.", vec![AppError::SignedOut, AppError::TokenRefused]),
        promise(
            "Forbidden",
            403,
            "The caller's roles or the token's limit do not permit this.",
            vec![AppError::Forbidden { verb: Verb::Restart }],
        ),
        promise(
            "NoEnsemble",
            404,
            "The ensemble does not exist or is not visible to the caller.",
            vec![AppError::NoEnsemble { name: ensemble() }],
        ),
        promise(
            "NoObject",
            404,
            "The ensemble or the object does not exist or is not visible to the caller.",
            vec![AppError::NoEnsemble { name: ensemble() }, AppError::NoObject { object: "Pod zk-orders-7".into() }],
        ),
        promise(
            "Unreadable",
            403,
            "The caller's roles do not permit this, or Menagerie lacks permission to read the Kubernetes object.",
            vec![AppError::Forbidden { verb: Verb::View }, AppError::PanelForbidden { permission: Permission::of("get", "", "pods") }],
        ),
        promise(
            "NoZnode",
            404,
            "The ensemble or the znode does not exist or is not visible to the caller.",
            vec![AppError::NoEnsemble { name: ensemble() }, AppError::NoZnode { path: ZnodePath::root() }],
        ),
        promise(
            "Denied",
            403,
            "The caller's roles or the znode's ACL do not permit this, or the ensemble rejects the credentials.",
            vec![
                AppError::Forbidden { verb: Verb::ZnodeRead },
                AppError::ZnodeDenied { path: ZnodePath::root() },
                AppError::EnsembleRefuses { name: ensemble() },
                AppError::EnsembleTls { name: ensemble(), fault: TlsFault::NoCertificates },
            ],
        ),
        promise(
            "NoOperation",
            404,
            "The operation does not exist or is not visible to the caller.",
            vec![AppError::NoOperation { id: operation().0 }],
        ),
        promise("NoGrant", 404, "The resource does not exist.", vec![AppError::NoAccount, AppError::NoSuchGrant]),
        promise(
            "Conflict",
            409,
            "The ensemble is busy, or the plan is blocked or outdated; see `kind`. `operation` names any conflicting operation.",
            vec![
                AppError::Busy { operation: operation() },
                AppError::Blocked { fact: Box::new(GuardFact::VoterDown { myid: 3, cause: None }) },
                AppError::PlanOutdated,
                AppError::NotNow,
            ],
        ),
        promise(
            "ZnodeConflict",
            409,
            "The znode has changed, or the change is not possible. Nothing was written, unless the detail says otherwise.",
            vec![AppError::ZnodeBlocked { path: ZnodePath::root(), obstacle: ZnodeObstacle::Changed { version: 4 } }],
        ),
        promise(
            "BackupConflict",
            409,
            "The backup, restore or snapshot is not currently possible.",
            vec![AppError::BackupBlocked { obstacle: BackupObstacle::NotEmpty }],
        ),
        promise("LastAdministrator", 409, "No administrator of the whole fleet would remain.", vec![AppError::LastAdmin, AppError::NotNow]),
        promise("Changed", 412, "`If-Match` no longer matches.", vec![AppError::Changed]),
        promise(
            "TooLarge",
            413,
            "The body exceeds 64 KiB. Znode requests may have 3 MB, or 12 MiB if they hold at most 10,000 values.",
            vec![AppError::TooLarge],
        ),
        promise("NoJson", 415, "The body is not JSON.", vec![AppError::NoJson]),
        promise(
            "Invalid",
            422,
            "A field is invalid (`field` names it), or the Idempotency-Key was used for another request.",
            vec![missing(Field::Reason), AppError::WrongPassword, AppError::KeyReused],
        ),
        promise(
            "BadPath",
            422,
            "`path` is not a valid znode path.",
            vec![AppError::BadPath { path: "/a//b".into(), fault: PathFault::EmptyOrRelativePart }],
        ),
        promise(
            "TooFast",
            429,
            "The rate limit was exceeded, or too many streams are open; `Retry-After` says how long to wait.",
            vec![AppError::TooFast { wait_s: 1 }, AppError::TooManyStreams { most: 256 }],
        ),
        promise(
            "Broken",
            500,
            "An internal error. Search the server log for `requestId`.",
            vec![AppError::Internal { request_id: "0199c0de0000700080000000000000a1".into() }],
        ),
        promise(
            "Away",
            503,
            "Postgres, a cluster or an ensemble is unreachable, or Menagerie is still starting. Nothing was changed.",
            vec![
                AppError::Starting,
                AppError::CannotRecord,
                AppError::ClusterSilent { cluster: "alpha".into() },
                AppError::EnsembleSilent { name: ensemble() },
            ],
        ),
    ];
    all.extend(packages::all());
    all
}

impl Promise {
    pub fn answer(&self) -> Response {
        let example = |kind: &AppError| -> (String, Example) {
            let value = serde_json::to_value(Problem::of(kind)).unwrap_or_default();
            (kind.key().to_owned(), ExampleBuilder::new().value(Some(value)).build())
        };
        let content: Content = ContentBuilder::new()
            .schema(Some(Ref::from_schema_name(Problem::name())))
            .examples_from_iter(self.kinds.iter().map(example))
            .build();
        let answer = ResponseBuilder::new().description(self.when).content("application/problem+json", content);
        match self.status {
            401 => answer.header("WWW-Authenticate", header(Type::String, "`Bearer`.")).build(),
            429 => answer.header("Retry-After", header(Type::Integer, "Seconds to wait.")).build(),
            _ => answer.build(),
        }
    }
}

/// Describes a response header.
pub(super) fn header(kind: Type, says: &str) -> Header {
    HeaderBuilder::new().schema(ObjectBuilder::new().schema_type(kind).build()).description(Some(says)).build()
}
