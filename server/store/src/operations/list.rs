//! Lists operations: the open ones, those of an ensemble, or all of them by page.

use menagerie_model::{
    EnsembleName, OperationId, Timestamp,
    access::Scope,
    actions::ActionKind,
    operations::{OperationRow, OperationState, query::OperationQuery},
    plan::LastRun,
    timeline::{Entry, Event},
};
use sqlx::types::Uuid;

use super::record::ListedRow;
use crate::{Result, Store, error::run_query, sanitize_text, scopes::ScopeColumns, search_text};

const PAGE_SIZE: i64 = 50;

/// One page of the operations that match a query.
#[derive(Debug)]
pub struct OperationList {
    pub rows: Vec<OperationRow>,
    pub matched: u32,
    /// The page's number, from 1.
    pub page: u32,
}

impl Store {
    /// Lists the open operations on the members of all ensembles in one query.
    pub async fn open_operations(&self) -> Result<Vec<OperationRow>> {
        let rows = sqlx::query_as!(
            ListedRow,
            "select id, cluster, namespace, ensemble, action, size_from, size_to, state, steps_done,
               steps_total, asked_by, asked_at, ended_at
             from operation where state in ('queued', 'running', 'paused') and locked_host is null
             order by asked_at"
        );
        let rows = run_query("read the open operations", rows.fetch_all(&self.pool)).await?;
        // No row may be skipped, or its ensemble would appear free for another operation.
        rows.into_iter().map(|row| self.read_operation_row(row)).collect()
    }

    /// Lists the paused data operations of all ensembles, newest first.
    pub async fn paused_data_operations(&self, limit: i64) -> Result<Vec<OperationRow>> {
        let rows = sqlx::query_as!(
            ListedRow,
            "select id, cluster, namespace, ensemble, action, size_from, size_to, state, steps_done,
               steps_total, asked_by, asked_at, ended_at
             from operation where ended_at is null and locked_host is not null and state = 'paused'
             order by id desc limit $1",
            limit,
        );
        let rows = run_query("read the paused data operations", rows.fetch_all(&self.pool)).await?;
        Ok(self.readable_operations(rows))
    }

    /// Lists the latest operations on an ensemble's members, newest first.
    pub async fn recent_operations(
        &self,
        ensemble: &EnsembleName,
        limit: u32,
    ) -> Result<Vec<OperationRow>> {
        let rows = sqlx::query_as!(
            ListedRow,
            "select id, cluster, namespace, ensemble, action, size_from, size_to, state, steps_done,
               steps_total, asked_by, asked_at, ended_at
             from operation where cluster = $1 and namespace = $2 and ensemble = $3
                 and locked_host is null
             order by asked_at desc limit $4",
            sanitize_text(&ensemble.cluster, 300),
            sanitize_text(&ensemble.namespace, 300),
            sanitize_text(&ensemble.name, 300),
            i64::from(limit),
        );
        Ok(self.readable_operations(
            run_query("read the operations of an ensemble", rows.fetch_all(&self.pool)).await?,
        ))
    }

    /// Returns the operations that were requested in a time range, as timeline entries.
    pub async fn operations_within(
        &self,
        ensemble: &EnsembleName,
        range: &std::ops::Range<Timestamp>,
        limit: u32,
    ) -> Result<Vec<Entry>> {
        let rows = sqlx::query_as!(
            ListedRow,
            "select id, cluster, namespace, ensemble, action, size_from, size_to, state, steps_done,
               steps_total, asked_by, asked_at, ended_at
             from operation where cluster = $1 and namespace = $2 and ensemble = $3
               and asked_at >= $4 and asked_at < $5 order by asked_at desc limit $6",
            sanitize_text(&ensemble.cluster, 300),
            sanitize_text(&ensemble.namespace, 300),
            sanitize_text(&ensemble.name, 300),
            range.start.to_datetime(),
            range.end.to_datetime(),
            i64::from(limit),
        );
        let rows = run_query("read the operations of an ensemble", rows.fetch_all(&self.pool));
        Ok(rows.await?.into_iter().map(|row| self.timeline_entry(row)).collect())
    }

    fn timeline_entry(&self, row: ListedRow) -> Entry {
        let at = Timestamp::from(row.asked_at).floor_to_second();
        (at, self.read_operation_row(row).map_or(Event::Unreadable, Event::Operation))
    }

    /// Returns one page of the operations within `scopes`, newest first. An invalid state filter is
    /// ignored, and the page number is clamped to the last page.
    pub async fn list_operations(
        &self,
        query: &OperationQuery,
        scopes: &[Scope],
    ) -> Result<OperationList> {
        let state = query.state.trim().parse::<OperationState>().ok().map(<&str>::from);
        let ensemble = search_text(&query.ensemble);
        let scopes = ScopeColumns::new(scopes);
        let matched = self.count_operations(state, ensemble.as_deref(), &scopes).await?;
        let last_page = ((matched + PAGE_SIZE - 1) / PAGE_SIZE).max(1);
        let page = query.page.trim().parse::<i64>().unwrap_or(1).clamp(1, last_page);
        let rows = sqlx::query_as!(
            ListedRow,
            "select id, cluster, namespace, ensemble, action, size_from, size_to, state, steps_done,
               steps_total, asked_by, asked_at, ended_at
             from operation o
             where ($1::text is null or state = $1)
               and ($2::text is null
                 or position($2 in chr(34) || cluster || '/' || namespace || '/' || ensemble ||
                   chr(34)) > 0)
               and exists (
                   select 1 from unnest($5::text[], $6::text[], $7::text[]) as s
                     (cluster, namespace, ensemble)
                   where (s.cluster is null or s.cluster = o.cluster)
                     and (s.namespace is null or s.namespace = o.namespace)
                     and (s.ensemble is null or s.ensemble = o.ensemble)
                 )
             order by asked_at desc, id desc limit $3 offset $4",
            state,
            ensemble,
            PAGE_SIZE,
            (page - 1) * PAGE_SIZE,
            &scopes.clusters as _,
            &scopes.namespaces as _,
            &scopes.ensembles as _,
        );
        let rows = self.readable_operations(
            run_query("read a page of operations", rows.fetch_all(&self.pool)).await?,
        );
        Ok(OperationList { rows, matched: matched as u32, page: page as u32 })
    }

