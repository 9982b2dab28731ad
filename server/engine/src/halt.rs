//! The reasons why work on an operation stops, temporarily or for good.

use std::{fmt, time::Duration};

use menagerie_kubernetes::WriteError;
use menagerie_model::operations::FailureReason;

/// The reason why the engine stops working on an operation.
#[derive(Debug)]
pub(super) enum Halt {
    /// Every step has completed.
    Succeeded,
    /// A user aborted the operation.
    Aborted,
    /// A user paused the operation.
    Paused,
    /// A guard no longer passes. The operation is paused until a user continues it.
    Blocked(FailureReason),
    /// A step of a data operation waits. An engine leases it again after this time.
    Deferred(Duration),
    /// A step failed.
    Failed(FailureReason),
    /// This replica is shutting down. The next engine resumes the operation.
    ShuttingDown,
    /// Another engine may hold the lease.
    LeaseLost,
}

impl Halt {
    /// Returns the failure for an object that someone else has changed during the operation.
    pub const fn conflict(object: String) -> Self {
        Self::Failed(FailureReason::Conflict { object })
    }
}

impl fmt::Display for Halt {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Halt::Succeeded => f.write_str("succeeded"),
            Halt::Aborted => f.write_str("was aborted"),
            Halt::Paused => f.write_str("was paused"),
            Halt::Blocked(failure) => write!(f, "was paused automatically: {failure:?}"),
            Halt::Deferred(delay) => write!(f, "waits for {delay:?}"),
            Halt::Failed(failure) => write!(f, "failed: {failure:?}"),
            Halt::ShuttingDown => f.write_str("was released for shutdown"),
            Halt::LeaseLost => f.write_str("lost its lease"),
        }
    }
}

/// Converts a write error that won't be retried into a step failure, preserving the message from
/// Kubernetes.
impl From<WriteError> for Halt {
    fn from(error: WriteError) -> Self {
        Halt::Failed(match error {
            WriteError::Conflict { object, .. } => FailureReason::Conflict { object },
            WriteError::NotFound { .. } => FailureReason::EnsembleGone,
            WriteError::Refused { message, .. } => FailureReason::KubernetesRefused { message },
            error @ (WriteError::FieldConflict { .. } | WriteError::Unreachable { .. }) => {
                FailureReason::KubernetesRefused { message: error.to_string() }
            }
        })
    }
}
