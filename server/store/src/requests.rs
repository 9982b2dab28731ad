//! Change requests. Each step is written together with its audit rows, its notices and its effect.
//!
//! # Invariants
//!
//! - A step is written only over the revision that was read. Of two replicas that start a request,
//!   or of a start and a withdrawal, exactly one succeeds.
//! - Locks are taken in this order: the request, the operation, capacity or bindings, the audit.

mod audience;
mod bulk;
pub mod direct_change;
mod due;
mod read;
mod write;

pub use audience::Audience;
use menagerie_model::{
    Timestamp,
    alerts::notice::Notice,
    requests::{Cause, ChangeRequest},
    self_service::{capacity::CeilingExceeded, request_state::RequestState},
};
use uuid::Uuid;

use crate::{AuditIntent, Error};
pub use read::{RequestFilter, RequestList};
pub use write::{NewRequest, RequestEffect};
pub(crate) use write::{append_events, update};

/// A request with the facts that users don't see.
#[derive(Clone, Debug)]
pub struct StoredRequest {
    pub id: Uuid,
    pub revision: i32,
    pub request: ChangeRequest,
    pub requester: Principal,
    /// The accounts that controlled the requester's when the request was filed.
    pub controllers: Vec<Uuid>,
    pub approver: Option<Principal>,
    /// When a replica next looks at the request. `None` once it is final.
    pub due_at: Option<Timestamp>,
}

impl StoredRequest {
    /// Moves the request to a state in which it no longer waits.
    pub fn end(&mut self, state: RequestState, cause: Option<Cause>, now: Timestamp) {
        self.request.state = state;
        self.request.cause = cause;
        self.request.ended_at = Some(now);
        self.due_at = None;
        if state != RequestState::Started
            && let Some(bulk) = self.request.subject.bulk_mut()
        {
            bulk.cancel_waiting();
        }
    }
}

/// An account, and the token through which it acted.
#[derive(Clone, Copy, Debug)]
pub struct Principal {
    pub account: Uuid,
    pub token: Option<Uuid>,
}

/// Something that is both audited and announced to receivers.
#[derive(Clone, Debug)]
pub struct AuditedNotice {
    pub audit: AuditIntent,
    /// Empty if receivers needn't hear of it.
    pub notices: Vec<Notice>,
}

/// The reason why a request wasn't written.
#[derive(Debug, thiserror::Error)]
pub enum RequestError {
    #[error("the request has changed since it was read")]
    Changed,
    #[error("the account has too many open requests")]
    TooMany,
    #[error("a ceiling would be exceeded")]
    Ceiling(Box<CeilingExceeded>),
    #[error(transparent)]
    Database(#[from] Error),
}
