//! Data of the operation list and of an operation's page.

use serde::{Deserialize, Serialize};

use crate::{EnsemblePage, EnsembleStatus, Operation, Timestamp, action::ActionKind, operation::OperationRow};

/// The filter of the operation list, as typed. The store parses it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct OperationQuery {
    /// The key of a state; empty for all.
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
    /// Number of matching rows on all pages.
    pub matched: u32,
    /// This page, from 1.
    pub page: u32,
    /// Server time when the page was built.
    pub now: Timestamp,
}

/// The content of an operation's page.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct OperationPage {
    pub operation: Operation,
    /// The ensemble's current status. `None` if it doesn't exist yet or no longer does.
    pub status: Option<EnsembleStatus>,
    /// The ensemble for the frame around the page. `None` like `status`, and for REST.
    #[serde(default)]
    pub frame: Option<Box<EnsemblePage>>,
    /// The action that recovers from an unsuccessful operation, if there is one.
    #[serde(default)]
    #[serde(rename = "way_out")]
    pub recovery: Option<ActionKind>,
    /// Server time when the page was built.
    pub now: Timestamp,
}

impl OperationPage {
    /// Marks the ensemble's status as unknown, because no update has arrived since `since`. The recorded progress stays.
    pub fn unknown_since(self, since: Timestamp) -> Self {
        let status = self.status.map(|status| status.unknown_since(since));
        let frame = self.frame.map(|frame| Box::new(frame.unknown_since(since)));
        Self { status, frame, ..self }
    }

    /// Returns the page as if it had been built at `now`, to compare it with a later one.
    #[must_use]
    pub fn at(self, now: Timestamp) -> Self {
        Self { now, frame: self.frame.map(|frame| Box::new(EnsemblePage { now, ..*frame })), ..self }
    }
}
