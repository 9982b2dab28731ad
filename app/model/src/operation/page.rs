//! Pages of operations: one, and a list of them.

use serde::{Deserialize, Serialize};

use crate::{EnsembleStatus, Operation, Timestamp, action::ActionKind, operation::OperationRow};

/// What the URL of the list asks for.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct OperationQuery {
    /// A state's word; empty for all.
    pub state: String,
    /// `cluster/namespace/name`; empty for all.
    pub ensemble: String,
    /// Page number from 1.
    pub page: String,
}

/// One page of operations, newest first.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct OperationsPage {
    /// At most 50.
    pub rows: Vec<OperationRow>,
    /// Rows that match.
    pub matched: u32,
    /// This page, from 1.
    pub page: u32,
    /// The server's clock when this was made.
    pub now: Timestamp,
}

/// All that the operation's page shows.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct OperationPage {
    /// The operation.
    pub operation: Operation,
    /// The ensemble as it is now; `None` when it is not (yet, or any more) there.
    pub status: Option<EnsembleStatus>,
    /// The deed that leads back from it, where it came to nothing and one does.
    #[serde(default)]
    pub way_out: Option<ActionKind>,
    /// The server's clock when this was made.
    pub now: Timestamp,
}

impl OperationPage {
    /// The same page once nothing has been heard since then. What was recorded stays; how the members are is unknown.
    pub fn unknown_since(self, since: Timestamp) -> Self {
        Self { status: self.status.map(|status| status.unknown_since(since)), ..self }
    }
}
