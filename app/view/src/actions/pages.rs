//! Data of the pages on which a user enters a change.
//!
//! A form page contains the input and its errors. It also contains the plan once the input is valid
//! and the user has requested a review.

use std::num::ParseIntError;

use menagerie_model::{
    EnsembleName, Timestamp,
    actions::{
        create::Preset, pod_template::PodObject, remedy::Remedy, restart::RestartMethod,
        upgrade::UpgradeChoice,
    },
    ensemble::driver::DriverKind,
    form_field::InvalidField,
    plan::{GuardFact, Plan},
    self_service::policy::Rule,
};
use serde::{Deserialize, Serialize};

use crate::actions::{
    create::{CreateForm, CreateOffer},
    pod_template::{CurrentPodField, CurrentVolume, form::PodForm},
    settings::{CurrentSetting, form::ConfigureForm},
};

/// The page that creates an ensemble.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct CreatePage {
    /// The available options.
    pub offer: CreateOffer,
    /// The only namespaces that the viewer can use. `None` if they can also name a new one.
    pub permitted_namespaces: Option<Vec<String>>,
    /// The presets that the policies of the form's location allow.
    pub presets: Vec<Preset>,
    /// Their rule for any other size.
    pub custom_size: Rule,
    pub form: CreateForm,
    /// Empty on the first visit.
    pub errors: Vec<InvalidField>,
    /// The plan to review.
    pub plan: Option<Plan>,
}

/// The page that changes ZooKeeper settings.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ConfigurePage {
    pub ensemble: EnsembleName,
    /// The object that stores the settings, for display: `ConfigMap orders-start`. `None` if
    /// Menagerie can't change them.
    pub object: Option<String>,
    /// The current values.
    pub settings: Vec<CurrentSetting>,
    pub form: ConfigureForm,
    /// Empty on the first visit.
    pub errors: Vec<InvalidField>,
    /// The plan to review, or a plan that explains why no change is possible.
    pub plan: Option<Plan>,
    /// The guard that blocks every change, shown in place of the form. A review has its plan
    /// instead.
    pub blocked_by: Option<GuardFact>,
    /// When the settings were read.
    pub read_at: Timestamp,
}

/// The page that changes the pod template.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct PodTemplatePage {
    pub ensemble: EnsembleName,
    /// The object that stores the template. `None` if Menagerie can't change it.
    pub object: Option<PodObject>,
    /// The current values.
    pub fields: Vec<CurrentPodField>,
    /// The volumes, which this page doesn't change.
    pub volume: CurrentVolume,
    pub form: PodForm,
    /// Empty on the first visit.
    pub errors: Vec<InvalidField>,
    /// The plan to review, or a plan that explains why no change is possible.
    pub plan: Option<Plan>,
    /// The guard that blocks every change, shown in place of the form. A review has its plan
    /// instead.
    pub blocked_by: Option<GuardFact>,
    /// When the template was read.
    pub read_at: Timestamp,
}

/// The restart page: the plan for the selected method, and the alternatives.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct RestartPage {
    pub driver: DriverKind,
    pub plan: Plan,
    /// All restart methods, Menagerie's own first.
    pub methods: Vec<RestartMethod>,
}

/// The page for choosing the target version of an upgrade.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct UpgradePage {
    pub name: EnsembleName,
    /// The running version.
    pub version: Option<String>,
    /// The available versions, newest first.
    pub choices: Vec<UpgradeChoice>,
    /// The guard that blocks every upgrade, if any.
    pub blocked_by: Option<GuardFact>,
    /// The command to use if Menagerie can't upgrade such an ensemble.
    pub command: Option<Remedy>,
    /// Server time when the page was built.
    pub now: Timestamp,
}

/// Parses a number of observers from a form. An empty field keeps their number.
pub fn parse_observers(input: &str) -> Result<Option<u16>, ParseIntError> {
    match input.trim() {
        "" => Ok(None),
        input => input.parse().map(Some),
    }
}
