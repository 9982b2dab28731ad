//! One requested change with its plan, steps and outcome.

mod check;
mod failure;
pub mod query;
mod state;

pub use check::{Check, Condition};
pub use failure::FailureReason;
use serde::{Deserialize, Serialize};

use crate::{
    EnsembleName, MyId, OperationId, Timestamp, Uid, Zxid,
    access::Rights,
    actions::ActionKind,
    actions::intent::Intent,
    plan::{Plan, Step},
};
pub use state::{ControlRequest, OperationState};

/// An operation in a list.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OperationRow {
    pub id: OperationId,
    pub ensemble: EnsembleName,
    pub action: ActionKind,
    /// The old and the new size, if the action is scaling.
    pub sizes: Option<(u16, u16)>,
    pub state: OperationState,
    /// Number of completed steps.
    pub done: u16,
    /// Total number of steps.
    pub steps: u16,
    #[serde(rename = "asked_by")]
    pub requested_by: String,
    #[serde(rename = "asked_at")]
    pub requested_at: Timestamp,
    pub ended_at: Option<Timestamp>,
}

/// An operation with its plan and steps.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Operation {
    /// The summary shown in lists.
    pub row: OperationRow,
    /// The reason that the user gave.
    pub reason: String,
    /// The ID of the originating request, as it appears in the log and the audit log.
    pub request_id: String,
    /// The confirmed plan.
    pub plan: Plan,
    pub steps: Vec<StepRecord>,
    /// A control request that hasn't been applied yet.
    #[serde(rename = "wish")]
    pub control_request: Option<ControlRequest>,
    /// The reason that the operation failed or paused itself.
    #[serde(rename = "trouble")]
    pub failure: Option<FailureReason>,
    /// When an engine started the operation.
    pub started_at: Option<Timestamp>,
    /// The longest gap between two probe responses that reported a leader while the operation ran,
    /// in milliseconds.
    pub longest_leaderless_ms: Option<u64>,
    /// Number of leader changes while the operation ran.
    pub elections: u16,
}

/// A step and its progress.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct StepRecord {
    pub step: Step,
    pub state: StepState,
    pub started_at: Option<Timestamp>,
    pub ended_at: Option<Timestamp>,
    /// The conditions that the step waits for, with the latest evidence.
    pub checks: Vec<Check>,
    /// The data level just before the step removed its first pod. A lower level afterwards means
    /// data loss.
    #[serde(default)]
    #[serde(rename = "held")]
    pub watermark: Option<DataWatermark>,
    /// The UID of the object that the step created, which identifies the ensemble.
    #[serde(default)]
    #[serde(rename = "made")]
    pub created_uid: Option<Uid>,
    /// How far a step of a data operation has got.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub count: Option<StepCount>,
    /// Set while such a step waits to try again.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub stall: Option<Stall>,
}

impl StepRecord {
    pub const fn waiting(step: Step) -> Self {
        Self {
            step,
            state: StepState::Waiting,
            started_at: None,
            ended_at: None,
            checks: Vec::new(),
            watermark: None,
            created_uid: None,
            count: None,
            stall: None,
        }
    }

    /// Returns how far the step has got, with the time left only while it makes progress.
    pub fn current_count(&self) -> Option<StepCount> {
        let count = self.count?;
        let is_moving = self.state == StepState::Running && self.stall.is_none();
        Some(StepCount { remaining_s: count.remaining_s.filter(|_| is_moving), ..count })
    }

    /// Returns what the step waits for. A step that is paused or has ended waits for nothing.
    pub fn current_stall(&self) -> Option<&Stall> {
        self.stall.as_ref().filter(|_| self.state == StepState::Running)
    }
}

/// The znodes that a step has handled.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StepCount {
    pub done: u64,
    pub total: Option<u64>,
    /// The time left at the recent pace.
    pub remaining_s: Option<u32>,
}

/// The reason that a step makes no progress.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Stall {
    pub since: Timestamp,
    pub cause: FailureReason,
    /// The highest count of the attempts since then. Only a higher one is progress, because a step
    /// may begin again from nothing.
    #[serde(default)]
    pub reached: u64,
}

impl Operation {
    /// Returns how far the step has got that is running, or at which the operation has stopped.
    pub fn current_count(&self) -> Option<StepCount> {
        let mut unfinished = self.steps.iter().filter(|record| record.state != StepState::Done);
        unfinished.find_map(StepRecord::current_count)
    }

    /// Removes the paths of a data operation, unless these rights suffice to read them.
    pub fn hide_paths(&mut self, rights: &Rights) {
        let Intent::Data(data) = &mut self.plan.intent else { return };
        if data.change.shows_paths(rights, &self.row.ensemble) {
            return;
        }
        data.hide_paths();
        self.plan.guards.clear();
        let stalls = self.steps.iter_mut().filter_map(|record| record.stall.as_mut());
        for failure in stalls.map(|stall| &mut stall.cause).chain(&mut self.failure) {
            failure.hide_paths();
        }
    }
}

/// The level of an ensemble's data at a point in time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DataWatermark {
    /// The last write.
    pub zxid: Zxid,
    pub znodes: u64,
}

/// The progress of a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum StepState {
    /// Not started.
    Waiting,
    Running,
    /// Completed, with evidence for its conditions.
    Done,
    Failed,
    /// Not needed.
    Skipped,
}

/// Moves the current leader's restart after all other pending restarts, in case the leader has
/// changed since planning.
pub fn move_leader_last(steps: &mut [StepRecord], leader: MyId) {
    let mut waiting: Vec<usize> = Vec::new();
    for (index, record) in steps.iter_mut().enumerate() {
        if let Step::RestartMember { myid, leads, .. } = &mut record.step
            && record.state == StepState::Waiting
        {
            *leads = *myid == leader;
            waiting.push(index);
        }
    }
    let leads =
        |record: &StepRecord| matches!(record.step, Step::RestartMember { leads: true, .. });
    let from = waiting.iter().position(|index| leads(&steps[*index]));
    for pair in from.map(|from| waiting[from..].windows(2)).into_iter().flatten() {
        steps.swap(pair[0], pair[1]);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_running_step_has_time_left_or_stall() {
        let stall =
            Stall { reached: 0, since: Timestamp::from_ms(0), cause: FailureReason::EnsembleGone };
        for (state, is_stalled, expected) in [
            (StepState::Running, false, (Some(30), false)),
            (StepState::Running, true, (None, true)),
            (StepState::Waiting, true, (None, false)),
            (StepState::Failed, false, (None, false)),
        ] {
            let record = StepRecord {
                state,
                count: Some(StepCount { done: 5, total: Some(9), remaining_s: Some(30) }),
                stall: is_stalled.then(|| stall.clone()),
                ..StepRecord::waiting(Step::Recheck)
            };
            let remaining_s = record.current_count().unwrap().remaining_s;
            assert_eq!((remaining_s, record.current_stall().is_some()), expected, "{state:?}");
        }
    }
}
