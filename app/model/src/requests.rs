//! Change requests: changes that wait for a second person or for their time.
//!
//! A request is not a queued operation. It doesn't hold its ensemble, so it never delays a repair.
//! It can't be edited.

pub mod bulk;
mod cause;
pub mod direct_change;
mod subject;
mod submit;
pub mod warnings;

use std::fmt;

use serde::{Deserialize, Serialize};

pub use crate::{OperationId, Timestamp, access::Scope, self_service::request_state::RequestState};

pub use cause::Cause;

pub use subject::Subject;
pub use submit::{MAX_DAYS_AHEAD, StartTime, SubmitOptions};

/// The number of open requests that one account may have.
pub const MAX_OPEN_PER_ACCOUNT: u32 = 100;

/// A change request's ID: a UUID of version 7, so that IDs sort by time.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct RequestId(pub String);

impl fmt::Display for RequestId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

/// A requested change and what has become of it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ChangeRequest {
    pub id: RequestId,
    /// The ensemble or the znodes that would change, or the scope of the requested role.
    pub scope: Scope,
    pub subject: Subject,
    pub state: RequestState,
    pub reason: String,
    pub requested_by: String,
    pub requested_at: Timestamp,
    pub start: StartTime,
    /// The end of the wait for an approval or a start.
    pub expires_at: Timestamp,
    /// `None` until the approval, and for a request that only waits for its time.
    pub approval: Option<Decision>,
    /// The override of windows and freezes, with its reason.
    pub emergency: Option<Decision>,
    /// The decision to decline or withdraw the request.
    pub closure: Option<Decision>,
    /// Why an approved request still waits, or why the request expired, became outdated or failed.
    pub cause: Option<Cause>,
    /// The operation that the request started.
    pub operation: Option<OperationId>,
    /// When the request stopped waiting.
    pub ended_at: Option<Timestamp>,
}

impl ChangeRequest {
    /// Returns whether the request will never change again. A started operation has its own
    /// progress.
    pub const fn is_final(&self) -> bool {
        match self.state {
            RequestState::Started => self.operation.is_some(),
            state => !state.is_open(),
        }
    }
}

/// A person's decision about a request.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Decision {
    pub by: String,
    pub at: Timestamp,
    /// May be empty for an approval or a withdrawal.
    pub comment: String,
}