    /// Lists the operations before an ID, newest first. IDs sort by request time, so pages neither
    /// skip nor repeat an operation.
    pub async fn operations_before(
        &self,
        query: &OperationQuery,
        scopes: &[Scope],
        before: Option<&OperationId>,
        limit: u32,
    ) -> Result<Vec<OperationRow>> {
        let mut before = before.and_then(|id| Uuid::parse_str(&id.0).ok());
        let mut operations = Vec::new();
        // Callers take a short result for the end of the list, so fetch more rows to replace
        // unreadable ones.
        while operations.len() < limit as usize {
            let remaining = limit as usize - operations.len();
            let rows = self.operation_rows_before(query, scopes, before, remaining).await?;
            let is_end = rows.len() < remaining;
            before = rows.last().map(|row| row.id);
            operations.extend(self.readable_operations(rows));
            if is_end {
                break;
            }
        }
        Ok(operations)
    }

    async fn operation_rows_before(
        &self,
        query: &OperationQuery,
        scopes: &[Scope],
        before: Option<Uuid>,
        limit: usize,
    ) -> Result<Vec<ListedRow>> {
        let state = query.state.trim().parse::<OperationState>().ok().map(<&str>::from);
        let ensemble = search_text(&query.ensemble);
        let scopes = ScopeColumns::new(scopes);
        let rows = sqlx::query_as!(
            ListedRow,
            "select id, cluster, namespace, ensemble, action, size_from, size_to, state, steps_done,
               steps_total, asked_by, asked_at, ended_at
             from operation o
             where ($1::text is null or state = $1)
               and ($2::text is null
                 or position($2 in chr(34) || cluster || '/' || namespace || '/' || ensemble ||
                   chr(34)) > 0)
               and exists (
                 select 1 from unnest($3::text[], $4::text[], $5::text[]) as s
                   (cluster, namespace, ensemble)
                 where (s.cluster is null or s.cluster = o.cluster)
                   and (s.namespace is null or s.namespace = o.namespace)
                   and (s.ensemble is null or s.ensemble = o.ensemble)
               )
               and ($6::uuid is null or id < $6)
             order by id desc limit $7",
            state,
            ensemble,
            &scopes.clusters as _,
            &scopes.namespaces as _,
            &scopes.ensembles as _,
            before,
            limit as i64,
        );
        run_query("read operations", rows.fetch_all(&self.pool)).await
    }

    async fn count_operations(
        &self,
        state: Option<&str>,
        ensemble: Option<&str>,
        scopes: &ScopeColumns,
    ) -> Result<i64> {
        let count = sqlx::query_scalar!(
            r#"select count(*) as "count!" from operation o
               where ($1::text is null or state = $1)
                 and ($2::text is null
                   or position($2 in chr(34) || cluster || '/' || namespace || '/' || ensemble ||
                     chr(34)) > 0)
                 and exists (
                   select 1 from unnest($3::text[], $4::text[], $5::text[]) as s
                     (cluster, namespace, ensemble)
                   where (s.cluster is null or s.cluster = o.cluster)
                     and (s.namespace is null or s.namespace = o.namespace)
                     and (s.ensemble is null or s.ensemble = o.ensemble)
                 )"#,
            state,
            ensemble,
            &scopes.clusters as _,
            &scopes.namespaces as _,
            &scopes.ensembles as _,
        );
        run_query("count operations", count.fetch_one(&self.pool)).await
    }

    pub(super) fn read_operation_row(&self, row: ListedRow) -> Result<OperationRow> {
        self.unreadable.check("operation", row.id, OperationRow::try_from(row))
    }

    fn readable_operations(&self, rows: Vec<ListedRow>) -> Vec<OperationRow> {
        rows.into_iter().filter_map(|row| self.read_operation_row(row).ok()).collect()
    }

    /// Returns the timing of the latest successful operation of this kind on the ensemble.
    pub async fn last_successful_run(
        &self,
        ensemble: &EnsembleName,
        action: ActionKind,
    ) -> Result<Option<LastRun>> {
        let row = sqlx::query!(
            r#"select started_at as "started_at!", ended_at as "ended_at!", longest_leaderless_ms
               from operation
               where cluster = $1 and namespace = $2 and ensemble = $3 and action = $4
                 and state = 'succeeded' and started_at is not null
                 and plan->'intent'->>'action' is distinct from 'restart_member'
               order by asked_at desc limit 1"#,
            sanitize_text(&ensemble.cluster, 300),
            sanitize_text(&ensemble.namespace, 300),
            sanitize_text(&ensemble.name, 300),
            action.into_str(),
        );
        let row =
            run_query("read the last successful operation", row.fetch_optional(&self.pool)).await?;
        Ok(row.map(|row| LastRun {
            ended_at: row.ended_at.into(),
            took_s: u32::try_from((row.ended_at - row.started_at).whole_seconds())
                .unwrap_or_default(),
            longest_leaderless_ms: row.longest_leaderless_ms.map(i64::unsigned_abs),
        }))
    }
}
