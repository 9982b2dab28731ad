//! One requested change with its plan, steps and outcome.

mod check;
mod order;
pub mod page;
mod state;
mod trouble;

pub use check::{Check, Condition};
pub use order::leader_last;
use serde::{Deserialize, Serialize};
pub use state::{OperationState, OperationWish};
pub use trouble::Trouble;

use crate::{
    EnsembleName, OperationId, Timestamp, Zxid,
    action::ActionKind,
    plan::{Plan, Step},
};

/// An operation in a list.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OperationRow {
    /// Its id.
    pub id: OperationId,
    /// The ensemble.
    pub ensemble: EnsembleName,
    /// The deed.
    pub action: ActionKind,
    /// For scale: from and to.
    pub sizes: Option<(u16, u16)>,
    /// Where it stands.
    pub state: OperationState,
    /// Steps done.
    pub done: u16,
    /// Steps in all.
    pub steps: u16,
    /// Who asked.
    pub asked_by: String,
    /// When.
    pub asked_at: Timestamp,
    /// When it ended.
    pub ended_at: Option<Timestamp>,
}

/// An operation in full.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Operation {
    /// The same as in a list.
    pub row: OperationRow,
    /// Why, in the person's words.
    pub reason: String,
    /// The request that asked for it, as in the log and in the audit.
    pub request_id: String,
    /// What was confirmed.
    pub plan: Plan,
    /// Each step with what happened.
    pub steps: Vec<StepRecord>,
    /// Asked of it, and not yet carried out.
    pub wish: Option<OperationWish>,
    /// Why it failed or paused by itself.
    pub trouble: Option<Trouble>,
    /// When an engine began.
    pub started_at: Option<Timestamp>,
    /// The longest gap between two answers that named a leader, in milliseconds; measured by the probes while it ran.
    pub longest_leaderless_ms: Option<u64>,
    /// Changes of leader while it ran.
    pub elections: u16,
}

/// A step and what happened.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct StepRecord {
    /// What it does.
    pub step: Step,
    /// Where it stands.
    pub state: StepState,
    /// When it began.
    pub started_at: Option<Timestamp>,
    /// When it ended.
    pub ended_at: Option<Timestamp>,
    /// Each condition it waits for, with the newest evidence.
    pub checks: Vec<Check>,
    /// What was held just before its first pod went: less afterwards is a loss.
    #[serde(default)]
    pub held: Option<Held>,
    /// The unique id of the object that it made, at which the ensemble is shown.
    #[serde(default)]
    pub made: Option<String>,
}

/// How far the data went at a moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Held {
    /// The last write.
    pub zxid: Zxid,
    /// Znodes.
    pub znodes: u64,
}

/// Where a step stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum StepState {
    /// Not begun.
    Waiting,
    /// Under way.
    Running,
    /// Has its evidence.
    Done,
    /// Could not be done.
    Failed,
    /// Was not needed.
    Skipped,
}
