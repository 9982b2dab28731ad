//! Messages of the operations list, and of an operation's page with its steps and evidence.

use menagerie_model::{
    EnsembleStatus, Health, MyId, Timestamp,
    actions::ActionKind,
    ensemble::operator_problem::OperatorProblem,
    operations::{
        Condition, ControlRequest, FailureReason, Operation, OperationRow, OperationState, Stall,
        StepCount, StepRecord, StepState,
    },
    plan::Step,
};

pub struct OperationMessages {
    pub title: &'static str,
    pub caption: &'static str,
    pub state: fn(OperationState) -> &'static str,
    pub action: fn(&OperationRow) -> String,
    /// Reports that the operator is not reacting, with advice.
    pub operator_idle: fn(&OperatorProblem) -> String,
    /// One sentence on what the operation is waiting for, or where it stopped.
    pub headline: fn(&Operation) -> String,
    /// The operation's progress or outcome, and its duration.
    pub detail: fn(&Operation, Timestamp) -> String,
    /// Explains why the operation failed or paused.
    pub failure: fn(&FailureReason) -> String,
    /// The znodes that a step has handled, and the time left. It has no full stop.
    pub count: fn(StepCount) -> String,
    /// Says why a step makes no progress, and that it will try again.
    pub stall: fn(&Stall) -> String,
    pub znodes_done: &'static str,
    /// The title of the facts in a data operation's plan.
    pub as_planned: &'static str,
    pub to_znode: &'static str,
    pub undone: &'static str,
    pub no_undo: &'static str,
    pub quorum: &'static str,
    /// The state of the quorum. If the operation is still open (`true`), adds that it pauses when
    /// too few voters are left.
    pub quorum_text: fn(&EnsembleStatus, bool) -> String,
    pub progress: &'static str,
    pub steps: &'static str,
    pub steps_done: fn(u16, u16) -> String,
    pub condition: fn(Condition) -> &'static str,
    /// The result of a completed step. Takes its duration as text.
    pub step_result: fn(&Step, &str) -> String,
    /// The action and who requested it: `Created by admin`.
    pub summary: fn(&OperationRow) -> String,
    /// The link from a fault that holds up the operation to its remedies.
    pub to_remedies: &'static str,
    pub request_title: &'static str,
    pub requested_by: &'static str,
    pub reason: &'static str,
    pub plan: &'static str,
    pub request: &'static str,
    pub id: &'static str,
    pub ensemble: &'static str,
    pub started: &'static str,
    pub ended: &'static str,
    pub client_impact: &'static str,
    pub leaderless: &'static str,
    pub elections: &'static str,
    pub none: &'static str,
    /// The button for a control request. The flag is whether the operation is paused.
    pub control_label: fn(ActionKind, ControlRequest, bool) -> &'static str,
    pub control_pending: fn(ActionKind, ControlRequest) -> &'static str,
    pub audit: &'static str,
    pub filter: &'static str,
    pub all: &'static str,
    pub open: &'static str,
    pub empty: &'static str,
    pub empty_detail: &'static str,
    pub no_match: &'static str,
    pub no_match_detail: &'static str,
    pub column: OperationColumnMessages,
    pub range: fn(u64, u64, u64) -> String,
    /// The link that refreshes the list. Takes the number of operations added or removed since it
    /// was loaded.
    pub show_changes: fn(u64) -> String,
    pub to_ensemble: &'static str,
    pub skipped: &'static str,
    pub step_state: fn(&StepRecord) -> &'static str,
}

/// The column headings of the operations list.
pub struct OperationColumnMessages {
    pub state: &'static str,
    pub action: &'static str,
    pub ensemble: &'static str,
    pub cluster: &'static str,
    pub steps: &'static str,
    pub requested_by: &'static str,
    pub requested_at: &'static str,
    pub duration: &'static str,
}

/// Measures from the start, or from the request if the operation has not started.
pub(crate) fn elapsed_ms(operation: &Operation, now: Timestamp) -> u64 {
    let from = operation.started_at.unwrap_or(operation.row.requested_at);
    (operation.row.ended_at.unwrap_or(now).ms() - from.ms()).max(0) as u64
}

/// Counts from 1, and stays at the last step once all are done.
pub(crate) fn current_step_number(row: &OperationRow) -> u16 {
    (row.done + 1).min(row.steps)
}

/// The condition that an operation is waiting for, or where it stopped.
pub(crate) enum Headline<'a> {
    Queued,
    AwaitsBudget(MyId),
    AwaitsPod(MyId),
    AwaitsRejoin(MyId),
    AwaitsSync(MyId),
    Watches(MyId),
    Running(&'a Step),
    BetweenSteps,
    PausedByFailure,
    Paused,
    Succeeded,
    FailedAt { number: usize, step: &'a Step },
    Failed,
    Aborted,
}

impl<'a> Headline<'a> {
    pub(crate) fn choose(operation: &'a Operation) -> Self {
        let steps = &operation.steps;
        match operation.row.state {
            OperationState::Queued => Self::Queued,
            OperationState::Running => steps
                .iter()
                .find(|record| record.state == StepState::Running)
                .map_or(Self::BetweenSteps, Self::from_running_step),
            OperationState::Paused if operation.failure.is_some() => Self::PausedByFailure,
            OperationState::Paused => Self::Paused,
            OperationState::Succeeded => Self::Succeeded,
            OperationState::Failed => {
                match steps.iter().position(|record| record.state == StepState::Failed) {
                    Some(index) => Self::FailedAt { number: index + 1, step: &steps[index].step },
                    None => Self::Failed,
                }
            }
            OperationState::Aborted => Self::Aborted,
        }
    }

    fn from_running_step(record: &'a StepRecord) -> Self {
        let (Step::RestartMember { myid, .. } | Step::StartMember { myid, .. }) = record.step
        else {
            return Self::Running(&record.step);
        };
        match record.checks.iter().find(|check| !check.met).map(|check| check.condition) {
            Some(Condition::BudgetAllows) => Self::AwaitsBudget(myid),
            Some(Condition::NewPodReady) => Self::AwaitsPod(myid),
            Some(Condition::RespondsToSrvr) => Self::AwaitsRejoin(myid),
            Some(Condition::Steady) => Self::Watches(myid),
            Some(_) => Self::AwaitsSync(myid),
            None => Self::Running(&record.step),
        }
    }
}

pub(crate) enum Margin {
    SingleVoter,
    NoSpareVoter,
    SpareVoters(u16),
    NoQuorum,
    Unknown,
}

impl Margin {
    pub(crate) fn choose(status: &EnsembleStatus) -> Self {
        match status.fault_tolerance() {
            Some(_) if status.quorum.voters == 1 => Self::SingleVoter,
            Some(0) => Self::NoSpareVoter,
            Some(spare) => Self::SpareVoters(spare),
            None if status.health == Health::Unknown => Self::Unknown,
            None => Self::NoQuorum,
        }
    }
}
