//! Finds, lists and counts requests.

use std::collections::BTreeMap;

use menagerie_model::{
    OperationId, Timestamp, Verb,
    access::Scope,
    requests::{ChangeRequest, RequestId, Subject},
    self_service::request_state::RequestState,
};
use serde_json::{Value, from_value};
use sqlx::{PgConnection, PgExecutor};
use time::OffsetDateTime;
use uuid::Uuid;

use super::{Audience, Principal, StoredRequest, audience::path_prefix};
use crate::{Result, Store, error::run_query};

/// A selection of requests.
#[derive(Clone, Debug)]
pub struct RequestFilter {
    /// A request must have one of these audiences, and lie within its scope.
    pub audiences: Vec<(Audience, Scope)>,
    /// A bulk change matches `audiences` through any of its ensembles. All of them must also lie
    /// within these scopes.
    pub bulk_scopes: Vec<Scope>,
    pub states: Vec<RequestState>,
    /// Leaves out the requests of this account.
    pub except_requester: Option<Uuid>,
}

/// One page of requests, newest first.
#[derive(Clone, Debug)]
pub struct RequestList {
    pub rows: Vec<ChangeRequest>,
    /// The ID before which the next page begins.
    pub next: Option<RequestId>,
}

impl Store {
    /// Returns a request. Fails if this version can't read it.
    pub async fn find_request(&self, id: Uuid) -> Result<Option<StoredRequest>> {
        run_query("read a request", async {
            let row = fetch_rows(&self.pool, &[id]).await?.pop();
            row.map(|row| self.decode_request(row))
                .transpose()
                .map_err(|error| sqlx::Error::Decode(error.into()))
        })
        .await
    }

    /// Lists up to `limit` requests that are older than `before`. Skips those that this version
    /// can't read.
    pub async fn list_requests(
        &self,
        filter: &RequestFilter,
        before: Option<Uuid>,
        limit: usize,
    ) -> Result<RequestList> {
        run_query("list requests", async {
            let mut tx = self.begin_read_only().await?;
            let mut ids = select_ids(&mut tx, filter, before, limit + 1).await?;
            let has_more = ids.len() > limit;
            ids.truncate(limit);
            let rows = fetch_rows(&mut *tx, &ids).await?;
            tx.commit().await?;
            Ok(RequestList {
                rows: rows
                    .into_iter()
                    .filter_map(|row| Some(self.decode_request(row).ok()?.request))
                    .collect(),
                next: if has_more { ids.last().map(|id| RequestId(id.to_string())) } else { None },
            })
        })
        .await
    }

    /// Counts the matching requests, up to `limit`.
    pub async fn count_requests(&self, filter: &RequestFilter, limit: usize) -> Result<usize> {
        run_query("count requests", async {
            let mut tx = self.begin_read_only().await?;
            let ids = select_ids(&mut tx, filter, None, limit).await?;
            tx.commit().await?;
            Ok(ids.len())
        })
        .await
    }

    /// Lists the open requests for changes to the ensembles of a scope, newest first. `after` is
    /// the last one of the previous page.
    pub async fn open_requests_within(
        &self,
        scope: &Scope,
        after: Option<&RequestId>,
        limit: i64,
    ) -> Result<Vec<ChangeRequest>> {
        let filter = RequestFilter {
            audiences: [Verb::View, Verb::ZnodeRead]
                .map(|verb| (Audience::Verb(verb), scope.clone()))
                .into(),
            bulk_scopes: vec![Scope::Everything],
            states: vec![RequestState::Pending, RequestState::Approved],
            except_requester: None,
        };
        let before = after.and_then(|id| id.0.parse().ok());
        Ok(self.list_requests(&filter, before, limit.try_into().unwrap_or_default()).await?.rows)
    }

    /// Returns the ID and the revision of the newest requests that haven't ended. That includes
    /// bulk changes in progress.
    pub async fn unfinished_requests(&self, limit: i64) -> Result<BTreeMap<Uuid, i32>> {
        let query = sqlx::query!(
            "select id, revision from change_request where due_at is not null order by id desc
             limit $1",
            limit
        );
        Ok(run_query("list the unfinished requests", query.fetch_all(&self.pool))
            .await?
            .into_iter()
            .map(|row| (row.id, row.revision))
            .collect())
    }

    /// Returns the requests with these IDs. Skips those that this version can't read.
    pub async fn find_requests(&self, ids: &[Uuid]) -> Result<Vec<StoredRequest>> {
        let rows = run_query("read requests", fetch_rows(&self.pool, ids)).await?;
        Ok(rows.into_iter().filter_map(|row| self.decode_request(row).ok()).collect())
    }

