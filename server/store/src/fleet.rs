//! Findings that users have accepted until a date, and saved views of the fleet.

use menagerie_model::{EnsembleName, Timestamp, ensemble::finding::acceptance::Acceptance};
use sqlx::types::Uuid;

use super::{AuditIntent, Result, Store, audit::append_done, error::run_query, sanitize_text};

/// A saved view.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoredView {
    pub id: Uuid,
    /// The account that owns the view.
    pub account: Uuid,
    pub name: String,
    /// The query string of the fleet page's URL.
    pub query: String,
    pub is_shared: bool,
}

impl Store {
    /// Accepts a finding and audits it atomically. Accepting it again replaces the reason and
    /// expiry.
    pub async fn accept_finding(
        &self,
        acceptance: &Acceptance,
        intent: &AuditIntent,
    ) -> Result<()> {
        let EnsembleName { cluster, namespace, name } = &acceptance.ensemble;
        run_query("accept a finding", async {
            let mut tx = self.begin().await?;
            let query = sqlx::query!(
                "insert into accepted_finding (cluster, namespace, ensemble, kind, reason,
                   accepted_by, ends_at)
                 values ($1, $2, $3, $4, $5, $6, $7)
                 on conflict (cluster, namespace, ensemble, kind) do update
                 set reason = excluded.reason, accepted_by = excluded.accepted_by,
                   ends_at = excluded.ends_at, written_at = excluded.written_at",
                cluster,
                namespace,
                name,
                acceptance.kind,
                sanitize_text(&acceptance.reason, 500),
                sanitize_text(&acceptance.by, 100),
                acceptance.until.to_datetime(),
            );
            query.execute(&mut *tx).await?;
            append_done(&mut tx, intent).await?;
            tx.commit().await
        })
        .await
    }

    /// Withdraws a finding's acceptance, with an audit entry. Returns whether it was accepted.
    pub async fn reopen_finding(
        &self,
        ensemble: &EnsembleName,
        kind: &str,
        intent: &AuditIntent,
    ) -> Result<bool> {
        run_query("reopen a finding", async {
            let mut tx = self.begin().await?;
            let query = sqlx::query!(
                "delete from accepted_finding where cluster = $1 and namespace = $2
                   and ensemble = $3 and kind = $4",
                ensemble.cluster,
                ensemble.namespace,
                ensemble.name,
                kind,
            );
            if query.execute(&mut *tx).await?.rows_affected() == 0 {
                return Ok(false);
            }
            append_done(&mut tx, intent).await?;
            tx.commit().await?;
            Ok(true)
        })
        .await
    }

    /// Returns the acceptances that have not ended, each with the time when it was written.
    pub async fn accepted_findings(&self, now: Timestamp) -> Result<Vec<(Acceptance, Timestamp)>> {
        let rows = sqlx::query!(
            "select cluster, namespace, ensemble, kind, reason, accepted_by, ends_at, written_at
             from accepted_finding
             where ends_at > $1 order by cluster, namespace, ensemble, kind",
            now.to_datetime(),
        );
        let rows = run_query("read accepted findings", rows.fetch_all(&self.pool)).await?;
        let rows = rows.into_iter().map(|row| {
            let acceptance = Acceptance {
                ensemble: EnsembleName::new(row.cluster, row.namespace, row.ensemble),
                kind: row.kind,
                reason: row.reason,
                by: row.accepted_by,
                until: row.ends_at.into(),
            };
            (acceptance, row.written_at.into())
        });
        Ok(rows.collect())
    }

    /// Saves a view; one of the same name and owner is replaced. Returns false if the owner has
    /// `limit` others.
    pub async fn save_view(&self, view: &StoredView, limit: u16) -> Result<bool> {
        let query = sqlx::query!(
            "insert into saved_view (id, account, name, query, is_shared)
             select $1, $2, $3, $4, $5
             where (select count(*) from saved_view where account = $2 and name <> $3) < $6
             on conflict (account, name) do update
             set query = excluded.query, is_shared = excluded.is_shared",
            view.id,
            view.account,
            sanitize_text(&view.name, 100),
            sanitize_text(&view.query, 2_000),
            view.is_shared,
            i64::from(limit),
        );
        Ok(run_query("save a view", query.execute(&self.pool)).await?.rows_affected() == 1)
    }

    /// Removes a view and returns whether it did. If `owner` is given, the view must belong to that
    /// account.
    pub async fn remove_view(&self, id: Uuid, owner: Option<Uuid>) -> Result<bool> {
        let query = sqlx::query!(
            "delete from saved_view where id = $1 and ($2::uuid is null or account = $2)",
            id,
            owner
        );
        Ok(run_query("remove a view", query.execute(&self.pool)).await?.rows_affected() == 1)
    }

    /// Lists all views, sorted by name.
    pub async fn saved_views(&self) -> Result<Vec<StoredView>> {
        let rows = sqlx::query_as!(
            StoredView,
            "select id, account, name, query, is_shared from saved_view order by name, id"
        );
        run_query("read saved views", rows.fetch_all(&self.pool)).await
    }
}
