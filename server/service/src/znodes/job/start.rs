//! Applies a job at once if it fits into one transaction. Otherwise it starts its operation or
//! files a request for it.

use std::time::Duration;

use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{
    EnsembleName, OperationId, Verb,
    actions::{
        ActionKind,
        data::{DataAction, DataChange},
    },
    error::AppError,
    requests::RequestId,
    requests::direct_change::{Effect, ZnodeEffect},
    znodes::{
        ZnodePath,
        change::{NoUndo, ZnodeBlocker},
    },
};
use menagerie_view::requests::page::Submitted;
use menagerie_zookeeper::{
    session::Session,
    znodes::{Counter, MAX_TRANSACTION_BYTES, MAX_TRANSACTION_WRITES, Write},
};
use serde_json::json;
use tokio::time::Instant;
use uuid::Uuid;

use super::{Consent, Job, SURVEY_TIMEOUT, Selection, Totals, interim_acl, reader::Reader};
use crate::{
    admission::{
        direct::Handling,
        operation::{busy, ensure_not_failed},
    },
    audit::audited::Change,
    znodes::{
        AppliedChange, ZnodeService,
        change::{ChangeRecord, MAX_INLINE_UNDO_BYTES, blocked},
    },
};

/// A selection that takes longer to read is left to an operation, however few its writes are.
const MAX_READ_TIME: Duration = Duration::from_secs(5);

/// The state of a change to znodes when its caller stops waiting.
#[derive(Clone, Debug)]
pub enum Outcome<T> {
    Done(T),
    /// This operation goes on.
    Running(OperationId),
    /// Nothing has changed yet.
    Requested(RequestId),
}

impl<T> Outcome<T> {
    pub fn map<U>(self, convert: impl FnOnce(T) -> U) -> Outcome<U> {
        match self {
            Self::Done(done) => Outcome::Done(convert(done)),
            Self::Running(id) => Outcome::Running(id),
            Self::Requested(id) => Outcome::Requested(id),
        }
    }
}

impl<T> From<Submitted<T>> for Outcome<T> {
    fn from(submitted: Submitted<T>) -> Self {
        match submitted {
            Submitted::Started(done) => Self::Done(done),
            Submitted::Requested(id) => Self::Requested(id),
        }
    }
}

#[derive(Clone, Copy)]
pub struct Submission<'a> {
    /// Validated, or empty for an undo.
    pub reason: &'a str,
    /// How long to wait for an operation. `None` waits for its end.
    pub wait: Option<Duration>,
}

pub struct JobResult {
    /// `None` if there was nothing to write.
    pub applied: Option<AppliedChange>,
    pub totals: Totals,
}

/// A job that fits into one transaction.
#[derive(Default)]
struct Transaction {
    writes: Vec<Write>,
    counters: Vec<Counter>,
    totals: Totals,
}

impl ZnodeService {
    pub(in crate::znodes) async fn submit_job(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        job: Job,
        submission: Submission<'_>,
    ) -> Result<Outcome<JobResult>> {
        // What one transaction does, it does with the caller's own credentials.
        let own = Job { is_privileged: false, ..job.clone() };
        let session = self.job_session(cx, name, &own).await?;
        match Box::pin(self.read_transaction(cx, name, &own, &session, job.is_privileged)).await {
            Ok(Some(transaction)) => {
                return Box::pin(self.apply_transaction(
                    cx,
                    name,
                    &own,
                    session,
                    transaction,
                    submission.reason,
                ))
                .await;
            }
            Err(Error { kind: AppError::ZnodeDenied { .. }, .. }) if job.is_privileged => {}
            other => drop(other?),
        }
        Box::pin(self.start_job(cx, name, job, submission)).await
    }

