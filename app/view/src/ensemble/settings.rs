//! The page that shows an ensemble's settings, pod template, volumes and security.

use menagerie_model::{
    EnsembleName, Timestamp,
    actions::{ActionKind, expand_volumes::ClaimState},
    error::AppError,
};
use serde::{Deserialize, Serialize};

use super::page::ActionButton;
use crate::actions::{
    pod_template::CurrentPodField, security::SecurityOverview, settings::CurrentSetting,
};

/// The actions whose buttons are on this page, and not in the ensemble's header.
pub const SETTINGS_ACTIONS: [ActionKind; 4] = [
    ActionKind::Configure,
    ActionKind::PodTemplate,
    ActionKind::ExpandVolumes,
    ActionKind::Security,
];

/// Each part is read on its own, so one that fails leaves the others.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct SettingsPage {
    pub name: EnsembleName,
    /// Empty if Menagerie doesn't know where the ensemble keeps them.
    pub settings: Result<Vec<CurrentSetting>, AppError>,
    /// The settings that the members report, each with its different values.
    pub reported: Vec<(String, Vec<u32>)>,
    /// Empty if Menagerie doesn't manage it.
    pub pod_template: Result<Vec<CurrentPodField>, AppError>,
    pub claims: Vec<ClaimState>,
    /// `None` if Menagerie doesn't manage it.
    pub security: Result<Option<SecurityOverview>, AppError>,
    pub buttons: Vec<ActionButton>,
    /// Whether the viewer can let it take tenants.
    pub can_share: bool,
    pub now: Timestamp,
}
