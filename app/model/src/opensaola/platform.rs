//! OpenSaola's `MiddlewareAction`s.

use serde::{Deserialize, Serialize};

use crate::{EnsembleName, Timestamp, Uid};

/// An action that OpenSaola was requested to run on an ensemble.
///
/// OpenSaola garbage-collects the object ten minutes after it ends. Menagerie retains the last
/// state that it saw.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ActionRow {
    pub uid: Uid,
    pub ensemble: EnsembleName,
    pub name: String,
    /// The baseline that defines the action.
    pub baseline: String,
    /// The time of the request.
    pub at: Option<Timestamp>,
    /// The state that OpenSaola reports. Empty until it has reconciled the object.
    pub state: String,
    /// The results of the steps, as OpenSaola reports them.
    #[serde(rename = "said")]
    pub messages: Vec<String>,
    /// Whether the object has been garbage-collected, which makes this row final.
    pub is_collected: bool,
}
