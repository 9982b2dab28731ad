//! Messages of the operations list, and of an operation's page with its steps and evidence.

use menagerie_model::{
    Timestamp,
    ensemble::owner_trouble::OwnerTrouble,
    operation::{Condition, Operation, OperationRow, OperationState, OperationWish, StepRecord, Trouble},
};

pub struct OperationWords {
    pub title: &'static str,
    pub note: &'static str,
    pub caption: &'static str,
    pub state: fn(OperationState) -> &'static str,
    pub deed: fn(&OperationRow) -> String,
    /// Reports that the operator is not reacting, with advice.
    pub idle: fn(&OwnerTrouble) -> String,
    /// One sentence on what the operation is waiting for, or where it stopped.
    pub headline: fn(&Operation) -> String,
    /// The operation's progress or outcome, and its duration.
    pub meaning: fn(&Operation, Timestamp) -> String,
    /// Explains why the operation failed or paused.
    pub trouble: fn(&Trouble) -> String,
    pub quorum: &'static str,
    /// The state of the quorum. If the operation is still open (`true`), adds that it pauses when too few voters are left.
    pub quorum_is: fn(&menagerie_model::EnsembleStatus, bool) -> String,
    pub progress: &'static str,
    pub steps: &'static str,
    pub steps_done: fn(u16, u16) -> String,
    pub condition: fn(Condition) -> &'static str,
    /// The heading above the conditions of a completed step.
    pub held: fn(u64) -> String,
    pub who: &'static str,
    pub asked_by: &'static str,
    pub reason: &'static str,
    pub plan: &'static str,
    pub request: &'static str,
    pub id: &'static str,
    pub ensemble: &'static str,
    pub started: &'static str,
    pub ended: &'static str,
    pub felt: &'static str,
    pub leaderless: &'static str,
    pub elections: &'static str,
    pub none: &'static str,
    /// The button for a control request. The flag is whether the operation is paused.
    pub wish: fn(OperationWish, bool) -> &'static str,
    pub wished: fn(OperationWish) -> &'static str,
    pub audit: &'static str,
    pub filter: &'static str,
    pub all: &'static str,
    pub open: &'static str,
    pub empty: &'static str,
    pub empty_why: &'static str,
    pub nothing: &'static str,
    pub nothing_why: &'static str,
    pub column: Columns,
    pub shown: fn(u64, u64, u64) -> String,
    /// The link that refreshes the list. Takes the number of operations added or removed since it was loaded.
    pub fresh: fn(u64) -> String,
    pub ensemble_is: &'static str,
    pub to_ensemble: &'static str,
    pub not_there: &'static str,
    pub refreshes: &'static str,
    pub skipped: &'static str,
    pub record_state: fn(&StepRecord) -> &'static str,
}

/// The column headings of the operations list.
pub struct Columns {
    pub state: &'static str,
    pub what: &'static str,
    pub ensemble: &'static str,
    pub cluster: &'static str,
    pub steps: &'static str,
    pub by: &'static str,
    pub asked: &'static str,
    pub took: &'static str,
}
