//! The pages of operations.

use menagerie_model::{
    EnsembleStatus, Operation, Timestamp, actions::ActionKind, operations::OperationRow,
};
use serde::{Deserialize, Serialize};

use crate::ensemble::page::EnsemblePage;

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
    pub frame: Option<Box<EnsemblePage>>,
    /// The action that recovers from an unsuccessful operation, if there is one.
    pub recovery: Option<ActionKind>,
    /// `None` unless the operation has ended and has changed znodes that the user may read. Also
    /// `None` if there is an undo that the user may not use.
    pub undo: Option<OperationUndo>,
    /// Server time when the page was built.
    pub now: Timestamp,
}

/// The state of the undo of an operation that has changed znodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum OperationUndo {
    /// The user may undo the change with this audit number.
    Available {
        number: i64,
    },
    Used,
    /// None was stored, or it has expired.
    NotKept,
}

impl OperationUndo {
    /// Returns the number of the change, if the user can undo it.
    pub const fn number(self) -> Option<i64> {
        match self {
            Self::Available { number } => Some(number),
            Self::Used | Self::NotKept => None,
        }
    }
}

impl OperationPage {
    /// Marks the ensemble's status as unknown, because no update has arrived since `since`. The
    /// recorded progress stays.
    pub fn unknown_since(self, since: Timestamp) -> Self {
        let status = self.status.map(|status| status.unknown_since(since));
        let frame = self.frame.map(|frame| Box::new(frame.unknown_since(since)));
        Self { status, frame, ..self }
    }

    /// Returns the page as if it had been built at `now`, to compare it with a later one.
    #[must_use]
    pub fn at(self, now: Timestamp) -> Self {
        Self {
            now,
            frame: self.frame.map(|frame| Box::new(EnsemblePage { now, ..*frame })),
            ..self
        }
    }
}
