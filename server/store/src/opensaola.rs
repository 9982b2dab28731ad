//! The history of OpenSaola actions, as Menagerie observed them.

use menagerie_model::{EnsembleName, Timestamp, opensaola::ActionRow};

use super::{Result, Store, error::run_query, sanitize_text};

/// How long an action is retained after its last observed change.
const RETENTION_MS: i64 = 90 * 86_400_000;

impl Store {
    /// Saves an action's current state. An action has no timestamp only if the API server never
    /// accepted it.
    pub async fn save_action(&self, row: &ActionRow, now: Timestamp) -> Result<()> {
        let messages: Vec<_> = row.messages.iter().map(|step| sanitize_text(step, 4_000)).collect();
        let query = sqlx::query!(
            "insert into platform_action (cluster, uid, namespace, ensemble, name, baseline,
               asked_at, state, said, seen_at)
             values ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10)
             on conflict (cluster, uid) do update
             set state = excluded.state, said = excluded.said, seen_at = excluded.seen_at
             where (platform_action.state, platform_action.said) is distinct from
               (excluded.state, excluded.said)",
            row.ensemble.cluster,
            row.uid.as_str(),
            row.ensemble.namespace,
            sanitize_text(&row.ensemble.name, 253),
            row.name,
            sanitize_text(&row.baseline, 253),
            row.at.unwrap_or(now).to_datetime(),
            sanitize_text(&row.state, 253),
            &messages,
            now.to_datetime(),
        );
        run_query("save a platform action", query.execute(&self.pool)).await?;
        Ok(())
    }

    /// Returns a cluster's most recent actions, newest first.
    pub async fn recent_actions(&self, cluster: &str, limit: u32) -> Result<Vec<ActionRow>> {
        let rows = sqlx::query!(
            "select uid, namespace, ensemble, name, baseline, asked_at, state, said
             from platform_action
             where cluster = $1 order by asked_at desc, name desc limit $2",
            cluster,
            i64::from(limit),
        );
        let rows = run_query("read platform actions", rows.fetch_all(&self.pool)).await?;
        let rows = rows.into_iter().map(|row| ActionRow {
            uid: row.uid.into(),
            ensemble: EnsembleName::new(cluster, row.namespace, row.ensemble),
            name: row.name,
            baseline: row.baseline,
            at: Some(row.asked_at.into()),
            state: row.state,
            messages: row.said,
            is_collected: false,
        });
        Ok(rows.collect())
    }

    /// Deletes actions that are past their retention.
    pub async fn sweep_actions(&self, now: Timestamp) -> Result<()> {
        let query = sqlx::query!(
            "delete from platform_action where seen_at < $1",
            now.plus_ms(-RETENTION_MS).to_datetime()
        );
        run_query("remove old platform actions", query.execute(&self.pool)).await?;
        Ok(())
    }
}
