//! Actions on an existing package. Each is planned from the current Secret, confirmed, and audited
//! before and after.
//!
//! # Invariants
//!
//! - A package in use is never disabled or removed.
//! - A failed installation is cancelled before another package is enabled, because OpenSaola's
//!   retry would remove that one.

use serde::{Deserialize, Serialize};
use strum::{EnumIter, EnumString, IntoStaticStr};

use super::{ClusterPackages, PackageRow, PackageState};

/// An action on a package.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, EnumString, IntoStaticStr, EnumIter,
)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum PackageAction {
    /// Requests an install.
    Enable,
    /// Requests an uninstall.
    Disable,
    /// Deletes the Secret and everything created from it.
    Remove,
    /// Clears a failed install, and re-enables the previous package if none is enabled.
    Heal,
}

impl PackageAction {
    /// Returns whether the action makes sense for a package in `state`.
    pub const fn applies_to(self, state: PackageState) -> bool {
        match self {
            PackageAction::Enable => matches!(state, PackageState::Disabled),
            PackageAction::Disable => matches!(state, PackageState::Enabled),
            PackageAction::Heal => matches!(state, PackageState::Failed),
            PackageAction::Remove => !matches!(state, PackageState::Gone),
        }
    }

    /// Returns whether the action removes something that others might need.
    pub const fn is_destructive(self) -> bool {
        !matches!(self, PackageAction::Enable)
    }
}

/// The preview of a package action.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PackagePlan {
    pub cluster: String,
    /// The namespace of the Secret.
    pub namespace: String,
    pub package: String,
    #[serde(rename = "deed")]
    pub action: PackageAction,
    /// In execution order.
    pub writes: Vec<PackageWrite>,
    /// The enabled package that this action would replace, if any.
    pub replaces: Option<String>,
    #[serde(rename = "obstacle")]
    pub blocker: Option<PackageBlocker>,
    /// The observed version of the Secret. The plan is outdated once it changes.
    #[serde(rename = "seen")]
    pub resource_version: String,
}

/// One write to Kubernetes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum PackageWrite {
    /// Adds an annotation that requests an action from the platform.
    Annotate { secret: String, annotation: String },
    /// Removes the install annotation. While it exists, the platform retries at every start and
    /// uninstalls the enabled package.
    #[serde(rename = "take_back")]
    CancelInstall { secret: String },
    /// Deletes a Secret. The platform garbage-collects the objects created from it.
    Delete { secret: String },
}

/// The reason that a package action isn't possible.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum PackageBlocker {
    /// The action doesn't apply in this state.
    State { state: PackageState },
    /// Ensembles or operators use the package, and couldn't be changed or deleted without it.
    Used { by: Vec<String> },
    /// No other package could be enabled instead.
    #[serde(rename = "nothing_else")]
    NoFallback,
    /// No package is enabled.
    NothingEnabled,
    /// The ensemble has that package already.
    SamePackage,
    /// An update to this version was requested but hasn't been applied.
    Pending { version: String },
    /// No update was requested.
    #[serde(rename = "nothing_asked")]
    NothingPending,
    /// OpenSaola doesn't manage the ensemble.
    #[serde(rename = "not_of_the_platform")]
    NotOpenSaola,
}

impl PackagePlan {
    /// Plans an action from the cluster's packages and the resource version of the Secret that was
    /// just read.
    pub fn new(
        cluster: &ClusterPackages,
        row: &PackageRow,
        action: PackageAction,
        resource_version: String,
    ) -> Self {
        let enabled = cluster
            .packages
            .iter()
            .find(|other| other.state == PackageState::Enabled && other.name != row.name);
        // No fallback is needed while another package is enabled.
        let fallback = if enabled.is_none() { find_fallback(cluster, row) } else { None };
        let install = |row: &PackageRow| annotate(row, "install");
        let cancellations = cluster
            .packages
            .iter()
            .filter(|other| other.is_retried && other.name != row.name)
            .map(cancel_install);
        let writes = match action {
            PackageAction::Enable => cancellations.chain([install(row)]).collect(),
            PackageAction::Disable => vec![annotate(row, "uninstall")],
            PackageAction::Remove => vec![delete(row)],
            // The package's users need its Secret even though the install failed.
            PackageAction::Heal => {
                let cleanup = if users(row).is_empty() { delete(row) } else { cancel_install(row) };
                [cleanup].into_iter().chain(cancellations).chain(fallback.map(install)).collect()
            }
        };
        let is_stuck = fallback.is_none() && enabled.is_none();
        Self {
            cluster: cluster.cluster.clone(),
            namespace: cluster.namespace.clone(),
            package: row.name.clone(),
            action,
            writes,
            replaces: if action == PackageAction::Enable {
                enabled.map(|other| other.name.clone())
            } else {
                None
            },
            blocker: find_blocker(row, action, is_stuck),
            resource_version,
        }
    }

    /// Returns the other package that this plan enables, if any.
    pub fn fallback(&self) -> Option<&str> {
        self.writes.iter().find_map(|write| match write {
            PackageWrite::Annotate { secret, .. } if *secret != self.package => {
                Some(secret.as_str())
            }
            _ => None,
        })
    }

    /// Returns the packages whose install request this plan cancels.
    pub fn cancelled_installs(&self) -> impl Iterator<Item = &str> {
        self.writes.iter().filter_map(|write| match write {
            PackageWrite::CancelInstall { secret } => Some(secret.as_str()),
            _ => None,
        })
    }
}

fn annotate(row: &PackageRow, command: &str) -> PackageWrite {
    PackageWrite::Annotate {
        secret: row.name.clone(),
        annotation: format!("middleware.cn/{command}=true"),
    }
}

fn cancel_install(row: &PackageRow) -> PackageWrite {
    PackageWrite::CancelInstall { secret: row.name.clone() }
}

fn delete(row: &PackageRow) -> PackageWrite {
    PackageWrite::Delete { secret: row.name.clone() }
}

/// Returns the blocker, if any. Users must be checked here, because the Secret has no finalizer to
/// protect them.
fn find_blocker(row: &PackageRow, action: PackageAction, is_stuck: bool) -> Option<PackageBlocker> {
    let by = users(row);
    let removes_package = matches!(action, PackageAction::Disable | PackageAction::Remove);
    if !action.applies_to(row.state) {
        Some(PackageBlocker::State { state: row.state })
    } else if removes_package && !by.is_empty() {
        Some(PackageBlocker::Used { by })
    } else if action == PackageAction::Heal && is_stuck {
        Some(PackageBlocker::NoFallback)
    } else {
        None
    }
}

fn users(row: &PackageRow) -> Vec<String> {
    row.users
        .iter()
        .map(|user| format!("{}/{}", user.namespace, user.name))
        .chain(row.operators.clone())
        .collect()
}

/// Finds the previous package: the one that an install replaced most recently. If unknown, picks
/// the most used, then the newest.
fn find_fallback<'a>(cluster: &'a ClusterPackages, row: &PackageRow) -> Option<&'a PackageRow> {
    let others = cluster
        .packages
        .iter()
        .filter(|other| other.state == PackageState::Disabled && other.name != row.name);
    others.max_by_key(|other| (other.replaced, other.users.len(), version_numbers(&other.version)))
}

fn version_numbers(version: &str) -> Vec<u64> {
    version.split(|c: char| !c.is_ascii_digit()).filter_map(|part| part.parse().ok()).collect()
}

#[cfg(test)]
mod tests;
