//! Messages of the upgrade page, and about the kinds of version change.

use menagerie_model::{actions::upgrade::VersionChange, ensemble::driver::DriverKind};

pub struct UpgradeMessages {
    /// The heading of the choice of version.
    pub choose: &'static str,
    pub choose_note: &'static str,
    /// The label next to a version.
    pub change: fn(VersionChange) -> &'static str,
    /// The running version, as a sentence.
    pub current: fn(Option<&str>) -> String,
    /// Shown when no version is available.
    pub none: &'static str,
    pub none_detail: &'static str,
    pub missing_version: &'static str,
    /// Explains where to change the image when Menagerie cannot.
    pub managed_elsewhere: fn(DriverKind) -> &'static str,
}
