//! The error responses of changes to packages and operators.

use menagerie_model::{
    access::Verb,
    action::create::{Field, FieldFault},
    error::AppError,
    package::{PackageFault, PackageObstacle, PackageWrong, operator::OperatorObstacle},
};

use super::Promise;

pub(super) fn all() -> Vec<Promise> {
    let fault = || PackageFault { file: "metadata.yaml".into(), wrong: PackageWrong::Missing };
    let promise = |name, status, when, kinds| Promise { name, status, when, kinds };
    vec![
        promise(
            "RefusedForPackage",
            403,
            "The caller's roles do not permit this on the whole cluster, or Menagerie lacks the permission in Kubernetes.",
            vec![
                AppError::Forbidden { verb: Verb::Package },
                AppError::KubernetesRefused { said: "Secret zookeeper-1.3.1-1.0.1: secrets is forbidden".into() },
            ],
        ),
        promise(
            "NoPackage",
            404,
            "The cluster or the package does not exist.",
            vec![AppError::NoCluster { cluster: "gamma".into() }, AppError::NoPackage { package: "zookeeper-1.3.1-9.9.9".into() }],
        ),
        promise(
            "PackageConflict",
            409,
            "The package is still in use, OpenSaola reported an error, or the plan is outdated.",
            vec![
                AppError::PackageBlocked { obstacle: PackageObstacle::Used { by: vec!["orders/zk-orders".into()] } },
                AppError::PlatformRefused { said: "parse baselines/cluster.yaml: did not find expected key".into() },
                AppError::PlanOutdated,
            ],
        ),
        promise(
            "NoOperatorThere",
            404,
            "The cluster or the operator does not exist.",
            vec![
                AppError::NoCluster { cluster: "gamma".into() },
                AppError::NoOperator { operator: "middleware-operator/zk-operator".into() },
            ],
        ),
        promise(
            "OperatorConflict",
            409,
            "Other resources depend on what would be overwritten or removed, OpenSaola reported an error, or the plan is outdated.",
            vec![
                AppError::OperatorBlocked { obstacle: OperatorObstacle::SameName { other: "middleware-operator/zk-operator".into() } },
                AppError::PlatformRefused { said: "get baseline error: secrets \"zookeeper-1.3.1-1.0.0\" not found".into() },
                AppError::PlanOutdated,
            ],
        ),
        promise("ArchiveTooLarge", 413, "The archive exceeds 4 MiB.", vec![AppError::TooLarge]),
        promise("NoArchive", 415, "The body is not `application/octet-stream`.", vec![AppError::NoArchive]),
        promise(
            "Unclean",
            422,
            "The package failed validation (`dryRun=true` lists the errors), or a field is invalid (`field` names it).",
            vec![
                AppError::PackageFaults { faults: vec![fault()] },
                AppError::Invalid { field: Field::Reason, fault: FieldFault::Missing },
                AppError::KeyReused,
            ],
        ),
    ]
}
