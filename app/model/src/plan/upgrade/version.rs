//! Classifies a change between two ZooKeeper versions.
//!
//! An older minor release isn't guaranteed to read the data of a newer one, and upgrades are only documented between consecutive minor
//! releases.

use serde::{Deserialize, Serialize};

use crate::{
    ensemble::release::{Number, number},
    plan::GuardOutcome,
};

/// Older servers can't be upgraded to 3.5 or later, which misreads their snapshots (ZooKeeper's upgrade FAQ).
const FIRST_TO_LEAVE_3_4: Number = (3, 4, 6);
const AFTER_3_4: Number = (3, 5, 0);

/// The kind of a version change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum VersionChange {
    /// The template already has this image.
    SameImage,
    /// A different image of the running version.
    Same,
    /// A newer patch of the same minor release.
    Patch,
    /// The next minor release.
    Minor,
    /// Skips at least one minor release.
    Skips,
    /// A newer major release.
    Major,
    /// From before 3.4.6 to 3.5 or later.
    TooOld,
    /// An older patch of the same minor release.
    PatchBack,
    /// An older minor or major release.
    Back,
    /// One of the versions is missing or can't be parsed.
    Unknown,
}

impl VersionChange {
    /// Classifies the change from the running version to `to`.
    pub fn between(from: Option<&str>, to: &str) -> Self {
        let (Some(from), Some(to)) = (from.and_then(number), number(to)) else { return Self::Unknown };
        match (from, to) {
            _ if from < FIRST_TO_LEAVE_3_4 && to >= AFTER_3_4 => Self::TooOld,
            _ if from == to => Self::Same,
            ((a, b, was), (x, y, will)) if (a, b) == (x, y) => {
                if will > was {
                    Self::Patch
                } else {
                    Self::PatchBack
                }
            }
            _ if to < from => Self::Back,
            ((a, ..), (x, ..)) if a != x => Self::Major,
            ((_, b, _), (_, y, _)) if y - b == 1 => Self::Minor,
            _ => Self::Skips,
        }
    }

    /// Returns the guard outcome for this kind of change.
    pub const fn outcome(self) -> GuardOutcome {
        match self {
            Self::SameImage | Self::TooOld | Self::Back => GuardOutcome::Blocks,
            Self::Skips | Self::Major | Self::PatchBack | Self::Unknown => GuardOutcome::Warns,
            Self::Same | Self::Patch | Self::Minor => GuardOutcome::Passes,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn version_pairs_are_classified() {
        use VersionChange::{Back, Major, Minor, Patch, PatchBack, Same, Skips, TooOld, Unknown};
        for (from, to, change) in [
            ("3.9.3", "3.9.4", Patch),
            ("3.8.4", "3.9.4", Minor),
            ("3.7.2", "3.9.4", Skips),
            ("3.9.4", "4.0.0", Major),
            ("3.9.4", "3.9.4", Same),
            ("3.9.4-jre-17", "3.9.4", Same),
            ("3.9.4", "3.9.3", PatchBack),
            ("3.9.4", "3.8.4", Back),
            ("4.0.0", "3.9.4", Back),
            ("3.9.4", "3.10.0", Minor),
            ("3.9.10", "3.9.4", PatchBack),
            ("3.4.5", "3.5.10", TooOld),
            ("3.4.6", "3.5.10", Minor),
            ("3.4.5", "3.4.14", Patch),
            ("3.4.14", "3.9.4", Skips),
            ("latest", "3.9.4", Unknown),
            ("3.9.4", "stable", Unknown),
            ("", "3.9.4", Unknown),
        ] {
            assert_eq!(VersionChange::between(Some(from), to), change, "{from} to {to}");
        }
        assert_eq!(VersionChange::between(None, "3.9.4"), Unknown);
    }
}
