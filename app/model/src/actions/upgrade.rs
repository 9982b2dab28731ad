//! The versions that an ensemble can change to, and what each change means.

use serde::{Deserialize, Serialize};

use crate::ensemble::{
    driver::DriverKind,
    release::{VersionNumber, parse_version},
};

/// Older servers can't be upgraded to 3.5 or later, because leader election between them fails.
const MIN_UPGRADABLE_TO_3_5: VersionNumber = (3, 4, 6);
const V3_5: VersionNumber = (3, 5, 0);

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
    #[serde(rename = "patch_back")]
    PatchDowngrade,
    /// An older minor or major release.
    #[serde(rename = "back")]
    Downgrade,
    /// One of the versions is missing or can't be parsed.
    Unknown,
}

impl VersionChange {
    /// Classifies the change from the running version to `to`.
    pub fn between(from: Option<&str>, to: &str) -> Self {
        let (Some(from), Some(to)) = (from.and_then(parse_version), parse_version(to)) else {
            return Self::Unknown;
        };
        match (from, to) {
            _ if from < MIN_UPGRADABLE_TO_3_5 && to >= V3_5 => Self::TooOld,
            _ if from == to => Self::Same,
            ((from_major, from_minor, from_patch), (to_major, to_minor, to_patch))
                if (from_major, from_minor) == (to_major, to_minor) =>
            {
                if to_patch > from_patch {
                    Self::Patch
                } else {
                    Self::PatchDowngrade
                }
            }
            _ if to < from => Self::Downgrade,
            ((from_major, ..), (to_major, ..)) if from_major != to_major => Self::Major,
            ((_, from_minor, _), (_, to_minor, _)) if to_minor - from_minor == 1 => Self::Minor,
            _ => Self::Skips,
        }
    }
}

/// An offered version, and the kind of change that it would be.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct UpgradeChoice {
    pub version: String,
    pub image: String,
    pub change: VersionChange,
}

/// A fact about an upgrade.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum UpgradeFact {
    /// Whether the configuration offers the version for the ensemble's driver.
    VersionOffered { version: String, offered: bool },
    /// The running and the requested version.
    TargetVersion { from: Option<String>, to: String, change: VersionChange },
    /// The members have SASL passwords, which this version refuses unless FIPS mode is turned off.
    FipsRefusesSasl { version: String },
    /// With this driver the owner chooses the image, so Menagerie doesn't change it.
    #[serde(rename = "ImageElsewhere")]
    UpgradeUnsupported { driver: DriverKind },
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn version_pairs_are_classified() {
        use VersionChange::{
            Downgrade, Major, Minor, Patch, PatchDowngrade, Same, Skips, TooOld, Unknown,
        };
        for (from, to, change) in [
            ("3.9.3", "3.9.4", Patch),
            ("3.8.4", "3.9.4", Minor),
            ("3.7.2", "3.9.4", Skips),
            ("3.9.4", "4.0.0", Major),
            ("3.9.4", "3.9.4", Same),
            ("3.9.4-jre-17", "3.9.4", Same),
            ("3.9.4", "3.9.3", PatchDowngrade),
            ("3.9.4", "3.8.4", Downgrade),
            ("4.0.0", "3.9.4", Downgrade),
            ("3.9.4", "3.10.0", Minor),
            ("3.9.10", "3.9.4", PatchDowngrade),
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
