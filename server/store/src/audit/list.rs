//! Reads the audit log. An event is an intent joined with its outcome. Pagination is by row number,
//! so pages are stable.
//!
//! Each statement covers a range of rows. Postgres can't estimate these filters, and would
//! otherwise join and sort the whole log.

use std::{iter, ops::Range};

use menagerie_model::{
    EnsembleName, OperationId, Timestamp,
    access::Scope,
    audit::{AuditAction, AuditEvent, AuditQuery, AuditResult},
};
use sqlx::types::{Uuid, time::OffsetDateTime};

use super::filter::{self, Filter};
use crate::{Error, Result, Store, error::run_query, scopes::ScopeColumns};

const PAGE_SIZE: usize = 50;
/// The cap on the match count, so that a page never counts millions of rows.
const MAX_COUNT: i64 = 100_000;
/// The most rows that one statement reads, which takes a fraction of its time limit.
const MAX_RANGE: i64 = 50_000;

struct EventRow {
    number: i64,
    at: OffsetDateTime,
    ended_at: Option<OffsetDateTime>,
    actor: String,
    action: String,
    cluster: Option<String>,
    namespace: Option<String>,
    ensemble: Option<String>,
    result: String,
    reason: Option<String>,
    refusal: Option<String>,
    origin: String,
    request_id: String,
    operation: Option<Uuid>,
    before_state: Option<String>,
    after_state: Option<String>,
    hash: Vec<u8>,
    token: Option<String>,
}

/// One page of the events that match a query.
#[derive(Debug)]
pub struct AuditList {
    pub events: Vec<AuditEvent>,
    /// The cursor of the next page.
    pub next_before: Option<i64>,
    pub matched: u32,
    /// The name of the query's first invalid field, which was ignored.
    pub invalid_field: Option<String>,
}

impl Store {
    /// Returns one page of audit events within `scopes`, newest first.
    pub async fn list_audit(&self, query: &AuditQuery, scopes: &[Scope]) -> Result<AuditList> {
        let filter = filter::parse(query);
        let scopes = ScopeColumns::new(scopes);
        let end = self.audit_end().await?;
        let (events, next_before) = self.audit_events(&filter, &scopes, end, PAGE_SIZE).await?;
        let matched = self.count_audit(&filter, &scopes, end).await?;
        Ok(AuditList { events, next_before, matched, invalid_field: filter.invalid_field })
    }

    /// Returns up to `limit` events, newest first, and the `before` cursor of the next batch.
    /// Doesn't count the matches.
    pub async fn audit_batch(
        &self,
        query: &AuditQuery,
        scopes: &[Scope],
        limit: usize,
    ) -> Result<(Vec<AuditEvent>, Option<i64>)> {
        self.audit_events(
            &filter::parse(query),
            &ScopeColumns::new(scopes),
            self.audit_end().await?,
            limit,
        )
        .await
    }

    async fn audit_events(
        &self,
        filter: &Filter,
        scopes: &ScopeColumns,
        end: i64,
        limit: usize,
    ) -> Result<(Vec<AuditEvent>, Option<i64>)> {
        let end = end.min(filter.before.unwrap_or(i64::MAX));
        let mut rows = Vec::new();
        for numbers in ranges_below(end, 4 * (limit as i64 + 1)) {
            rows.extend(self.audit_rows(filter, scopes, numbers, limit + 1 - rows.len()).await?);
            if rows.len() > limit {
                break;
            }
        }
        let has_more = rows.len() > limit;
        rows.truncate(limit);
        let next_before = if has_more { rows.last().map(|row| row.number) } else { None };
        Ok((
            rows.into_iter().map(|row| self.read_audit_row(row)).collect::<Result<_>>()?,
            next_before,
        ))
    }

    /// Returns the number that the next row will get.
    async fn audit_end(&self) -> Result<i64> {
        let query = sqlx::query_scalar!(
            r#"select coalesce(max(number), 0) + 1 as "end!" from audit_event"#
        );
        run_query("read the end of the audit log", query.fetch_one(&self.pool)).await
    }