    fn decode_request(&self, row: Row) -> serde_json::Result<StoredRequest> {
        let id = row.id;
        self.unreadable.check("change_request", id, row.decode())
    }
}

async fn select_ids(
    tx: &mut PgConnection,
    filter: &RequestFilter,
    before: Option<Uuid>,
    limit: usize,
) -> sqlx::Result<Vec<Uuid>> {
    // The best index depends on the values: states for an inbox, audiences for a small team, IDs
    // for an administrator. Compiling the subqueries would take longer than running them.
    sqlx::query!(
        "select set_config('plan_cache_mode', 'force_custom_plan', true) as plans, \
         set_config('jit', 'off', true) as jit"
    )
    .fetch_one(&mut *tx)
    .await?;
    let (keys, prefixes): (Vec<String>, Vec<String>) = filter
        .audiences
        .iter()
        .map(|(audience, scope)| (audience.key(scope), path_prefix(scope)))
        .unzip();
    let states: Vec<String> =
        filter.states.iter().map(|state| state.into_str().to_owned()).collect();
    let name_prefix =
        |scope: &Scope| scope.parts().into_iter().flatten().flat_map(|part| [part, "/"]).collect();
    let bulk_prefixes: Vec<String> = filter.bulk_scopes.iter().map(name_prefix).collect();
    let query = sqlx::query_scalar!(
        "select id from change_request
         where audience && $1::text[]
           and ('/' = all ($2::text[])
                or exists (select from unnest($1, $2) as granted (key, prefix)
                  where key = any (audience) and starts_with(path, prefix)))
           and (bulk_ensembles = '{}' or (select bool_and((name || '/') ^@ any ($7::text[]))
             from unnest(bulk_ensembles) as name))
           and state = any ($3) and ($4::uuid is null or requester <> $4)
             and ($5::uuid is null or id < $5)
         order by id desc limit $6",
        &keys,
        &prefixes,
        &states,
        filter.except_requester,
        before,
        limit as i64,
        &bulk_prefixes,
    );
    query.fetch_all(tx).await
}

async fn fetch_rows(db: impl PgExecutor<'_>, ids: &[Uuid]) -> sqlx::Result<Vec<Row>> {
    let query = sqlx::query_as!(
        Row,
        "select id, revision, state, subject, reason, start, requested_by, requested_at, requester,
           requester_token, controllers,
            approver, approver_token, approval, emergency, closure, cause, operation, expires_at,
              due_at, ended_at
         from change_request where id = any ($1) order by id desc",
        ids,
    );
    query.fetch_all(db).await
}

struct Row {
    id: Uuid,
    revision: i32,
    state: String,
    subject: Value,
    reason: String,
    start: Value,
    requested_by: String,
    requested_at: OffsetDateTime,
    requester: Uuid,
    requester_token: Option<Uuid>,
    controllers: Vec<Uuid>,
    approver: Option<Uuid>,
    approver_token: Option<Uuid>,
    approval: Option<Value>,
    emergency: Option<Value>,
    closure: Option<Value>,
    cause: Option<Value>,
    operation: Option<Uuid>,
    expires_at: OffsetDateTime,
    due_at: Option<OffsetDateTime>,
    ended_at: Option<OffsetDateTime>,
}

impl Row {
    fn decode(self) -> serde_json::Result<StoredRequest> {
        let subject: Subject = from_value(self.subject)?;
        let request = ChangeRequest {
            id: RequestId(self.id.to_string()),
            scope: subject.scope(),
            subject,
            state: from_value(self.state.into())?,
            reason: self.reason,
            requested_by: self.requested_by,
            requested_at: self.requested_at.into(),
            start: from_value(self.start)?,
            expires_at: self.expires_at.into(),
            approval: self.approval.map(from_value).transpose()?,
            emergency: self.emergency.map(from_value).transpose()?,
            closure: self.closure.map(from_value).transpose()?,
            // A cause only explains, so an unreadable one doesn't hide the request.
            cause: self.cause.and_then(|cause| from_value(cause).ok()),
            operation: self.operation.map(|id| OperationId(id.to_string())),
            ended_at: self.ended_at.map(Timestamp::from),
        };
        Ok(StoredRequest {
            id: self.id,
            revision: self.revision,
            request,
            requester: Principal { account: self.requester, token: self.requester_token },
            controllers: self.controllers,
            approver: self
                .approver
                .map(|account| Principal { account, token: self.approver_token }),
            due_at: self.due_at.map(Timestamp::from),
        })
    }
}
