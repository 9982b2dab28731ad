//! The page that moves an ensemble's znodes into another.

use menagerie_model::{
    EnsembleName, OperationId, Timestamp,
    moves::{Move, MoveCheck, MoveMethod},
    plan::GuardOutcome,
    requests::Cause,
    self_service::policy::PolicyDecision,
};
use serde::{Deserialize, Serialize};

use crate::ensemble::client::Connected;

/// The choice of a target, which is also in the page's URL.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct MoveForm {
    /// `cluster/namespace/name`.
    pub into: String,
    /// Whether to copy with counters and accept what that loses, even where an exact copy is
    /// possible.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub counters: bool,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct MovePage {
    pub source: EnsembleName,
    /// The newest move, which may have ended.
    pub newest: Option<MoveStatus>,
    /// The ensembles that look fit to be the target. Empty while a move is open.
    pub targets: Vec<String>,
    /// For the chosen target.
    pub plan: Option<Result<MovePlan, Cause>>,
    pub now: Timestamp,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct MovePlan {
    pub target: EnsembleName,
    pub method: MoveMethod,
    pub checks: Vec<MoveCheck>,
    pub policy: Option<PolicyDecision>,
}

impl MovePlan {
    pub fn is_blocked(&self) -> bool {
        self.checks.iter().any(|check| check.outcome == GuardOutcome::Blocks)
    }
}

/// A move, and what its two ensembles show now.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct MoveStatus {
    pub state: Move,
    /// The operation of the newest rehearsal or copy.
    pub own_operation: Option<OperationId>,
    /// The znodes that the running pass over the source has read.
    pub progress: u64,
    /// `None` while the move doesn't wait for the user.
    pub connected: Option<Connected>,
    /// The target's, with the source's chroot. `None` before both trees were found equal.
    pub connect_string: Option<String>,
}
