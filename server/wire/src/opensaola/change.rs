//! Changes to packages.

use menagerie_model::{
    error::AppError,
    opensaola::{self, PackageAction},
};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::Problem;

/// A planned or applied change to a package.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "cluster": "alpha",
        "package": "zookeeper-1.3.1-1.0.1",
        "deed": "heal",
        "state": "planned",
        "writes": [
            {"secret": "zookeeper-1.3.1-1.0.1", "delete": true, "annotate": null},
            {
                "secret": "zookeeper-1.3.1-1.0.0",
                "delete": false,
                "annotate": "middleware.cn/install=true"
            }
        ],
        "replaces": null,
        "blockedBy": null,
        "plan": "84213"
    })
)]
pub struct PackageChange {
    pub cluster: String,
    pub package: String,
    /// `publish`, `enable`, `disable`, `remove` or `heal`.
    #[schema(value_type = String)]
    pub deed: PackageChangeKind,
    /// `planned` (nothing was written), `done` (applied by OpenSaola) or `waiting` (written, but
    /// OpenSaola has not responded yet).
    #[schema(value_type = String)]
    pub state: ChangeState,
    /// The planned writes, in order.
    pub writes: Vec<PackageWrite>,
    /// The currently enabled package that would be uninstalled.
    pub replaces: Option<String>,
    /// A human-readable reason why the change is blocked.
    pub blocked_by: Option<String>,
    /// The plan's fingerprint. Send it back as `plan` to apply only this exact plan.
    pub plan: Option<String>,
}

/// What a change does to a package.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum PackageChangeKind {
    Publish,
    #[serde(untagged)]
    Action(PackageAction),
}

/// How far a change has come that isn't an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ChangeState {
    /// Nothing was written.
    Planned,
    /// It was written, but OpenSaola hasn't responded yet.
    Waiting,
    Done,
}

/// A write to a package's Secret.
#[derive(Serialize, Deserialize, ToSchema)]
#[schema(
    example = json!({
        "secret": "zookeeper-1.3.1-1.0.0",
        "delete": false,
        "annotate": "middleware.cn/install=true"
    })
)]
pub struct PackageWrite {
    pub secret: String,
    /// Whether the Secret is deleted.
    pub delete: bool,
    /// The annotation to set, in `kubectl annotate` syntax: a `-` after the key removes it.
    pub annotate: Option<String>,
}

impl PackageChange {
    /// Describes a change that has been written.
    pub fn new(cluster: &str, package: &str, kind: PackageChangeKind, is_done: bool) -> Self {
        Self {
            cluster: cluster.to_owned(),
            package: package.to_owned(),
            deed: kind,
            state: if is_done { ChangeState::Done } else { ChangeState::Waiting },
            writes: Vec::new(),
            replaces: None,
            blocked_by: None,
            plan: None,
        }
    }
}

impl From<opensaola::PackagePlan> for PackageChange {
    fn from(plan: opensaola::PackagePlan) -> Self {
        let write = |write: opensaola::PackageWrite| match write {
            opensaola::PackageWrite::Delete { secret } => {
                PackageWrite { secret, delete: true, annotate: None }
            }
            opensaola::PackageWrite::Annotate { secret, annotation } => {
                PackageWrite { secret, delete: false, annotate: Some(annotation) }
            }
            opensaola::PackageWrite::CancelInstall { secret } => PackageWrite {
                secret,
                delete: false,
                annotate: Some("middleware.cn/install-".into()),
            },
        };
        let blocked_by =
            plan.blocker.map(|blocker| Problem::new(&AppError::PackageBlocked { blocker }).detail);
        Self {
            cluster: plan.cluster,
            package: plan.package,
            deed: PackageChangeKind::Action(plan.action),
            state: ChangeState::Planned,
            writes: plan.writes.into_iter().map(write).collect(),
            replaces: plan.replaces,
            blocked_by,
            plan: Some(plan.resource_version),
        }
    }
}

/// The confirmation of a change to a package or an operator.
#[derive(Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({"reason": "CHG-1051: replaced by a newer one", "plan": "84213"}))]
pub struct ConfirmPackage {
    /// The reason for the audit log; at most 500 characters. Optional in a dry run.
    #[serde(default)]
    #[schema(example = "CHG-1051: replaced by a newer one", nullable = false)]
    pub reason: String,
    /// The `plan` value from a dry run. If set, the request fails if the plan has changed.
    pub plan: Option<String>,
}
