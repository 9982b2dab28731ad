//! Files requests and writes their steps.

use menagerie_model::{
    Timestamp,
    access::RoleRequest,
    requests::{Decision, MAX_OPEN_PER_ACCOUNT},
    self_service::capacity::CapacityClaim,
};
use serde_json::{Value, json};
use sqlx::PgConnection;
use uuid::Uuid;

use super::{AuditedNotice, RequestError, StoredRequest, audience};
use crate::{
    AuditIntent, Result, Store,
    access::grant_requested_role,
    alerts::notice,
    audit::append_done,
    error::run_query,
    requests::direct_change::save_payload,
    sanitize_text,
    self_service::capacity::{self, Holder},
};

const MAX_TEXT_LEN: usize = 2_000;

/// A request to file.
pub struct NewRequest<'a> {
    pub stored: &'a StoredRequest,
    /// The ID of the HTTP request, as in the log.
    pub request_id: &'a str,
    /// The data of a direct change.
    pub payload: Option<&'a str>,
}

/// A change that takes effect together with a step.
#[derive(Debug)]
pub enum RequestEffect {
    Reserve(Box<CapacityClaim>),
    /// Grants a role to the requester, on behalf of the approval with this audit entry.
    Grant(RoleRequest, Box<AuditIntent>),
}

impl Store {
    /// Files a request. If the account has an identical open one, as after a double click, returns
    /// the ID of that one instead.
    pub async fn file_request(
        &self,
        new: &NewRequest<'_>,
        effect: Option<&RequestEffect>,
        events: &[AuditedNotice],
    ) -> Result<Uuid, RequestError> {
        run_query("file a request", async {
            let mut tx = self.begin().await?;
            let open = lock_open_requests(&mut tx, new.stored).await?;
            // Equal subjects may have different payloads.
            if let Some(duplicate) =
                open.iter().find(|open| open.is_identical && new.payload.is_none())
            {
                return Ok(Ok(duplicate.id));
            }
            if open.len() >= MAX_OPEN_PER_ACCOUNT as usize {
                return Ok(Err(RequestError::TooMany));
            }
            insert(&mut tx, new).await?;
            if let Some(payload) = new.payload {
                save_payload(&mut tx, new.stored.id, payload).await?;
            }
            if let Err(error) = apply_effect(&mut tx, new.stored, effect).await? {
                return Ok(Err(error));
            }
            append_events(&mut tx, events).await?;
            tx.commit().await?;
            Ok(Ok(new.stored.id))
        })
        .await?
    }

    /// Writes the changes that were made to `stored` since it was read, and raises its revision.
    pub async fn update_request(
        &self,
        stored: &mut StoredRequest,
        effect: Option<&RequestEffect>,
        events: &[AuditedNotice],
    ) -> Result<(), RequestError> {
        run_query("update a request", async {
            let mut tx = self.begin().await?;
            if !update(&mut tx, stored).await? {
                return Ok(Err(RequestError::Changed));
            }
            if let Err(error) = apply_effect(&mut tx, stored, effect).await? {
                return Ok(Err(error));
            }
            append_events(&mut tx, events).await?;
            tx.commit().await?;
            stored.revision += 1;
            Ok(Ok(()))
        })
        .await?
    }

    /// Audits and announces events that belong to no request and no operation.
    pub async fn record_audited_notices(&self, events: &[AuditedNotice]) -> Result<()> {
        run_query("record a notice", async {
            let mut tx = self.begin().await?;
            append_events(&mut tx, events).await?;
            tx.commit().await
        })
        .await
    }
}

struct OpenRequest {
    id: Uuid,
    is_identical: bool,
}

/// Waits for other filings by the same account, and compares its open requests with a new one.
async fn lock_open_requests(
    tx: &mut PgConnection,
    stored: &StoredRequest,
) -> sqlx::Result<Vec<OpenRequest>> {
    let lock_name = format!("change_request {}", stored.requester.account);
    sqlx::query!("select pg_advisory_xact_lock(hashtextextended($1, 0))", lock_name)
        .execute(&mut *tx)
        .await?;
    let request = &stored.request;
    let query = sqlx::query_as!(
        OpenRequest,
        r#"select id, subject = $2 and start = $3 and reason = $4 and (emergency is not null) = $5
              and requester_token is not distinct from $6 and controllers <@ $7 as "is_identical!"
           from change_request where requester = $1 and state in ('pending', 'approved')"#,
        stored.requester.account,
        json!(request.subject),
        json!(request.start),
        sanitize_text(&request.reason, MAX_TEXT_LEN),
        request.emergency.is_some(),
        stored.requester.token,
        &stored.controllers,
    );
    query.fetch_all(tx).await
}

