//! Moves an existing ensemble to another package.
//!
//! The update is requested with an annotation. If OpenSaola can't find the version, it keeps retrying and ignores all other changes until
//! the annotation is removed.

use serde::{Deserialize, Serialize};

use super::PackageObstacle;
use crate::EnsembleName;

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
    pub asked: Option<String>,
    /// OpenSaola's message about that request, verbatim.
    pub said: Option<String>,
    pub obstacle: Option<PackageObstacle>,
    /// The version of the object on which the plan is based.
    pub seen: String,
}

impl PackageUpdate {
    /// Returns whether a request is pending. It must be cancelled before anything else can be done.
    pub const fn takes_back(&self) -> bool {
        self.asked.is_some()
    }

    /// Sets the blocker for a cancellation if `cancel` is true, and for an update otherwise.
    #[must_use]
    pub fn wishing(self, takes_back: bool) -> Self {
        let obstacle = match &self.asked {
            _ if self.from.is_empty() => Some(PackageObstacle::NotOfThePlatform),
            Some(version) if !takes_back => Some(PackageObstacle::Pending { version: version.clone() }),
            None if takes_back => Some(PackageObstacle::NothingAsked),
            None if self.to.is_empty() => Some(PackageObstacle::NothingEnabled),
            None if self.to == self.from => Some(PackageObstacle::SamePackage),
            _ => None,
        };
        Self { obstacle, ..self }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn update(to: &str, asked: Option<&str>) -> PackageUpdate {
        PackageUpdate {
            ensemble: EnsembleName::new("alpha", "orders", "zk"),
            from: "zookeeper-1".into(),
            to: to.into(),
            version: "2".into(),
            asked: asked.map(str::to_owned),
            said: None,
            obstacle: None,
            seen: "7".into(),
        }
    }

    #[test]
    fn update_and_cancel_report_their_blockers() {
        let obstacle = |to, asked, takes_back| update(to, asked).wishing(takes_back).obstacle;
        assert_eq!(obstacle("zookeeper-2", None, false), None);
        assert_eq!(obstacle("zookeeper-1", None, false), Some(PackageObstacle::SamePackage));
        assert_eq!(obstacle("", None, false), Some(PackageObstacle::NothingEnabled));
        assert_eq!(obstacle("zookeeper-2", Some("9"), false), Some(PackageObstacle::Pending { version: "9".into() }));
        assert_eq!(obstacle("zookeeper-2", None, true), Some(PackageObstacle::NothingAsked));
        assert_eq!(obstacle("", Some("9"), true), None, "a pending request can always be cancelled");
        let plain = PackageUpdate { from: String::new(), ..update("zookeeper-2", None) };
        assert_eq!(plain.wishing(false).obstacle, Some(PackageObstacle::NotOfThePlatform));
    }
}
