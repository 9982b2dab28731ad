//! OpenSaola's ZooKeeper packages in each cluster, their users and the available actions.

mod action;
mod check;
mod error;
pub mod operator;
mod platform;
mod update;

pub use action::{PackageAction, PackageBlocker, PackagePlan, PackageWrite};
pub use check::{PackageCheck, PreviousPackage};
pub use error::{PackageError, PackageErrorKind, TemplateError};
pub use operator::OperatorRow;
pub use platform::ActionRow;
use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;

use crate::{EnsembleName, actions::create::platform::MissingPrerequisite};
pub use update::PackageUpdate;

/// The packages of one cluster.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClusterPackages {
    pub cluster: String,
    /// The namespace of the packages' Secrets.
    pub namespace: String,
    /// Whether Menagerie lacks permission to read the Secrets. A package's state is then inferred
    /// from its baseline, and install errors are unknown.
    #[serde(rename = "is_unread")]
    pub secrets_unreadable: bool,
    /// Whether the viewer can change the packages.
    pub can_manage: bool,
    /// The first missing prerequisite for creating ensembles, if any.
    #[serde(rename = "lacks")]
    pub missing: Option<MissingPrerequisite>,
    /// Sorted by name.
    pub packages: Vec<PackageRow>,
    /// The ZooKeeper operators that the platform runs, sorted by namespace and name.
    pub operators: Vec<OperatorRow>,
    /// The actions on ensembles that the platform still retains, newest first.
    pub actions: Vec<ActionRow>,
}

/// A package in the list.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PackageRow {
    /// Also the name of the package's Secret.
    pub name: String,
    pub version: String,
    pub state: PackageState,
    /// Whether the install failed but is still requested, so that the platform retries it at every
    /// start.
    pub is_retried: bool,
    /// The enabled package, which such a retry would uninstall first.
    #[serde(rename = "threatens")]
    pub would_replace: Option<String>,
    /// If installing another package replaced this one, the resource version of its Secret at that
    /// time. Higher means more recent.
    pub replaced: Option<u64>,
    /// The platform's own messages: install and uninstall errors, and conditions.
    pub errors: Vec<String>,
    /// The ensembles that use the package and that the viewer can see.
    pub users: Vec<EnsembleName>,
    /// The subset of `users` that the viewer can move to the enabled package.
    pub movable: Vec<EnsembleName>,
    /// The `namespace/name` of each `MiddlewareOperator` that uses the package.
    pub operators: Vec<String>,
    /// The actions currently available to the viewer.
    #[serde(rename = "deeds")]
    pub actions: Vec<PackageAction>,
}

/// The installation state of a package.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum PackageState {
    /// The baselines exist, and new ensembles are created from them.
    Enabled,
    /// The baselines don't exist. Ensembles that use the package are still updated through it.
    Disabled,
    /// An install was requested, and the platform hasn't responded yet.
    Installing,
    /// The install failed after the platform had uninstalled the previous package.
    Failed,
    /// Ensembles use the package, but it doesn't exist. They keep running, but can't be changed or
    /// deleted once the platform restarts.
    Gone,
}
