//! Pages on which a change is chosen or typed: the form with its faults, and the plan once there are none and a review was asked for.

use serde::{Deserialize, Serialize};

use crate::{
    EnsembleName, Timestamp,
    action::{
        create::{CreateFault, CreateForm, CreateOffer},
        pod_template::{PodForm, PodObject, PresentPod, PresentVolume},
        setting::{ConfigureForm, PresentSetting},
    },
    ensemble::driver::DriverKind,
    plan::{GuardFact, Plan, restart::RestartWay, upgrade::UpgradeChoice},
};

/// The create page: the form with its faults, and the plan once there are none and a review was asked for.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct CreatePage {
    /// What can be chosen from.
    pub offer: CreateOffer,
    /// What was typed.
    pub form: CreateForm,
    /// What is wrong with it; empty on the first visit.
    pub faults: Vec<CreateFault>,
    /// The review.
    pub plan: Option<Plan>,
}

/// The page of a change of settings: the form with its faults, and the plan once there are none and a review was asked for.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ConfigurePage {
    /// The ensemble.
    pub ensemble: EnsembleName,
    /// Where they stand, for people: `ConfigMap orders-start`; `None` where this panel does not change them.
    pub object: Option<String>,
    /// As they stand.
    pub settings: Vec<PresentSetting>,
    /// What was typed.
    pub form: ConfigureForm,
    /// What is wrong with it; empty on the first visit.
    pub faults: Vec<CreateFault>,
    /// The review, or why there can be none.
    pub plan: Option<Plan>,
    /// When they were read.
    pub read_at: Timestamp,
}

/// The page of a change of the pod template: the form with its faults, and the plan once there are none and a review was asked for.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct PodTemplatePage {
    /// The ensemble.
    pub ensemble: EnsembleName,
    /// Where it stands; `None` where this panel does not change it.
    pub object: Option<PodObject>,
    /// As it stands.
    pub fields: Vec<PresentPod>,
    /// The volumes, which stay as they are.
    pub volume: PresentVolume,
    /// What was typed.
    pub form: PodForm,
    /// What is wrong with it; empty on the first visit.
    pub faults: Vec<CreateFault>,
    /// The review, or why there can be none.
    pub plan: Option<Plan>,
    /// When it was read.
    pub read_at: Timestamp,
}

/// The page of a restart: the plan of one way, and the others beside it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct RestartPage {
    /// Who runs the ensemble.
    pub driver: DriverKind,
    /// What would be done.
    pub plan: Plan,
    /// Every way that there could be, the panel's own first.
    pub ways: Vec<RestartWay>,
}

/// The page that asks for a version.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct UpgradePage {
    /// The ensemble.
    pub name: EnsembleName,
    /// The version that runs.
    pub version: Option<String>,
    /// What is offered, newest first.
    pub choices: Vec<UpgradeChoice>,
    /// What stands in the way of any of them.
    pub blocked_by: Option<GuardFact>,
    /// The server's clock when this was made.
    pub now: Timestamp,
}
