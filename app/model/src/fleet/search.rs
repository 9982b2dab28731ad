//! The query and results of the global search.

use serde::{Deserialize, Serialize};

use crate::{EnsembleName, Health, MyId, action::ActionKind, operation::OperationRow};

/// The URL parameters of the search page.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct SearchQuery {
    pub q: String,
}

/// One search result.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum SearchHit {
    /// The query named both an action and an ensemble.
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
    /// An open operation.
    Operation {
        row: OperationRow,
    },
    #[serde(rename = "Person")]
    User {
        name: String,
    },
}
