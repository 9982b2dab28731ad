//! OpenSaola packages and their users.

mod change;
mod check;
mod operator;
mod platform;
mod update;

pub use change::{ChangeState, ConfirmPackage, PackageChange, PackageChangeKind, PackageWrite};
pub use check::{PackageCheck, PackageError, ReplacedPackage};
use menagerie_model::{
    EnsembleName,
    opensaola::{PackageAction, PackageRow, PackageState},
};
pub use operator::{FieldOverride, NewOperator, OperatorChange};
pub use platform::{PlatformAction, PlatformOperator};
use serde::{Deserialize, Serialize};
pub use update::{ChangePackage, PackageUpdate};
use utoipa::ToSchema;

/// An OpenSaola ZooKeeper package in a cluster.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "cluster": "alpha",
        "name": "zookeeper-1.3.1-1.0.0",
        "version": "1.3.1-1.0.0",
        "state": "enabled",
        "threatens": null,
        "errors": [],
        "users": [{"namespace": "orders", "name": "zk-orders"}],
        "operators": [{"namespace": "middleware-operator", "name": "zk-operator"}],
        "deeds": ["disable", "remove"]
    })
)]
pub struct Package {
    pub cluster: String,
    /// The name of the package and of its Secret.
    pub name: String,
    pub version: String,
    /// The package's state.
    ///
    /// - `enabled`: new ensembles are created from it.
    /// - `disabled`: only ensembles that already reference it use it.
    /// - `installing`: OpenSaola has not responded yet.
    /// - `failed`: it could not be installed.
    /// - `gone`: it no longer exists, but is still referenced.
    #[schema(value_type = String)]
    pub state: PackageState,
    /// The enabled package that OpenSaola will uninstall at its next start, when it retries
    /// installing this one. Heal this package to prevent that.
    pub threatens: Option<String>,
    /// The errors reported by OpenSaola, verbatim.
    pub errors: Vec<String>,
    /// The cluster's ensembles that reference the package and are visible to the caller.
    pub users: Vec<PackageUser>,
    /// The MiddlewareOperators that reference the package.
    pub operators: Vec<PackageUser>,
    /// The actions currently available to the caller.
    #[schema(value_type = Vec<String>)]
    pub deeds: Vec<PackageAction>,
}

/// An ensemble or an operator that uses a package.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(example = json!({"namespace": "orders", "name": "zk-orders"}))]
pub struct PackageUser {
    pub namespace: String,
    pub name: String,
}

impl PackageUser {
    /// Parses `namespace/name`.
    fn parse(text: &str) -> Option<Self> {
        let (namespace, name) = text.split_once('/')?;
        Some(Self { namespace: namespace.into(), name: name.into() })
    }
}

impl From<EnsembleName> for PackageUser {
    fn from(name: EnsembleName) -> Self {
        Self { namespace: name.namespace, name: name.name }
    }
}

impl Package {
    pub fn from_row(cluster: &str, row: PackageRow) -> Self {
        Self {
            cluster: cluster.to_owned(),
            name: row.name,
            version: row.version,
            state: row.state,
            threatens: row.would_replace,
            errors: row.errors,
            users: row.users.into_iter().map(PackageUser::from).collect(),
            operators: row.operators.iter().filter_map(|name| PackageUser::parse(name)).collect(),
            deeds: row.actions,
        }
    }
}
