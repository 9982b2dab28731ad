//! The states of an operation, and the requests by which users control it.

use serde::{Deserialize, Serialize};
use strum::{EnumIter, EnumString, IntoStaticStr, VariantArray};

/// The lifecycle state of an operation.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    Hash,
    Serialize,
    Deserialize,
    EnumString,
    IntoStaticStr,
    EnumIter,
    VariantArray,
)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum OperationState {
    /// Recorded, but not yet claimed by an engine.
    Queued,
    /// An engine holds its lease.
    Running,
    /// Stopped between two steps, by a user or by a guard that no longer passes.
    Paused,
    /// Every step completed with evidence.
    Succeeded,
    /// A step failed. Earlier changes aren't rolled back.
    Failed,
    /// Ended by a user between two steps.
    Aborted,
}

impl OperationState {
    /// Returns whether the operation still locks its ensemble against other operations.
    pub const fn is_open(self) -> bool {
        matches!(self, OperationState::Queued | OperationState::Running | OperationState::Paused)
    }
}

/// A user's request to an open operation. It takes effect between two steps.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    Serialize,
    Deserialize,
    EnumString,
    IntoStaticStr,
    EnumIter,
    VariantArray,
)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum ControlRequest {
    /// Pause after the current step.
    Pause,
    /// Resume.
    Continue,
    /// End after the current step.
    Abort,
}
