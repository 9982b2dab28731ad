//! Audits changes that are not ensemble operations.
//!
//! Nothing runs without an audit record, and the outcome is recorded even if the client
//! disconnects.

use std::{future::Future, time::Duration};

use backon::{ConstantBuilder, Retryable};
use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{EnsembleName, Timestamp, audit::AuditAction, error::AppError};
use menagerie_store::{AuditIntent, AuditOutcome, Store};
use serde_json::Value;
use tokio::{
    task::JoinHandle,
    time::{Instant, timeout},
};
use tracing::{Instrument, error};

use super::{AuditService, Visitor};
use crate::{boxed, input::validate_reason};

/// How long a caller waits for Postgres to take an outcome.
const RECORD_TIMEOUT: Duration = Duration::from_secs(10);
/// How long the outcome is offered to Postgres in the background.
const RECORD_RETRY_PERIOD: Duration = Duration::from_secs(24 * 3600);
/// The age at which no replica offers a change's outcome any more. The extra hour is for the change
/// itself, and for clocks that differ.
const ABANDONED_AFTER_MS: i64 = (RECORD_RETRY_PERIOD.as_secs() as i64 + 3600) * 1000;
/// Replaces [`RECORD_RETRY_PERIOD`] after any other error, such as a lock or statement timeout.
const RECORD_ERROR_RETRY_PERIOD: Duration = Duration::from_secs(600);
const RECORD_BACKOFF: ConstantBuilder =
    ConstantBuilder::new().with_delay(Duration::from_secs(2)).without_max_times();

/// A pending change, as described in the audit log.
pub struct Change<'a> {
    pub action: AuditAction,
    pub reason: &'a str,
    /// The affected ensemble, if any.
    pub ensemble: Option<&'a EnsembleName>,
    pub details: Value,
}

impl Change<'_> {
    fn intent(&self, cx: &RequestContext, now: Timestamp) -> AuditIntent {
        let intent = AuditIntent::new(cx, self.action, now)
            .with_reason(self.reason)
            .with_change(None, Some(self.details.clone()));
        match self.ensemble {
            Some(ensemble) => intent.with_ensemble(ensemble),
            None => intent,
        }
    }
}

impl AuditService {
    /// Records that changes were interrupted, once their own outcome can't arrive any more. The
    /// audit takes only one.
    #[boxed]
    pub async fn end_interrupted_changes(&self) -> Result<()> {
        let now = self.clock.now();
        Ok(self.store.end_interrupted_changes(now.plus_ms(-ABANDONED_AFTER_MS), now).await?)
    }

    /// Returns the audit entry for something that Menagerie does by itself.
    pub(crate) fn internal_intent(&self, action: AuditAction) -> AuditIntent {
        let Visitor { origin, request_id } = Visitor::internal();
        AuditIntent {
            at: self.clock.now(),
            actor: origin.clone(),
            action,
            ensemble: None,
            reason: None,
            origin,
            request_id,
            operation: None,
            before: None,
            after: None,
            token: None,
        }
    }

    /// Validates the reason, audits `result` if it is a refusal, and returns it. Permission denials
    /// are audited by the authorisation check instead.
    pub(crate) async fn audit_refused_change<T>(
        &self,
        cx: &RequestContext,
        change: &Change<'_>,
        result: Result<T>,
    ) -> Result<T> {
        let result = result.and_then(|result| validate_reason(change.reason).map(|_| result));
        if let Err(refusal) = &result
            && !matches!(refusal.kind, AppError::Forbidden { .. })
            && let Err(error) = self
                .store
                .record_refused(&change.intent(cx, self.clock.now()), refusal.kind.into_str())
                .await
        {
            // Nothing was changed, so a missing record is harmless.
            error!(
                request.id = cx.request_id,
                error = %error,
                "could not record that a change was refused"
            );
        }
        result
    }

