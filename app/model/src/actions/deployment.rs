//! The facts about changes that the user deploys through Helm or GitOps.

use serde::{Deserialize, Serialize};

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
