//! Operations. Each is created together with its audit intent, leased by an engine, and finished
//! together with its audit outcome. Steps are planned and checked elsewhere.

mod begin;
mod control_request;
mod finish;
mod lease;
mod list;
mod lock;
mod record;
mod subject;

pub use lease::Room;
pub(crate) use lease::{is_held, parse_uuid};
pub use list::OperationList;
use menagerie_model::{
    EnsembleName, OperationId, Timestamp,
    error::AppError,
    operations::{ControlRequest, FailureReason, OperationState, StepRecord, StepState},
    plan::Plan,
    self_service::capacity::{CapacityClaim, CeilingExceeded},
};
pub use subject::SubjectWrite;
pub(crate) use subject::{Written, refused};

use super::{AuditedNotice, Error, NewRestore, Principal, StoredRequest};

/// A checked plan that a user has confirmed.
#[derive(Clone, Debug)]
pub struct NewOperation {
    pub ensemble: EnsembleName,
    pub plan: Plan,
    /// The reason that the user gave.
    pub reason: String,
    /// The request ID, as in the log.
    pub request_id: String,
    pub requested_by: String,
    pub requested_at: Timestamp,
}

/// The rows that are committed together with a new operation, or not at all.
#[derive(Clone, Debug, Default)]
pub struct BeginOptions {
    /// The capacity to reserve.
    pub claim: Option<CapacityClaim>,
    /// The request that starts the operation, in its new state.
    pub request: Option<StoredRequest>,
    pub events: Vec<AuditedNotice>,
    /// The account whose permissions a data operation uses.
    pub requester: Option<Principal>,
    /// Unlike the row of another subject, it needs the number of the audit row.
    pub restore: Option<Box<NewRestore>>,
    /// The data operation that starts this one as one of its steps, and so isn't ended by it.
    pub parent: Option<OperationId>,
    pub subject: Option<SubjectWrite>,
}

/// The reason why an operation wasn't created.
#[derive(Debug, thiserror::Error)]
pub enum BeginError {
    /// Another operation is open on the members, or on the same znodes.
    #[error("operation {0} holds the ensemble")]
    Busy(OperationId),
    #[error("a ceiling would be exceeded")]
    Ceiling(Box<CeilingExceeded>),
    /// Another replica started the request, or a person decided otherwise.
    #[error("the request has changed since it was read")]
    RequestChanged,
    /// The row of its subject doesn't allow it.
    #[error("its subject refuses it")]
    Refused(Box<AppError>),
    /// The operation couldn't be stored.
    #[error(transparent)]
    Database(#[from] Error),
}

/// Whether an engine still holds an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lease {
    /// The lease is held. Includes any pending request to pause, continue or abort.
    Held { control_request: Option<ControlRequest> },
    /// Another engine took over, or the operation ended. Nothing was written, and the engine must
    /// stop.
    Lost,
}

/// An engine's hold on an operation. A step's own writes to Postgres name it, so that they fail
/// once the operation has ended or another engine has taken over.
#[derive(Clone, Debug)]
pub struct Leaseholder {
    pub operation: OperationId,
    pub holder: String,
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
    fn steps_done(&self) -> i16 {
        self.steps
            .iter()
            .filter(|step| matches!(step.state, StepState::Done | StepState::Skipped))
            .count() as i16
    }
}

/// The final result of an operation.
#[derive(Clone, Debug)]
pub enum OperationOutcome {
    /// Every step was completed and verified.
    Succeeded,
    /// A step failed.
    Failed(FailureReason),
    /// A user aborted the operation.
    Aborted,
}

impl OperationOutcome {
    fn state(&self) -> OperationState {
        match self {
            OperationOutcome::Succeeded => OperationState::Succeeded,
            OperationOutcome::Failed(_) => OperationState::Failed,
            OperationOutcome::Aborted => OperationState::Aborted,
        }
    }
}

/// The outcome of a request to pause, continue or abort.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ControlOutcome {
    /// The request is stored. The engine acts on it between steps.
    Recorded,
    NotFound,
    /// The operation's state doesn't allow the request.
    InvalidState,
}
