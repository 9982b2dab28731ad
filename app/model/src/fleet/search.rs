//! What a search over everything finds.

use serde::{Deserialize, Serialize};

use crate::{EnsembleName, Health, MyId, action::ActionKind, operation::OperationRow};

/// The query of the page.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct SearchQuery {
    pub q: String,
}

/// One thing that was found.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Found {
    /// A deed that was named beside an ensemble.
    Action {
        ensemble: EnsembleName,
        action: ActionKind,
    },
    Ensemble {
        name: EnsembleName,
        health: Health,
    },
    Member {
        ensemble: EnsembleName,
        myid: MyId,
        pod: String,
        node: Option<String>,
    },
    Node {
        cluster: String,
        node: String,
        members: u16,
    },
    /// One that has not ended.
    Operation {
        row: OperationRow,
    },
    Person {
        name: String,
    },
}