async fn insert(tx: &mut PgConnection, new: &NewRequest<'_>) -> sqlx::Result<()> {
    let stored = new.stored;
    let request = &stored.request;
    let audience = audience::keys(stored);
    let bulk_ensembles: Vec<String> = request
        .subject
        .bulk()
        .iter()
        .flat_map(|bulk| bulk.ensembles())
        .map(ToString::to_string)
        .collect();
    let query = sqlx::query!(
        "insert into change_request (id, state, subject, scope, path, audience, reason, start,
           requested_by, requested_at, request_id,
            requester, requester_token, controllers, emergency, cause, expires_at, due_at,
              bulk_ensembles)
         values ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15, $16, $17, $18,
           $19)",
        stored.id,
        request.state.into_str(),
        json!(request.subject),
        request.scope.ensembles().to_string(),
        audience::path_prefix(&request.scope),
        &audience,
        sanitize_text(&request.reason, MAX_TEXT_LEN),
        json!(request.start),
        sanitize_text(&request.requested_by, 200),
        request.requested_at.to_datetime(),
        new.request_id,
        stored.requester.account,
        stored.requester.token,
        &stored.controllers,
        request.emergency.as_ref().map(decision_json),
        request.cause.as_ref().map(|cause| json!(cause)),
        request.expires_at.to_datetime(),
        stored.due_at.map(Timestamp::to_datetime),
        &bulk_ensembles,
    );
    query.execute(tx).await.map(drop)
}

/// Returns whether the request still had the revision that was read.
pub(crate) async fn update(tx: &mut PgConnection, stored: &StoredRequest) -> sqlx::Result<bool> {
    let request = &stored.request;
    let query = sqlx::query!(
        "update change_request
         set revision = revision + 1, state = $3, subject = $4, approver = $5, approver_token = $6,
           approval = $7, emergency = $8,
             closure = $9, cause = $10, expires_at = $11, due_at = $12, ended_at = $13
         where id = $1 and revision = $2",
        stored.id,
        stored.revision,
        request.state.into_str(),
        json!(request.subject),
        stored.approver.map(|approver| approver.account),
        stored.approver.and_then(|approver| approver.token),
        request.approval.as_ref().map(decision_json),
        request.emergency.as_ref().map(decision_json),
        request.closure.as_ref().map(decision_json),
        request.cause.as_ref().map(|cause| json!(cause)),
        request.expires_at.to_datetime(),
        stored.due_at.map(Timestamp::to_datetime),
        request.ended_at.map(Timestamp::to_datetime),
    );
    Ok(query.execute(tx).await?.rows_affected() == 1)
}

async fn apply_effect(
    tx: &mut PgConnection,
    stored: &StoredRequest,
    effect: Option<&RequestEffect>,
) -> sqlx::Result<Result<(), RequestError>> {
    match effect {
        None => Ok(Ok(())),
        Some(RequestEffect::Reserve(claim)) => {
            let reserved = capacity::reserve(tx, claim, Holder::Request(stored.id)).await?;
            Ok(reserved.map_err(|exceeded| RequestError::Ceiling(Box::new(exceeded))))
        }
        Some(RequestEffect::Grant(role, approval)) => {
            grant_requested_role(tx, stored.requester.account, role, approval).await.map(Ok)
        }
    }
}

pub(crate) async fn append_events(
    tx: &mut PgConnection,
    events: &[AuditedNotice],
) -> sqlx::Result<()> {
    for event in events {
        append_done(tx, &event.audit).await?;
        for notice in &event.notices {
            notice::enqueue(tx, notice).await?;
        }
    }
    Ok(())
}

fn decision_json(decision: &Decision) -> Value {
    json!(Decision { comment: sanitize_text(&decision.comment, MAX_TEXT_LEN), ..decision.clone() })
}
