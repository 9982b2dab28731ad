//! The list of changes, which has requests, bulk changes and operations in one order.

use menagerie_model::{Timestamp, operations::OperationRow, requests::ChangeRequest};
use serde::{Deserialize, Serialize};

/// The URL parameters of the list.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct ChangesQuery {
    /// Only changes older than the one with this ID.
    pub before: String,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Change {
    Request(Box<ChangeRequest>),
    Operation(OperationRow),
}

impl Change {
    /// Returns the ID. Those of both kinds sort by time.
    pub fn id(&self) -> &str {
        match self {
            Self::Request(request) => &request.id.0,
            Self::Operation(row) => &row.id.0,
        }
    }
}

/// One page of changes. Each list is newest first.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ChangesPage {
    /// The requests that the viewer can decide, and the paused changes that they can continue. Only
    /// the first page has them.
    pub waiting: Vec<Change>,
    /// Whether more requests wait than are listed.
    pub has_more_waiting: bool,
    pub others: Vec<Change>,
    /// The value of [`ChangesQuery::before`] for the next page.
    pub next: Option<String>,
    pub now: Timestamp,
}