    /// Audits a change, runs it in its own task, and records the outcome.
    pub(crate) async fn run_audited(
        &self,
        cx: &RequestContext,
        change: &Change<'_>,
        task: impl Future<Output = Result<ChangeOutcome>> + Send + 'static,
    ) -> Result<ChangeOutcome> {
        let number = self.store.begin_audit(&change.intent(cx, self.clock.now())).await?;
        let outcome = |state: &ChangeOutcome, now| match state {
            ChangeOutcome::Done => AuditOutcome::done(now),
            ChangeOutcome::Pending => AuditOutcome::failed(now, "timed_out"),
        };
        self.run_and_record(cx, number, task, outcome).await
    }

    /// Calls [`Self::spawn_and_record`] and waits for the result.
    pub(crate) async fn run_and_record<T: Send + 'static>(
        &self,
        cx: &RequestContext,
        number: i64,
        task: impl Future<Output = Result<T>> + Send + 'static,
        to_outcome: fn(&T, Timestamp) -> AuditOutcome,
    ) -> Result<T> {
        let handle = self.spawn_and_record(cx, number, task, to_outcome);
        handle.await.unwrap_or_else(|error| {
            Err(Error::internal("could not finish a change").with_source(error))
        })
    }

    /// Runs a change in its own task, then writes the outcome to audit record `number`.
    ///
    /// A change that was made fails with [`AppError::NotRecorded`] if its outcome can't be written.
    pub(crate) fn spawn_and_record<T: Send + 'static>(
        &self,
        cx: &RequestContext,
        number: i64,
        task: impl Future<Output = Result<T>> + Send + 'static,
        to_outcome: fn(&T, Timestamp) -> AuditOutcome,
    ) -> JoinHandle<Result<T>> {
        let service = self.clone();
        let cx = cx.clone();
        let run_and_record = async move {
            let result = task.await;
            let now = service.clock.now();
            let outcome = match &result {
                Ok(result) => to_outcome(result, now),
                Err(error) => AuditOutcome::failed(now, error.kind.into_str()),
            };
            let complete = move |store: Store| {
                let outcome = outcome.clone();
                async move { store.complete_audit(number, &outcome).await }
            };
            let recorded = service.record_afterwards(&cx, number, complete).await;
            result.and_then(|value| recorded.map(|()| value))
        };
        tokio::spawn(run_and_record.in_current_span())
    }

    /// Writes something about change `number`, which has already been made. While Postgres is
    /// unavailable, the write is repeated, also after this has failed with
    /// [`AppError::NotRecorded`].
    pub(crate) async fn record_afterwards<
        F: Future<Output = menagerie_store::Result<()>> + Send,
    >(
        &self,
        cx: &RequestContext,
        number: i64,
        write: impl Fn(Store) -> F + Send + 'static,
    ) -> Result<()> {
        let store = self.store.clone();
        let request_id = cx.request_id.clone();
        let start = Instant::now();
        let retries = async move {
            let result = (move || write(store.clone()))
                .retry(RECORD_BACKOFF)
                .when(move |error| start.elapsed() < retry_period(error))
                .await;
            if let Err(error) = &result {
                error!(
                    request.id = request_id,
                    error = %error,
                    audit.number = number,
                    "could not record how a change ended"
                );
            }
            result.is_ok()
        };
        match timeout(RECORD_TIMEOUT, tokio::spawn(retries.in_current_span())).await {
            Ok(Ok(true)) => Ok(()),
            _ => Err(Error::new(
                AppError::NotRecorded,
                format!("could not record how change {number} ended"),
            )),
        }
    }
}

fn retry_period(error: &menagerie_store::Error) -> Duration {
    if error.is_unavailable() { RECORD_RETRY_PERIOD } else { RECORD_ERROR_RETRY_PERIOD }
}

/// The state of a change after it was written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ChangeOutcome {
    /// The change has been applied.
    Done,
    /// OpenSaola has not responded yet.
    Pending,
}
