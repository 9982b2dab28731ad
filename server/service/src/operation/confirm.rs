//! Confirms a plan. The plan is recomputed, must match the confirmed one and must not be blocked. It is stored with its audit record before
//! anything is changed.

use menagerie_core::{
    context::OpContext,
    error::{Error, Result},
};
use menagerie_model::{
    EnsembleName, OperationId,
    action::create::{Field, FieldFault},
    error::AppError,
    plan::{Intent, Plan},
};
use menagerie_store::{BeginError, NewOperation};

use crate::Services;

const REASON: u16 = 500;

impl Services {
    pub(crate) async fn confirmed(
        &self,
        cx: &OpContext,
        name: &EnsembleName,
        intent: &Intent,
        reason: &str,
        fingerprint: Option<&str>,
    ) -> Result<OperationId> {
        let planned = self.plan(cx, name, intent).await;
        // The user saw the ensemble when planning, so its disappearance is a conflict, not a wrong URL.
        let gone = |error: Error| match error.kind {
            AppError::NoEnsemble { .. } if fingerprint.is_some_and(|seen| !seen.is_empty()) => outdated(name),
            _ => error,
        };
        self.begin(cx, planned.map_err(gone)?, reason, fingerprint).await
    }

    /// Runs the checks that every confirmed plan must pass, most informative first, then stores the operation.
    pub(super) async fn begin(&self, cx: &OpContext, plan: Plan, reason: &str, fingerprint: Option<&str>) -> Result<OperationId> {
        let name = plan.ensemble.clone();
        if let Some(operation) = self.running_on(&name) {
            return Err(busy(&name, operation));
        }
        if let Some(fact) = plan.obstacle() {
            return Err(Error::new(
                AppError::Blocked { fact: Box::new(fact.clone()) },
                format!("could not change ensemble `{name}`: blocked"),
            ));
        }
        if fingerprint.is_some_and(|seen| seen != plan.fingerprint) {
            return Err(outdated(&name));
        }
        let reason = checked(reason)?;
        let now = self.clock.now();
        let new = NewOperation {
            ensemble: name.clone(),
            reason: reason.to_owned(),
            request_id: cx.request_id.clone(),
            asked_by: cx.actor.clone(),
            asked_at: now,
            plan,
        };
        let action = new.plan.intent.action();
        let intent = self.intent(cx, action, &name, reason, Some(&new.plan));
        let id = self.store.begin_operation(&new, &intent).await.map_err(|error| match error {
            BeginError::Busy(operation) => busy(&name, operation),
            BeginError::Database(error) => error.into(),
        })?;
        self.metrics.operation_begun(action);
        self.operations_wake.notify_waiters();
        Ok(id)
    }
}

fn busy(name: &EnsembleName, operation: OperationId) -> Error {
    let what = format!("could not change ensemble `{name}`: operation {operation} holds it");
    Error::new(AppError::Busy { operation }, what)
}

fn outdated(name: &EnsembleName) -> Error {
    Error::new(AppError::PlanOutdated, format!("could not confirm a plan for ensemble `{name}`: the plan is outdated"))
}

pub(crate) fn invalid(field: Field, fault: FieldFault) -> Error {
    let what = format!("could not accept field `{}`: {fault:?}", field.key());
    Error::new(AppError::Invalid { field, fault }, what)
}

/// Trims a reason. Rejects one that is empty or too long, and never truncates it.
pub(crate) fn checked(reason: &str) -> Result<&str> {
    match reason.trim() {
        "" => Err(invalid(Field::Reason, FieldFault::Missing)),
        reason if reason.chars().count() > usize::from(REASON) => Err(invalid(Field::Reason, FieldFault::TooLong { limit: REASON })),
        reason => Ok(reason),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn fault(reason: &str) -> AppError {
        checked(reason).unwrap_err().kind
    }

    #[test]
    fn reason_is_required_and_never_truncated() {
        assert_eq!(checked("  CHG-1: new CA  ").unwrap(), "CHG-1: new CA");
        assert_eq!(checked(&"ü".repeat(500)).unwrap().chars().count(), 500);
        assert_eq!(fault(" \n"), AppError::Invalid { field: Field::Reason, fault: FieldFault::Missing });
        assert_eq!(fault(&"x".repeat(501)), AppError::Invalid { field: Field::Reason, fault: FieldFault::TooLong { limit: 500 } });
    }
}
