//! The parts that all changes share when Helm, Argo CD or Flux deploys them, and Menagerie only restarts the members.

use serde::{Deserialize, Serialize};

use super::{Guard, GuardFact, PlanContext, adopt};
use crate::EnsembleStatus;

/// The time that a plan allows for committing and deploying the values.
pub(super) const DEPLOY_S: u16 = 60;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum DeploymentFact {
    /// Kubernetes would restart the members itself, regardless of the leader.
    NeedsOnDelete,
    /// The user has yet to deploy this image.
    AwaitsImage {
        image: String,
    },
    /// The user has yet to deploy these `key=value` settings.
    AwaitsSettings {
        settings: Vec<String>,
    },
    /// This image, variable, file or word of a script keeps Menagerie from knowing the settings.
    SettingsUnreadable {
        subject: String,
    },
    /// The chart has no value for these settings.
    NotInChart {
        settings: Vec<String>,
    },
    /// This ConfigMap was written after a member started, whose settings are therefore unknown.
    ConfigMapChanged {
        name: String,
    },
    /// A bulk change would wait for a person to deploy this ensemble.
    NotInBulk,
    /// The deployed template also differs in these fields.
    UnplannedChanges {
        fields: Vec<String>,
    },
    ImageNotPulled {
        pod: String,
        image: String,
    },
}

/// Returns whether the ensemble is one StatefulSet that belongs to such a tool.
pub fn is_deployed(status: &EnsembleStatus) -> bool {
    status.deployer.is_some() && adopt::is_adoptable(status)
}

pub(super) fn check_strategy(cx: &PlanContext<'_>) -> Option<Guard> {
    (cx.update_strategy != "OnDelete").then(|| Guard::blocks(GuardFact::Deployment(DeploymentFact::NeedsOnDelete)))
}