    /// Returns `None` as soon as the job is known to take more than one transaction.
    async fn read_transaction(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        job: &Job,
        session: &Session,
        checks_parents: bool,
    ) -> Result<Option<Transaction>> {
        let mut reader = Reader::open(self, cx, name, job, session).await?;
        let mut transaction = Transaction::default();
        let mut bytes = 0;
        let began_at = Instant::now();
        while let Some(batch) = reader.next().await? {
            if checks_parents {
                reader.check_parents(&batch).await?;
            }
            // Only an operation and its undo can set an ACL after their other writes.
            let mut reversals = batch.changes.iter().filter_map(|change| change.undo.as_ref());
            if !batch.final_acls.is_empty()
                || reversals.any(|undo| interim_acl::is_needed(session, &undo.write))
            {
                return Ok(None);
            }
            for change in batch.changes {
                bytes += change.planned.write.bytes();
                transaction.writes.push(change.planned.write);
            }
            transaction.counters.extend(batch.counters);
            for (path, version) in batch.versions {
                match transaction.writes.iter_mut().find(|write| *write.path() == path) {
                    Some(write) => write.raise_final_version(version),
                    None => return Ok(None),
                }
            }
            let (writes, totals) = (&transaction.writes, &reader.reading.totals);
            // ZooKeeper takes no change of an ACL within a transaction.
            let is_several = writes.len() > MAX_TRANSACTION_WRITES
                || (writes.len() > 1
                    && (bytes > MAX_TRANSACTION_BYTES
                        || writes.iter().any(|write| matches!(write, Write::Acl { .. }))));
            let has_large_undo = totals.undo_bytes > MAX_INLINE_UNDO_BYTES as u64;
            if is_several || has_large_undo || began_at.elapsed() > MAX_READ_TIME {
                return Ok(None);
            }
        }
        transaction.totals = reader.reading.totals;
        job.check_totals(&transaction.totals)?;
        // An undo may have been interrupted after its last write. An operation still finishes it.
        if transaction.writes.is_empty() && matches!(job.selection, Selection::Undo { .. }) {
            return Ok(None);
        }
        // A step of a counter is two writes, and each new child takes one by itself.
        let steps = transaction.totals.counter_gap.saturating_sub(transaction.totals.created);
        Ok((2 * steps <= MAX_TRANSACTION_WRITES as u64).then_some(transaction))
    }

    async fn apply_transaction(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        job: &Job,
        session: Session,
        Transaction { writes, counters, totals }: Transaction,
        reason: &str,
    ) -> Result<Outcome<JobResult>> {
        if writes.is_empty() && counters.is_empty() {
            return Ok(Outcome::Done(JobResult { applied: None, totals }));
        }
        let mut details = job.details();
        match (&job.selection, &totals.cleared) {
            (Selection::Import { .. }, _) => {
                details["created"] = json!(totals.created);
                details["replaced"] = json!(totals.replaced());
            }
            (Selection::Copy { .. } | Selection::Move { .. }, _) => {
                details["znodes"] = json!(totals.created)
            }
            (Selection::OpenAcls, _) => details["znodes"] = json!(totals.changed),
            (_, Some(cleared)) => {
                details["children"] = json!(cleared.deleted);
                details["znodes"] = json!(totals.deleted);
            }
            _ => {}
        }
        let record = ChangeRecord {
            action: ActionKind::Data(job.action()).descriptor().audit_action,
            reason,
            path: job.result_path().clone(),
            details,
            undoes: if let Selection::Undo { number, .. } = job.selection {
                Some(number)
            } else {
                None
            },
            counters,
            needs_undo: job.needs_undo(&totals),
            clears: totals.cleared.clone(),
        };
        let submitted = self.submit_writes(cx, name, &job.path, session, writes, record).await?;
        Ok(Outcome::from(submitted).map(|applied| JobResult { applied: Some(applied), totals }))
    }

