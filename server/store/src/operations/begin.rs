//! Creates an operation and its audit row in one transaction, so that no operation runs unaudited.

use menagerie_model::{
    OperationId, actions::intent::Intent, operations::StepRecord, plan::Plan,
    self_service::request_state::RequestState,
};
use sqlx::{
    PgConnection,
    types::{Json, Uuid},
};

use super::{
    BeginError, BeginOptions, NewOperation,
    lock::{Overlap, Subtrees, supersede},
};
use crate::{
    AuditIntent, Error, Principal, Result, Store,
    audit::append_intent,
    error::run_query,
    requests, sanitize_text,
    self_service::capacity::{self, Holder},
};

/// The number of attempts. The insert is retried if the conflicting operation ends before it can be
/// identified.
const MAX_ATTEMPTS: usize = 3;

impl Store {
    /// Queues an operation with its audit row. Fails if another operation is open on the ensemble.
    pub async fn begin_operation(
        &self,
        new: &NewOperation,
        intent: &AuditIntent,
    ) -> Result<OperationId, BeginError> {
        self.begin_operation_with(new, intent, &BeginOptions::default()).await
    }

    /// Like [`Self::begin_operation`], and in the same transaction starts its request and reserves
    /// its capacity.
    pub async fn begin_operation_with(
        &self,
        new: &NewOperation,
        intent: &AuditIntent,
        options: &BeginOptions,
    ) -> Result<OperationId, BeginError> {
        let id = new_id(new);
        for _ in 0..MAX_ATTEMPTS {
            match run_query("record an operation", self.try_begin(id, new, intent, options)).await?
            {
                InsertOutcome::Inserted => return Ok(OperationId(id.to_string())),
                InsertOutcome::Refused(error) => return Err(error),
                InsertOutcome::Retry => {}
            }
        }
        Err(BeginError::Database(Error::failed("record an operation", sqlx::Error::RowNotFound)))
    }

    async fn try_begin(
        &self,
        id: Uuid,
        new: &NewOperation,
        intent: &AuditIntent,
        options: &BeginOptions,
    ) -> sqlx::Result<InsertOutcome> {
        let mut stored = options.request.clone();
        if let Some(bulk) = stored.as_mut().and_then(|stored| stored.request.subject.bulk_mut()) {
            bulk.link_operation(&new.ensemble, OperationId(id.to_string()));
        }
        let mut tx = self.begin().await?;
        if let Some(stored) = &stored
            && !requests::update(&mut tx, stored).await?
        {
            return Ok(InsertOutcome::Refused(BeginError::RequestChanged));
        }
        let subtrees = Subtrees::of(new);
        let superseded = match &subtrees {
            Some(subtrees) => match subtrees.lock(&mut tx, options.parent.as_ref()).await? {
                Overlap::Ends(others) => others,
                Overlap::Refused(other) => return Ok(InsertOutcome::busy(other)),
            },
            None => Vec::new(),
        };
        let held = subtrees.filter(|_| new.plan.intent.data().is_some());
        if !insert(&mut tx, id, new, held.as_ref(), options.requester).await? {
            let Some(other) = find_open_operation(&mut tx, new).await? else {
                return Ok(InsertOutcome::Retry);
            };
            return Ok(InsertOutcome::busy(other));
        }
        if let Some(stored) = stored
            && stored.request.state == RequestState::Started
            && stored.request.subject.bulk().is_none()
        {
            sqlx::query!("update change_request set operation = $2 where id = $1", stored.id, id)
                .execute(&mut *tx)
                .await?;
        }
        if let Some(claim) = &options.claim
            && let Err(exceeded) = capacity::reserve(&mut tx, claim, Holder::Operation(id)).await?
        {
            return Ok(InsertOutcome::Refused(BeginError::Ceiling(Box::new(exceeded))));
        }
        if let Some(subject) = &options.subject
            && let Err(error) = subject.apply(&mut tx, id, new.requested_at).await?
        {
            return Ok(InsertOutcome::Refused(error));
        }
        let intent = AuditIntent { operation: Some(OperationId(id.to_string())), ..intent.clone() };
        let mut events = options.events.clone();
        for notice in events.iter_mut().flat_map(|event| &mut event.notices) {
            notice.operation.clone_from(&intent.operation);
        }
        for other in superseded {
            supersede(&mut tx, other, id, new).await?;
        }
        requests::append_events(&mut tx, &events).await?;
        let number = append_intent(&mut tx, &intent).await?;
        if let Some(restore) = &options.restore {
            restore.insert(&mut tx, id, new, number).await?;
        }
        tx.commit().await?;
        Ok(InsertOutcome::Inserted)
    }
}

