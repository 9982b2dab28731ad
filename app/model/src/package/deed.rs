//! Actions on an existing package. Each is planned from the current Secret, confirmed, and audited before and after.

mod planned;

use serde::{Deserialize, Serialize};

use super::PackageState;

/// An action on a package.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum PackageDeed {
    /// Requests an install.
    Enable,
    /// Requests an uninstall.
    Disable,
    /// Deletes the Secret and everything created from it.
    Remove,
    /// Clears a failed install, and re-enables the previous package if none is enabled.
    Heal,
}

impl PackageDeed {
    pub const ALL: [PackageDeed; 4] = [PackageDeed::Enable, PackageDeed::Disable, PackageDeed::Remove, PackageDeed::Heal];

    /// Returns the key used in URLs and in the REST API.
    pub const fn key(self) -> &'static str {
        match self {
            PackageDeed::Enable => "enable",
            PackageDeed::Disable => "disable",
            PackageDeed::Remove => "remove",
            PackageDeed::Heal => "heal",
        }
    }

    pub fn from_key(key: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|deed| deed.key() == key)
    }

    /// Returns whether the action makes sense for a package in `state`.
    pub const fn suits(self, state: PackageState) -> bool {
        match self {
            PackageDeed::Enable => matches!(state, PackageState::Disabled),
            PackageDeed::Disable => matches!(state, PackageState::Enabled),
            PackageDeed::Heal => matches!(state, PackageState::Failed),
            PackageDeed::Remove => !matches!(state, PackageState::Gone),
        }
    }

    /// Returns whether the action removes something that others might need.
    pub const fn takes(self) -> bool {
        !matches!(self, PackageDeed::Enable)
    }
}

/// The URL parameters of a package action's page and form.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct PackageQuery {
    pub cluster: String,
    pub package: String,
    /// The key of an action.
    pub deed: String,
}

/// The preview of a package action.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PackagePlan {
    pub cluster: String,
    /// The namespace of the Secret.
    pub namespace: String,
    pub package: String,
    pub deed: PackageDeed,
    /// In execution order.
    pub writes: Vec<PackageWrite>,
    /// The enabled package that this action would replace, if any.
    pub replaces: Option<String>,
    pub obstacle: Option<PackageObstacle>,
    /// The observed version of the Secret. The plan is outdated once it changes.
    pub seen: String,
}

/// One write to Kubernetes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum PackageWrite {
    /// Adds an annotation that requests an action from the platform.
    Annotate { secret: String, annotation: String },
    /// Removes the install annotation. While it exists, the platform retries at every start and uninstalls the enabled package.
    TakeBack { secret: String },
    /// Deletes a Secret. The platform garbage-collects the objects created from it.
    Delete { secret: String },
}

/// The reason that a package action isn't possible.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum PackageObstacle {
    /// The action doesn't apply in this state.
    State { state: PackageState },
    /// Ensembles or operators use the package, and couldn't be changed or deleted without it.
    Used { by: Vec<String> },
    /// No other package could be enabled instead.
    NothingElse,
    /// No package is enabled.
    NothingEnabled,
    /// The ensemble has that package already.
    SamePackage,
    /// An update to this version was requested but hasn't been applied.
    Pending { version: String },
    /// No update was requested.
    NothingAsked,
    /// OpenSaola doesn't manage the ensemble.
    NotOfThePlatform,
}

impl PackagePlan {
    /// Returns the other package that this plan enables, if any.
    pub fn heir(&self) -> Option<&str> {
        self.writes.iter().find_map(|write| match write {
            PackageWrite::Annotate { secret, .. } if *secret != self.package => Some(secret.as_str()),
            _ => None,
        })
    }

    /// Returns the packages whose install request this plan cancels.
    pub fn taken_back(&self) -> impl Iterator<Item = &str> {
        self.writes.iter().filter_map(|write| match write {
            PackageWrite::TakeBack { secret } => Some(secret.as_str()),
            _ => None,
        })
    }
}

#[cfg(test)]
mod tests;