    async fn start_job(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        mut job: Job,
        submission: Submission<'_>,
    ) -> Result<Outcome<JobResult>> {
        let action = ActionKind::Data(job.action()).descriptor().audit_action;
        let reason = match job.selection {
            Selection::Undo { number, .. } => format!("undo #{number}"),
            _ => submission.reason.to_owned(),
        };
        let decision = self.job_decision(name, &job).await?;
        let change =
            Change { action, reason: &reason, ensemble: Some(name), details: job.details() };
        if self.admission.admit_change(cx, &change, decision.as_ref()).await? == Handling::Run {
            let id = self.store_job(cx, name, &mut job).await?;
            let planned = self.plan_operation(name, &id, &job, None, decision)?;
            let operation = self.admission.start_data_operation(cx, planned, &reason).await?;
            return self.wait_for_job(cx, name, &operation, submission.wait).await;
        }
        let totals = self.survey(cx, name, &job, Some(SURVEY_TIMEOUT)).await?;
        job.check_totals(&totals)?;
        job.check_undo(&totals)?;
        // The approver is promised an undo.
        job.consent.needs_undo |= totals.no_undo.is_none();
        let effect = Effect::Znodes(ZnodeEffect {
            action,
            path: job.path.clone(),
            verbs: job.written().cloned().collect(),
            created: totals.created,
            changed: totals.changed,
            deleted: totals.deleted,
            job: Some(self.store_job(cx, name, &mut job).await?),
        });
        let requested = self
            .admission
            .request_effect(cx, name, effect, decision.as_ref(), &reason, None)
            .await?;
        Ok(Outcome::from(requested))
    }

    /// Waits for the operation of a job, and returns its result or fails with its error.
    pub(in crate::znodes) async fn wait_for_job(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        id: &OperationId,
        limit: Option<Duration>,
    ) -> Result<Outcome<JobResult>> {
        cx.authorize(Verb::ZnodeRead, name)?;
        let not_found = || {
            Error::new(
                AppError::NoOperation { id: id.0.clone() },
                format!("could not find operation `{id}`"),
            )
        };
        let operation = self.store.find_operation(id).await?.ok_or_else(not_found)?;
        let change = operation.plan.intent.data().map(|data| &data.change);
        let is_visible = operation.row.ensemble == *name
            && change.is_some_and(|change| change.shows_paths(&cx.rights(), name));
        let (Some(DataChange::Znodes(intent)), true) = (change, is_visible) else {
            return Err(not_found());
        };
        let current = self.admission.wait_for_operation(id, limit).await?;
        ensure_not_failed(&current)?;
        if current.row.state.is_open() {
            return Ok(Outcome::Running(id.clone()));
        }
        let progress = self.job_progress(intent.job.parse().map_err(|_| not_found())?).await?;
        let (Some(number), Some(path)) = (progress.number, progress.result_path) else {
            return Err(not_found());
        };
        let totals = progress.totals;
        let is_gone = intent.action == DataAction::DeleteZnode
            || (intent.action == DataAction::UndoZnodeChange
                && totals.deleted > 0
                && totals.deleted == totals.writes());
        let next_path =
            if is_gone { path.parent().unwrap_or_else(ZnodePath::root) } else { path.clone() };
        let applied = AppliedChange {
            number,
            path,
            next_path,
            no_undo: totals.no_undo.or((totals.writes() == 0).then_some(NoUndo::NothingDeleted)),
            cleared: totals.cleared.clone(),
            counters_behind: totals.counters_behind.clone(),
        };
        Ok(Outcome::Done(JobResult { applied: Some(applied), totals }))
    }

    /// Returns the job that takes back the change with this number, whose undo is in a spool.
    pub(in crate::znodes) async fn undo_job(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        number: i64,
        spool: Uuid,
    ) -> Result<Job> {
        let progress = self.job_progress(spool).await?;
        let path = progress.result_path.unwrap_or_else(ZnodePath::root);
        // Its progress doesn't say yet which writes there are to undo.
        if let Some(operation) = self.store.open_operation_of_spool(spool).await? {
            return Err(busy(name, operation));
        }
        if progress.sent == 0 {
            return Err(blocked(&path, ZnodeBlocker::NotCompleted));
        }
        Ok(Job {
            selection: Selection::Undo { number, spool, is_move: progress.moved.is_some() },
            consent: Consent::ALL,
            path,
            verbs: progress.undo_verbs,
            is_privileged: progress.is_privileged && cx.rights().may(Verb::Admin, name),
        })
    }
}
