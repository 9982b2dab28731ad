//! The error responses of changes to packages and operators.

use menagerie_model::{
    access::Verb,
    action::create::{Field, FieldError},
    error::AppError,
    package::{PackageBlocker, PackageError, PackageErrorKind, operator::OperatorBlocker},
};

use super::ErrorResponse;

pub(super) fn all() -> Vec<ErrorResponse> {
    let error = || PackageError { file: "metadata.yaml".into(), kind: PackageErrorKind::Missing };
    let response = |name, status, description, kinds| ErrorResponse { name, status, description, kinds };
    vec![
        response(
            "RefusedForPackage",
            403,
            "The caller's roles do not permit this on the whole cluster, or Menagerie lacks the permission in Kubernetes.",
            vec![
                AppError::Forbidden { verb: Verb::Package },
                AppError::KubernetesRefused { message: "Secret zookeeper-1.3.1-1.0.1: secrets is forbidden".into() },
            ],
        ),
        response(
            "NoPackage",
            404,
            "The cluster or the package does not exist.",
            vec![AppError::NoCluster { cluster: "gamma".into() }, AppError::NoPackage { package: "zookeeper-1.3.1-9.9.9".into() }],
        ),
        response(
            "PackageConflict",
            409,
            "The package is still in use, OpenSaola reported an error, or the plan is outdated.",
            vec![
                AppError::PackageBlocked { blocker: PackageBlocker::Used { by: vec!["orders/zk-orders".into()] } },
                AppError::PlatformRefused { message: "parse baselines/cluster.yaml: did not find expected key".into() },
                AppError::PlanOutdated,
            ],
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
            "Other resources depend on what would be overwritten or removed, OpenSaola reported an error, or the plan is outdated.",
            vec![
                AppError::OperatorBlocked { blocker: OperatorBlocker::SameName { other: "middleware-operator/zk-operator".into() } },
                AppError::PlatformRefused { message: "get baseline error: secrets \"zookeeper-1.3.1-1.0.0\" not found".into() },
                AppError::PlanOutdated,
            ],
        ),
        response("ArchiveTooLarge", 413, "The archive exceeds 4 MiB.", vec![AppError::TooLarge]),
        response("NoArchive", 415, "The body is not `application/octet-stream`.", vec![AppError::NoArchive]),
        response(
            "Unclean",
            422,
            "The package failed validation (`dryRun=true` lists the errors), or a field is invalid (`field` names it).",
            vec![
                AppError::InvalidPackage { errors: vec![error()] },
                AppError::Invalid { field: Field::Reason, error: FieldError::Missing },
                AppError::KeyReused,
            ],
        ),
    ]
}
