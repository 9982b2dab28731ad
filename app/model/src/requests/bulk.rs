//! Bulk changes: one action on many ensembles, carried by one request and run as one operation per
//! ensemble.
//!
//! # Invariants
//!
//! - The first ensemble that needs the change is the canary. No other starts until it has
//!   succeeded.
//! - Nothing starts after a failure. Operations that are running then continue, as they do after a
//!   pause or an abort.

mod plan;
#[cfg(test)]
mod tests;

pub use plan::{BulkPlan, ItemPlan};
use serde::{Deserialize, Deserializer, Serialize};
use strum::IntoStaticStr;

use crate::{
    EnsembleName, OperationId, Timestamp, Uid, Verb,
    access::{Rights, Scope},
    actions::{ActionKind, intent::Intent},
    operations::{ControlRequest, OperationRow, OperationState},
    plan::{GuardFact, Plan},
    requests::{Cause, Decision, warnings},
    self_service::policy::enclosing_scopes,
};

/// One action on many ensembles, with the progress of each.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct BulkChange {
    pub action: ActionKind,
    /// The number of operations that may run at once after the canary.
    pub concurrency: u16,
    /// The canary first. Never empty.
    pub items: Vec<BulkItem>,
    /// The pause that is in force, with its author.
    pub paused: Option<Decision>,
}

/// One ensemble of a bulk change.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct BulkItem {
    pub ensemble: EnsembleName,
    pub uid: Uid,
    pub intent: Intent,
    /// The warnings that the requester or the approver has accepted for this ensemble.
    pub warnings: Vec<GuardFact>,
    pub state: ItemState,
    /// The reason for waiting, for being outdated, or for not starting before the request expired.
    #[serde(deserialize_with = "lenient_cause")]
    pub cause: Option<Cause>,
    /// The time of the next attempt, after one that had to wait.
    pub retry_at: Option<Timestamp>,
    pub operation: Option<OperationId>,
    /// Whether it has failed only in that someone aborted its operation.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_aborted: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum ItemState {
    Waiting,
    Running,
    /// Its operation is paused, which holds back the others too: a guard may have found a fault of
    /// the change.
    Paused,
    Succeeded,
    /// It had the version or the settings by the time of its turn.
    Unchanged,
    /// Its operation failed or was aborted.
    Failed,
    /// It couldn't start as it was confirmed. Counts as a failure.
    Outdated,
    /// The bulk change ended before its turn.
    Cancelled,
}

impl ItemState {
    /// Returns whether its operation is open.
    pub const fn is_active(self) -> bool {
        matches!(self, Self::Running | Self::Paused)
    }

    pub const fn is_failure(self) -> bool {
        matches!(self, Self::Failed | Self::Outdated)
    }
}

impl From<OperationState> for ItemState {
    fn from(state: OperationState) -> Self {
        match state {
            OperationState::Queued | OperationState::Running => Self::Running,
            OperationState::Paused => Self::Paused,
            OperationState::Succeeded => Self::Succeeded,
            OperationState::Failed | OperationState::Aborted => Self::Failed,
        }
    }
}

impl BulkItem {
    pub fn from_plan(plan: &Plan) -> Self {
        Self {
            ensemble: plan.ensemble.clone(),
            uid: plan.uid.clone(),
            intent: plan.intent.clone(),
            warnings: warnings::of(plan).cloned().collect(),
            state: ItemState::Waiting,
            cause: None,
            retry_at: None,
            operation: None,
            is_aborted: false,
        }
    }

    /// Classifies a fresh plan, which must still be for the confirmed ensemble and change.
    pub fn review(&self, plan: Plan) -> ItemPlan {
        if plan.uid != self.uid {
            return ItemPlan::Unavailable(Cause::EnsembleGone);
        }
        match ItemPlan::from(plan) {
            ItemPlan::Planned(plan) if plan.intent != self.intent => {
                // Another operation may be making the same change right now.
                ItemPlan::Unavailable(
                    Cause::from_guards(&plan.guards)
                        .filter(Cause::is_temporary)
                        .unwrap_or(Cause::ChangeDiffers),
                )
            }
            other => other,
        }
    }

    /// Returns the warnings of a fresh plan that haven't been accepted.
    pub fn new_warnings(&self, plan: &Plan) -> Vec<GuardFact> {
        warnings::of(plan)
            .filter(|warning| !warnings::is_accepted(warning, &self.warnings))
            .cloned()
            .collect()
    }

    /// Ends the wait.
    pub fn settle(&mut self, state: ItemState, cause: Option<Cause>) {
        self.state = state;
        self.cause = cause;
        self.retry_at = None;
    }
}

impl BulkChange {
    pub fn ensembles(&self) -> impl Iterator<Item = &EnsembleName> {
        self.items.iter().map(|item| &item.ensemble)
    }

    /// Returns the narrowest scope that covers every ensemble.
    pub fn scope(&self) -> Scope {
        let candidates = self
            .ensembles()
            .take(1)
            .flat_map(|name| enclosing_scopes(&Scope::Ensemble(name.clone())));
        candidates
            .take_while(|scope| self.ensembles().all(|name| scope.covers(name)))
            .last()
            .unwrap_or(Scope::Everything)
    }

