//! The fields and errors of the selection for a bulk change.

use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;

use crate::EnsembleName;

/// A field that only bulk changes have.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, IntoStaticStr)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum BulkField {
    Ensembles,
    Action,
    Settings,
    Canary,
    Concurrency,
}

/// The reason that a selection of ensembles can't be changed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum BulkError {
    /// None, or more than [`MAX_ENSEMBLES`].
    SelectionSize,
    NotAnEnsemble {
        value: String,
    },
    /// The first ensemble whose plan is blocked.
    Blocked {
        ensemble: Box<EnsembleName>,
    },
    NothingToChange,
}