    async fn audit_rows(
        &self,
        filter: &Filter,
        scopes: &ScopeColumns,
        numbers: Range<i64>,
        limit: usize,
    ) -> Result<Vec<EventRow>> {
        let rows = sqlx::query_as!(
            EventRow,
            r#"select i.number, i.at, o.at as "ended_at?", i.actor as "actor!",
                 i.action as "action!",
                      i.cluster, i.namespace, i.ensemble,
                        coalesce(o.result, 'started') as "result!", i.reason,
                          o.refusal as "refusal?",
                      i.origin as "origin!", i.request_id as "request_id!", i.operation,
                        i.before_state,
                      coalesce(o.after_state, i.after_state) as after_state, i.hash, i.token
               from audit_event i
               left join lateral (
                 select at, result, refusal, after_state from audit_event
                 where intent = i.number and kind = 'outcome' limit 1
               ) o on true
               where i.kind = 'intent' and i.number >= $12 and i.number < $7
                 and ($1::text is null or position($1 in lower(i.actor)) > 0)
                 and ($2::text is null
                   or position($2 in
                     lower(chr(34) || i.cluster || '/' || i.namespace || '/' || i.ensemble ||
                       chr(34))) > 0)
                 and ($3::text is null or i.action = $3)
                 and ($4::text is null or coalesce(o.result, 'started') = $4)
                 and ($5::timestamptz is null or i.at >= $5)
                 and ($6::timestamptz is null or i.at < $6)
                 and exists (
                   select 1 from unnest($9::text[], $10::text[], $11::text[]) as s
                     (cluster, namespace, ensemble)
                   where (s.cluster is null or s.cluster = i.cluster)
                     and (s.namespace is null or s.namespace = i.namespace)
                     and (s.ensemble is null or s.ensemble = i.ensemble)
                 )
               order by i.number desc limit $8"#,
            filter.actor,
            filter.ensemble,
            filter.action,
            filter.result,
            filter.since,
            filter.until,
            numbers.end,
            limit as i64,
            &scopes.clusters as _,
            &scopes.namespaces as _,
            &scopes.ensembles as _,
            numbers.start,
        );
        run_query("read the audit log", rows.fetch_all(&self.pool)).await
    }

    async fn count_audit(&self, filter: &Filter, scopes: &ScopeColumns, end: i64) -> Result<u32> {
        let mut count = 0;
        for numbers in ranges_below(end, MAX_RANGE) {
            count += self.count_audit_within(filter, scopes, numbers).await?;
            if count >= MAX_COUNT {
                break;
            }
        }
        Ok(count.min(MAX_COUNT) as u32)
    }

    async fn count_audit_within(
        &self,
        filter: &Filter,
        scopes: &ScopeColumns,
        numbers: Range<i64>,
    ) -> Result<i64> {
        let count = sqlx::query_scalar!(
            r#"select count(*) as "count!" from audit_event i
               where i.kind = 'intent' and i.number >= $11 and i.number < $7
                 and ($1::text is null or position($1 in lower(i.actor)) > 0)
                 and ($2::text is null
                   or position($2 in
                     lower(chr(34) || i.cluster || '/' || i.namespace || '/' || i.ensemble ||
                       chr(34))) > 0)
                 and ($3::text is null or i.action = $3)
                 and ($4::text is null
                   or coalesce((select result from audit_event
                     where intent = i.number and kind = 'outcome'), 'started') = $4)
                 and ($5::timestamptz is null or i.at >= $5)
                 and ($6::timestamptz is null or i.at < $6)
                 and exists (
                   select 1 from unnest($8::text[], $9::text[], $10::text[]) as s
                     (cluster, namespace, ensemble)
                   where (s.cluster is null or s.cluster = i.cluster)
                     and (s.namespace is null or s.namespace = i.namespace)
                     and (s.ensemble is null or s.ensemble = i.ensemble)
                 )"#,
            filter.actor,
            filter.ensemble,
            filter.action,
            filter.result,
            filter.since,
            filter.until,
            numbers.end,
            &scopes.clusters as _,
            &scopes.namespaces as _,
            &scopes.ensembles as _,
            numbers.start,
        );
        run_query("count audit events", count.fetch_one(&self.pool)).await
    }

    /// Converts a row to an event. An action that this version doesn't know is shown as unreadable,
    /// with the rest of its row.
    fn read_audit_row(&self, row: EventRow) -> Result<AuditEvent> {
        let ensemble = match (row.cluster, row.namespace, row.ensemble) {
            (Some(cluster), Some(namespace), Some(name)) => {
                Some(EnsembleName { cluster, namespace, name })
            }
            _ => None,
        };
        let action = AuditAction::from_key(&row.action)
            .ok_or_else(|| Error::unreadable("an audit action", &row.action));
        let result = row
            .result
            .parse::<AuditResult>()
            .map_err(|_| Error::unreadable("an audit result", &row.result));
        Ok(AuditEvent {
            number: row.number,
            at: row.at.into(),
            ended_at: row.ended_at.map(Timestamp::from),
            actor: row.actor,
            action: self
                .unreadable
                .check("audit_event", row.number, action)
                .unwrap_or(AuditAction::Unreadable),
            ensemble,
            result: self.unreadable.check("audit_event", row.number, result)?,
            reason: row.reason,
            refusal: row.refusal,
            origin: row.origin,
            request_id: row.request_id,
            operation: row.operation.map(|id| OperationId(id.to_string())),
            before: row.before_state,
            after: row.after_state,
            hash: hex::encode(row.hash),
            token: row.token,
        })
    }
}

/// Divides the row numbers below `end` into ranges, the newest first. Each is four times as long as
/// the last, up to [`MAX_RANGE`].
fn ranges_below(end: i64, first_length: i64) -> impl Iterator<Item = Range<i64>> {
    let range = |end: i64, length: i64| (end > 1).then(|| end - length.min(MAX_RANGE)..end);
    iter::successors(range(end, first_length), move |last| {
        range(last.start, 4 * (last.end - last.start))
    })
}