    /// Returns whether the rights grant `verb` on every ensemble.
    pub fn is_granted(&self, rights: &Rights, verb: Verb) -> bool {
        self.ensembles().all(|name| rights.may(verb, name))
    }

    /// Returns whether the rights suffice for a control. An approver can stop the change, but not
    /// resume it.
    pub fn may_control(&self, rights: &Rights, control: ControlRequest) -> bool {
        self.is_granted(rights, self.action.descriptor().verb)
            || (control != ControlRequest::Continue && self.is_granted(rights, Verb::Approve))
    }

    pub fn count(&self, state: ItemState) -> usize {
        self.items.iter().filter(|item| item.state == state).count()
    }

    pub fn failure(&self) -> Option<&BulkItem> {
        self.items.iter().find(|item| item.state.is_failure())
    }

    /// Returns whether it was stopped by aborting operations, and nothing else went wrong.
    pub fn is_aborted(&self) -> bool {
        self.failure().is_some()
            && self.items.iter().all(|item| item.is_aborted || !item.state.is_failure())
    }

    pub fn is_finished(&self) -> bool {
        !self.items.iter().any(|item| item.state == ItemState::Waiting || item.state.is_active())
    }

    /// Returns the index of the item to try now, if one may start.
    ///
    /// After the canary, an item that has to wait lets the others pass, because their windows may
    /// differ.
    pub fn next_item(&self, now: Timestamp) -> Option<usize> {
        let is_proven = self.count(ItemState::Succeeded) > 0;
        let (slots, candidates) =
            if is_proven { (usize::from(self.concurrency), self.items.len()) } else { (1, 1) };
        let is_held =
            self.paused.is_some() || self.failure().is_some() || self.count(ItemState::Paused) > 0;
        if is_held || self.count(ItemState::Running) >= slots {
            return None;
        }
        let waiting = self
            .items
            .iter()
            .enumerate()
            .filter(|(_, item)| item.state == ItemState::Waiting)
            .take(candidates);
        waiting
            .filter(|(_, item)| item.retry_at <= Some(now))
            .min_by_key(|(_, item)| item.retry_at)
            .map(|(index, _)| index)
    }

    /// Records that an ensemble's operation has started.
    pub fn link_operation(&mut self, ensemble: &EnsembleName, operation: OperationId) {
        if let Some(item) = self.items.iter_mut().find(|item| item.ensemble == *ensemble) {
            item.settle(ItemState::Running, None);
            item.operation = Some(operation);
        }
    }

    /// Takes over the states of operations.
    pub fn observe(&mut self, operations: &[OperationRow]) {
        for item in &mut self.items {
            if let Some(row) =
                operations.iter().find(|row| item.operation.as_ref() == Some(&row.id))
            {
                item.state = row.state.into();
                item.is_aborted = row.state == OperationState::Aborted;
            }
        }
    }

    /// Cancels the waiting items, but keeps their causes, which explain the expiry.
    pub fn expire(&mut self) {
        self.cancel(true);
    }

    /// Cancels the waiting items, and clears their causes.
    pub fn cancel_waiting(&mut self) {
        self.cancel(false);
    }

    /// Cancels the waiting items, and ends a pause, which has nothing left to hold back.
    fn cancel(&mut self, keeps_causes: bool) {
        self.paused = None;
        for item in self.items.iter_mut().filter(|item| item.state == ItemState::Waiting) {
            let cause = if keeps_causes { item.cause.take() } else { None };
            item.settle(ItemState::Cancelled, cause);
        }
    }

    /// Returns the controls that would have an effect on a started bulk change.
    pub fn controls(&self) -> Vec<ControlRequest> {
        if self.count(ItemState::Waiting) == 0 {
            return Vec::new();
        }
        vec![
            if self.paused.is_some() { ControlRequest::Continue } else { ControlRequest::Pause },
            ControlRequest::Abort,
        ]
    }

    /// Returns the warnings of a fresh plan that haven't been accepted, each with its ensemble.
    pub fn new_warnings(&self, plan: &BulkPlan) -> Vec<(EnsembleName, GuardFact)> {
        let plans = self.items.iter().filter_map(|item| {
            Some((item, plan.plans().find(|plan| plan.ensemble == item.ensemble)?))
        });
        plans
            .flat_map(|(item, plan)| {
                item.new_warnings(plan).into_iter().map(|warning| (item.ensemble.clone(), warning))
            })
            .collect()
    }

    pub fn accept_warnings(&mut self, new: &[(EnsembleName, GuardFact)]) {
        for item in &mut self.items {
            item.warnings.extend(
                new.iter()
                    .filter(|(name, _)| *name == item.ensemble)
                    .map(|(_, warning)| warning.clone()),
            );
        }
    }
}

/// Drops a stored cause that can't be read. It only explains, so it must not make the bulk change
/// unreadable.
fn lenient_cause<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<Cause>, D::Error> {
    // Parsing text reuses the deserializer that the browser build has anyway.
    Ok(serde_json::from_str(&serde_json::Value::deserialize(deserializer)?.to_string()).ok())
}
