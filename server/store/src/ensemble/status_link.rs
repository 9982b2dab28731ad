//! Links to status pages, and the history that those pages show.

use menagerie_model::{
    EnsembleName, Health, Maintenance, Timestamp, Uid, access::Scope,
    ensemble::status_link::StatusLink,
};

use crate::{AuditIntent, Result, Store, audit::append_done, error::run_query, sanitize_text};

/// The ensemble that a link was created for.
pub struct LinkTarget {
    /// When the link was created, or migrated from an earlier release.
    pub written_at: Timestamp,
    pub ensemble: EnsembleName,
    /// The ensemble's UID. Links from earlier releases have none.
    pub uid: Option<Uid>,
}

impl Store {
    /// Inserts a link and its audit rows in one transaction.
    pub async fn add_status_link(
        &self,
        name: &EnsembleName,
        uid: &Uid,
        link: &StatusLink,
        hash: &[u8],
        intent: &AuditIntent,
    ) -> Result<()> {
        run_query("add a status link", async {
            let mut tx = self.begin().await?;
            let query = sqlx::query!(
                "insert into status_link (id, ensemble, hash, name, created_by, ends_at,
                   ensemble_uid) values ($1, $2, $3, $4, $5, $6, $7)",
                link.id,
                name.to_string(),
                hash,
                sanitize_text(&link.name, 100),
                sanitize_text(&link.by, 100),
                link.until.to_datetime(),
                uid.as_str(),
            );
            query.execute(&mut *tx).await?;
            append_done(&mut tx, intent).await?;
            tx.commit().await
        })
        .await
    }

    /// Deletes a link and writes its audit rows in one transaction.
    pub async fn remove_status_link(&self, id: &str, intent: &AuditIntent) -> Result<()> {
        run_query("remove a status link", async {
            let mut tx = self.begin().await?;
            sqlx::query!("delete from status_link where id = $1", id).execute(&mut *tx).await?;
            append_done(&mut tx, intent).await?;
            tx.commit().await
        })
        .await
    }

    /// Returns an ensemble's unexpired links, newest first.
    pub async fn status_links(
        &self,
        name: &EnsembleName,
        uid: Option<&Uid>,
        now: Timestamp,
    ) -> Result<Vec<StatusLink>> {
        let rows = sqlx::query!(
            "select id, name, created_by, ends_at from status_link
             where ensemble = $1 and ends_at > $2
                 and coalesce(ensemble_uid = $3, true) order by id desc",
            sanitize_text(&name.to_string(), 900),
            now.to_datetime(),
            uid.map(Uid::as_str),
        );
        let rows = run_query("read status links", rows.fetch_all(&self.pool)).await?.into_iter();
        Ok(rows
            .map(|row| StatusLink {
                id: row.id,
                name: row.name,
                by: row.created_by,
                until: row.ends_at.into(),
            })
            .collect())
    }

    /// Returns the target of the link whose secret has this hash, unless the link has expired.
    pub async fn linked_ensemble(&self, hash: &[u8], now: Timestamp) -> Result<Option<LinkTarget>> {
        let row = sqlx::query!(
            "select id, written_at, ensemble, ensemble_uid from status_link
             where hash = $1 and ends_at > $2",
            hash,
            now.to_datetime()
        );
        let Some(row) = run_query("read a status link", row.fetch_optional(&self.pool)).await?
        else {
            return Ok(None);
        };
        let Ok(Scope::Ensemble(ensemble)) = row.ensemble.parse() else {
            self.unreadable.record("status_link", row.id, "it names no ensemble");
            return Ok(None);
        };
        Ok(Some(LinkTarget {
            written_at: row.written_at.into(),
            ensemble,
            uid: row.ensemble_uid.map(Uid::from),
        }))
    }

    /// Returns an ensemble's verdicts, oldest first, starting with the last one before `from`.
    ///
    /// The query extracts them from the stored states, because there may be 10,000 of those.
    pub async fn verdicts_since(
        &self,
        name: &EnsembleName,
        from: Timestamp,
    ) -> Result<Vec<(Timestamp, Health, Option<Maintenance>)>> {
        let rows = sqlx::query!(
            r#"select at, substring(body from '"health":("\w+")') as health, substring(body
                 from '"underway":("\w+")') as underway from timeline
               where ensemble = $1 and kind = 'state'
                 and at >= coalesce((select max(at) from timeline
                   where ensemble = $1 and kind = 'state' and at < $2), $2)
               order by at"#,
            name.to_string(),
            from.to_datetime(),
        );
        let rows = run_query("read verdicts", rows.fetch_all(&self.pool)).await?.into_iter();
        let verdicts = rows.map(|row| {
            let at = Timestamp::from(row.at);
            let location = || format!("state of {name} at {}", at.rfc3339());
            let health = serde_json::from_str(&row.health.unwrap_or_default());
            let maintenance = row.underway.as_deref().map(serde_json::from_str).transpose();
            if let Some(error) = health.as_ref().err().or(maintenance.as_ref().err()) {
                self.unreadable.record("timeline", location(), error);
            }
            // Skipping an unreadable row would attribute its time to the previous verdict.
            (at, health.unwrap_or(Health::Unknown), maintenance.unwrap_or_default())
        });
        Ok(verdicts.collect())
    }

    /// Returns the UTC days since `from` on which any metrics were recorded for the ensemble.
    pub async fn recorded_days(
        &self,
        name: &EnsembleName,
        from: Timestamp,
    ) -> Result<Vec<Timestamp>> {
        let days = sqlx::query_scalar!(
            r#"select distinct date_trunc('day', starts_at, 'UTC') as "day!" from series
               where ensemble = $1 and starts_at >= $2"#,
            name.to_string(),
            from.to_datetime(),
        );
        Ok(run_query("read the days that were recorded", days.fetch_all(&self.pool))
            .await?
            .into_iter()
            .map(Into::into)
            .collect())
    }
}
