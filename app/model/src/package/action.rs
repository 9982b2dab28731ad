//! Actions on an existing package. Each is planned from the current Secret, confirmed, and audited before and after.
//!
//! # Invariants
//!
//! - A package in use is never disabled or removed.
//! - A failed installation is cancelled before another package is enabled, because OpenSaola's retry would remove that one.

mod planning;

use serde::{Deserialize, Serialize};
use strum::{EnumString, IntoStaticStr};

use super::PackageState;

/// An action on a package.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, EnumString, IntoStaticStr)]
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
    pub const ALL: [PackageAction; 4] = [PackageAction::Enable, PackageAction::Disable, PackageAction::Remove, PackageAction::Heal];

    /// Returns the key used in URLs and in the REST API.
    pub const fn key(self) -> &'static str {
        self.into_str()
    }

    pub fn from_key(key: &str) -> Option<Self> {
        key.parse().ok()
    }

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

/// The URL parameters of a package action's page and form.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct PackageQuery {
    pub cluster: String,
    pub package: String,
    /// The key of an action.
    #[serde(rename = "deed")]
    pub action: String,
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
    /// Removes the install annotation. While it exists, the platform retries at every start and uninstalls the enabled package.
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
    /// Returns the other package that this plan enables, if any.
    pub fn fallback(&self) -> Option<&str> {
        self.writes.iter().find_map(|write| match write {
            PackageWrite::Annotate { secret, .. } if *secret != self.package => Some(secret.as_str()),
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

#[cfg(test)]
mod tests;
