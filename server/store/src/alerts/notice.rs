//! The log of notices. A notice commits with the change that it reports, so none is lost or sent
//! for a change that rolled back.

use menagerie_model::{Timestamp, access::Scope, alerts::notice::Notice};
use serde_json::json;
use sqlx::{PgConnection, types::Uuid};

use crate::{Result, Store, audit, error::run_query};

/// Adds a notice within a transaction.
///
/// Takes the audit's lock, so that a reader who has seen a number has seen all lower ones. Take
/// other locks first.
pub(crate) async fn enqueue(tx: &mut PgConnection, notice: &Notice) -> sqlx::Result<()> {
    audit::lock(tx).await?;
    let notice = Notice { scope: notice.scope.ensembles().clone(), ..notice.clone() };
    let query = sqlx::query!(
        "insert into notice (at, scope, body, ensembles)
         values ($1, $2, $3,
           coalesce((select bulk_ensembles from change_request where id = $4), '{}'))",
        notice.at.to_datetime(),
        notice.scope.to_string(),
        json!(notice).to_string(),
        notice.request.as_deref().and_then(|id| Uuid::parse_str(id).ok()),
    );
    query.execute(tx).await.map(drop)
}

impl Store {
    /// Adds a notice for a change that has no transaction.
    pub async fn enqueue_notice(&self, notice: &Notice) -> Result<()> {
        run_query("add a notice", async {
            let mut tx = self.begin().await?;
            enqueue(&mut tx, notice).await?;
            tx.commit().await
        })
        .await
    }

    /// Lists the first `limit` notices within `scopes` whose numbers are above `after` and at most
    /// `until`. An unreadable one is `None`.
    pub(crate) async fn notices(
        &self,
        scopes: &[Scope],
        after: i64,
        until: i64,
        limit: usize,
    ) -> Result<Vec<(i64, Option<Notice>)>> {
        let scopes: Vec<String> = scopes.iter().map(ToString::to_string).collect();
        let rows = sqlx::query!(
            "select number, body from notice
             where number > $1 and number <= $2
               and exists (
                 select from unnest($3::text[]) as s (prefix),
                   unnest(array_append(ensembles, scope)) as t (target)
                 where prefix = '*' or starts_with(target || '/', prefix || '/')
               )
             order by number limit $4",
            after,
            until,
            &scopes,
            limit as i64,
        );
        let rows = run_query("read notices", rows.fetch_all(&self.pool)).await?;
        Ok(rows
            .iter()
            .map(|row| (row.number, self.read_json("notice", &row.number.to_string(), &row.body)))
            .collect())
    }

    /// Deletes the notices that are 30 days old by both `now` and the Postgres clock.
    pub async fn sweep_notices(&self, now: Timestamp) -> Result<()> {
        let query = sqlx::query!(
            "delete from notice where at < least($1::timestamptz, now()) - interval '30 days'",
            now.to_datetime()
        );
        run_query("delete old notices", query.execute(&self.pool)).await.map(drop)
    }
}
