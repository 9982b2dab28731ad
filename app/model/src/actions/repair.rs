//! The facts that guards establish about the way back from a failed change.

use serde::{Deserialize, Serialize};

use crate::actions::last_good::Unverified;

/// A fact about the way back from a failed change.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum RepairFact {
    /// No change has failed.
    NothingToRepair,
    /// The previous image, taken from the serving members. `None` if they don't identify one.
    #[serde(rename = "ImageBefore")]
    PreviousImage { image: Option<String> },
    /// The last known good template revision, or `None` if it wasn't retained.
    #[serde(rename = "TemplateBefore")]
    PreviousTemplate { revision: Option<String> },
    /// No member has served with this configuration yet, and after a stop all would start with it.
    #[serde(rename = "NeverServed")]
    Unverified {
        #[serde(rename = "what")]
        part: Unverified,
    },
    /// The template changed while the ensemble was stopped. The last known good one is restored
    /// first.
    #[serde(rename = "TemplateReturns")]
    TemplateRolledBack,
}
