//! The settings of the installation: their sections, the checklist of a new one, and values from
//! the configuration file.

use menagerie_model::actions::create::VersionOffer;
use serde::{Deserialize, Serialize};

/// A part of the settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum SettingsSection {
    Clusters,
    Addresses,
    Teams,
    /// Access as administrators see it, which begins with the accounts.
    Accounts,
    /// Access as everyone else sees it.
    OwnAccess,
    Receivers,
    Packages,
}

/// A step that a new installation needs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum SetupStep {
    Cluster,
    Ensemble,
    Backups,
    Receiver,
}

/// The steps in their order, each with whether it is done. Empty once all are.
pub type Checklist = Vec<(SetupStep, bool)>;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct InstallationPage {
    pub sections: Vec<SettingsSection>,
    pub checklist: Checklist,
    /// `None` unless the viewer administers everything.
    pub backups: Option<BackupSettings>,
    /// `None` if the viewer has no role.
    pub versions: Option<Vec<VersionOffer>>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BackupSettings {
    pub has_storage: bool,
    /// The keys of the configuration with their values. They hold no secret.
    pub values: Vec<(String, String)>,
}
