//! Audits changes that are not ensemble operations.
//!
//! Nothing runs without an audit record, and the outcome is recorded even if the client disconnects.

use std::{future::Future, sync::Arc};

use menagerie_core::{
    context::OpContext,
    error::{Error, Result},
};
use menagerie_model::{EnsembleName, Timestamp, audit::AuditAction, error::AppError};
use menagerie_store::{AuditIntent, AuditOutcome};
use serde_json::Value;
use tokio::task::JoinHandle;
use tracing::error;

use super::{Services, operation, package::Settled};

/// A pending change, as described in the audit log.
pub struct Change<'a> {
    pub action: AuditAction,
    pub reason: &'a str,
    /// The affected ensemble, if any.
    pub ensemble: Option<&'a EnsembleName>,
    pub about: Value,
}

impl Change<'_> {
    fn intent(&self, cx: &OpContext, services: &Services) -> AuditIntent {
        let intent = AuditIntent::new(cx, self.action, services.clock.now()).because(self.reason).changing(None, Some(self.about.clone()));
        self.ensemble.map_or(intent.clone(), |ensemble| intent.on(ensemble))
    }
}

impl Services {
    /// Validates the reason, audits `result` if it is a refusal, and returns it. Permission denials are audited by the authorisation check
    /// instead.
    pub(super) async fn refusal_recorded<T>(&self, cx: &OpContext, change: &Change<'_>, asked: Result<T>) -> Result<T> {
        let asked = asked.and_then(|asked| operation::checked(change.reason).map(|_| asked));
        let refused = asked.as_ref().err().filter(|refused| !matches!(refused.kind, AppError::Forbidden { .. }));
        if let Some(refused) = refused
            && let Err(error) = self.store.record_refused(&change.intent(cx, self), refused.kind.key()).await
        {
            // Nothing was changed, so a missing record is harmless.
            error!(request.id = cx.request_id, error = %error, "could not record that a change was refused");
        }
        asked
    }

    /// Audits a change, runs it in its own task, and records the outcome.
    pub(super) async fn recorded(
        self: &Arc<Self>,
        cx: &OpContext,
        change: &Change<'_>,
        act: impl Future<Output = Result<Settled>> + Send + 'static,
    ) -> Result<Settled> {
        let number = self.store.begin_audit(&change.intent(cx, self)).await?;
        let outcome = |settled: &Settled, now| match settled {
            Settled::Done => AuditOutcome::done(now),
            Settled::Waiting => AuditOutcome::failed(now, "timed_out"),
        };
        self.carried_out(cx, number, act, outcome).await
    }

    /// Calls [`Self::spawn_and_record`] and waits for the result.
    pub(super) async fn carried_out<T: Send + 'static>(
        self: &Arc<Self>,
        cx: &OpContext,
        number: i64,
        act: impl Future<Output = Result<T>> + Send + 'static,
        outcome_of: fn(&T, Timestamp) -> AuditOutcome,
    ) -> Result<T> {
        let acting = self.carry_out(cx, number, act, outcome_of);
        acting.await.unwrap_or_else(|error| Err(Error::internal("could not finish a change").because(error)))
    }

    /// Runs a change in its own task, then writes the outcome to audit record `number`.
    pub(super) fn carry_out<T: Send + 'static>(
        self: &Arc<Self>,
        cx: &OpContext,
        number: i64,
        act: impl Future<Output = Result<T>> + Send + 'static,
        outcome_of: fn(&T, Timestamp) -> AuditOutcome,
    ) -> JoinHandle<Result<T>> {
        let (services, request_id) = (self.clone(), cx.request_id.clone());
        tokio::spawn(async move {
            let ended = act.await;
            let now = services.clock.now();
            let outcome = match &ended {
                Ok(ended) => outcome_of(ended, now),
                Err(error) => AuditOutcome::failed(now, error.kind.key()),
            };
            if let Err(error) = services.store.complete_audit(number, &outcome).await {
                error!(request.id = request_id, error = %error, audit.number = number, "could not record how a change ended");
            }
            ended
        })
    }
}
