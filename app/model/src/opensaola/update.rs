//! Moves an existing ensemble to another package.
//!
//! The update is requested with an annotation. If OpenSaola can't find the version, it keeps
//! retrying and ignores all other changes until the annotation is removed.
//!
//! # Invariants
//!
//! - An ensemble is only ever moved to the enabled package.

use serde::{Deserialize, Serialize};

use super::PackageBlocker;
use crate::{EnsembleName, self_service::policy::PolicyDecision};

/// The plan for requesting a package update, or for cancelling one.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PackageUpdate {
    pub ensemble: EnsembleName,
    /// The current package.
    pub from: String,
    /// The enabled package, which is the only one that OpenSaola would find.
    pub to: String,
    /// The version of the enabled package.
    pub version: String,
    /// A requested version that OpenSaola hasn't applied.
    #[serde(rename = "asked")]
    pub pending_version: Option<String>,
    /// OpenSaola's message about that request, verbatim.
    #[serde(rename = "said")]
    pub message: Option<String>,
    #[serde(rename = "obstacle")]
    pub blocker: Option<PackageBlocker>,
    /// The version of the object on which the plan is based.
    #[serde(rename = "seen")]
    pub observed_version: String,
    /// `None` without a policy.
    pub policy: Option<PolicyDecision>,
}

impl PackageUpdate {
    /// Returns whether a request is pending. It must be cancelled before anything else can be done.
    pub const fn is_pending(&self) -> bool {
        self.pending_version.is_some()
    }

    /// Sets the blocker for a cancellation if `cancel` is true, and for an update otherwise.
    #[must_use]
    pub fn with_blocker(self, cancel: bool) -> Self {
        let blocker = match &self.pending_version {
            _ if self.from.is_empty() => Some(PackageBlocker::NotOpenSaola),
            Some(version) if !cancel => Some(PackageBlocker::Pending { version: version.clone() }),
            None if cancel => Some(PackageBlocker::NothingPending),
            None if self.to.is_empty() => Some(PackageBlocker::NothingEnabled),
            None if self.to == self.from => Some(PackageBlocker::SamePackage),
            _ => None,
        };
        Self { blocker, ..self }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn update(to: &str, pending_version: Option<&str>) -> PackageUpdate {
        PackageUpdate {
            ensemble: EnsembleName::new("alpha", "orders", "zk"),
            from: "zookeeper-1".into(),
            to: to.into(),
            version: "2".into(),
            pending_version: pending_version.map(str::to_owned),
            message: None,
            blocker: None,
            observed_version: "7".into(),
            policy: None,
        }
    }

    #[test]
    fn update_and_cancel_report_their_blockers() {
        let blocker =
            |to, pending_version, cancel| update(to, pending_version).with_blocker(cancel).blocker;
        assert_eq!(blocker("zookeeper-2", None, false), None);
        assert_eq!(blocker("zookeeper-1", None, false), Some(PackageBlocker::SamePackage));
        assert_eq!(blocker("", None, false), Some(PackageBlocker::NothingEnabled));
        assert_eq!(
            blocker("zookeeper-2", Some("9"), false),
            Some(PackageBlocker::Pending { version: "9".into() })
        );
        assert_eq!(blocker("zookeeper-2", None, true), Some(PackageBlocker::NothingPending));
        assert_eq!(blocker("", Some("9"), true), None, "a pending request can always be cancelled");
        let plain = PackageUpdate { from: String::new(), ..update("zookeeper-2", None) };
        assert_eq!(plain.with_blocker(false).blocker, Some(PackageBlocker::NotOpenSaola));
    }
}