enum InsertOutcome {
    Inserted,
    Refused(BeginError),
    /// The conflicting operation has ended in the meantime.
    Retry,
}

impl InsertOutcome {
    fn busy(other: Uuid) -> Self {
        Self::Refused(BeginError::Busy(OperationId(other.to_string())))
    }
}

/// Generates a UUIDv7 from the request time, so that IDs sort chronologically.
fn new_id(new: &NewOperation) -> Uuid {
    let ms = new.requested_at.ms().max(0).unsigned_abs();
    uuid::Builder::from_unix_timestamp_millis(ms, &rand::random()).into_uuid()
}

/// Returns a waiting record for every step of a plan.
fn initial_steps(plan: &Plan) -> Vec<StepRecord> {
    plan.steps.iter().map(|planned| StepRecord::waiting(planned.step.clone())).collect()
}

/// Returns the voter counts before and after a scaling plan.
fn sizes(plan: &Plan) -> (Option<i16>, Option<i16>) {
    match plan.intent {
        Intent::Scale { to } | Intent::ScaleWithObservers { to, .. } => {
            (i16::try_from(plan.now.voters.len()).ok(), i16::try_from(to).ok())
        }
        _ => (None, None),
    }
}

/// Returns whether the row was inserted. A partial unique index allows one open operation on the
/// members of an ensemble.
async fn insert(
    tx: &mut PgConnection,
    id: Uuid,
    new: &NewOperation,
    held: Option<&Subtrees>,
    requester: Option<Principal>,
) -> sqlx::Result<bool> {
    let steps = initial_steps(&new.plan);
    let (from, to) = sizes(&new.plan);
    let query = sqlx::query!(
        "insert into operation
            (id, cluster, namespace, ensemble, action, size_from, size_to, state, plan, steps,
              steps_total, reason, request_id, asked_by, asked_at,
             locked_host, locked_subtrees, account, token)
         values ($1, $2, $3, $4, $5, $6, $7, 'queued', $8, $9, $10, $11, $12, $13, $14,
             $15, $16, $17, $18)
         on conflict (cluster, namespace, ensemble)
         where state in ('queued', 'running', 'paused')
             and locked_host is null do nothing",
        id,
        new.ensemble.cluster,
        new.ensemble.namespace,
        new.ensemble.name,
        new.plan.intent.action().into_str(),
        from,
        to,
        Json(&new.plan) as _,
        Json(&steps) as _,
        steps.len() as i16,
        sanitize_text(&new.reason, 2_000),
        new.request_id,
        sanitize_text(&new.requested_by, 200),
        new.requested_at.to_datetime(),
        held.map(|held| held.host.as_str()),
        held.map(|held| held.prefixes.as_slice()),
        requester.map(|requester| requester.account),
        requester.and_then(|requester| requester.token),
    );
    Ok(query.execute(tx).await?.rows_affected() == 1)
}

async fn find_open_operation(
    tx: &mut PgConnection,
    new: &NewOperation,
) -> sqlx::Result<Option<Uuid>> {
    let query = sqlx::query_scalar!(
        "select id from operation
         where cluster = $1 and namespace = $2 and ensemble = $3
           and state in ('queued', 'running', 'paused') and locked_host is null",
        new.ensemble.cluster,
        new.ensemble.namespace,
        new.ensemble.name,
    );
    query.fetch_optional(tx).await
}
