//! Operations. Each is created together with its audit intent, leased by an engine, and finished together with its audit outcome. Steps are
//! planned and checked elsewhere.

mod begin;
mod finish;
mod last;
mod lease;
mod list;
mod record;
mod wish;

use menagerie_model::{
    EnsembleName, OperationId, Timestamp,
    operation::{OperationState, OperationWish, StepRecord, StepState, Trouble},
    plan::Plan,
};

use super::Error;

/// A checked plan that a user has confirmed.
#[derive(Clone, Debug)]
pub struct NewOperation {
    pub ensemble: EnsembleName,
    pub plan: Plan,
    /// The reason that the user gave.
    pub reason: String,
    /// The request ID, as in the log.
    pub request_id: String,
    pub asked_by: String,
    pub asked_at: Timestamp,
}

/// The reason why an operation wasn't created.
#[derive(Debug, thiserror::Error)]
pub enum BeginError {
    /// Another operation is open on the ensemble.
    #[error("operation {0} holds the ensemble")]
    Busy(OperationId),
    /// The operation couldn't be stored.
    #[error(transparent)]
    Database(#[from] Error),
}

/// Whether an engine still holds an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lease {
    /// The lease is held. Includes any pending request to pause, continue or abort.
    Held { wish: Option<OperationWish> },
    /// Another engine took over, or the operation ended. Nothing was written, and the engine must stop.
    Lost,
}

/// An operation's progress, saved after each step and while the engine waits.
#[derive(Clone, Debug)]
pub struct Progress {
    pub steps: Vec<StepRecord>,
    /// The longest gap between two responses from a leader.
    pub longest_leaderless_ms: Option<u64>,
    /// The number of leader changes during the operation.
    pub elections: u16,
}

impl Progress {
    /// Counts the steps that are done or skipped.
    fn done(&self) -> i16 {
        self.steps.iter().filter(|s| matches!(s.state, StepState::Done | StepState::Skipped)).count() as i16
    }
}

/// The final result of an operation.
#[derive(Clone, Debug)]
pub enum Ending {
    /// Every step was completed and verified.
    Succeeded,
    /// A step failed.
    Failed(Trouble),
    /// A user aborted the operation.
    Aborted,
}

impl Ending {
    fn state(&self) -> OperationState {
        match self {
            Ending::Succeeded => OperationState::Succeeded,
            Ending::Failed(_) => OperationState::Failed,
            Ending::Aborted => OperationState::Aborted,
        }
    }
}

/// The outcome of a request to pause, continue or abort.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Wished {
    /// The request is stored. The engine acts on it between steps.
    Recorded,
    Missing,
    /// The operation's state doesn't allow the request.
    NotNow,
}
