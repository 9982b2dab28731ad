//! Looks up the previous run of an action.

use menagerie_model::{EnsembleName, action::ActionKind, plan::LastRun};

use crate::{Result, Store, error::run_query, sanitize_text};

impl Store {
    /// Returns the timing of the latest successful operation of this kind on the ensemble.
    pub async fn last_successful_run(&self, ensemble: &EnsembleName, action: ActionKind) -> Result<Option<LastRun>> {
        let row = sqlx::query!(
            r#"select started_at as "started_at!", ended_at as "ended_at!", longest_leaderless_ms from operation
               where cluster = $1 and namespace = $2 and ensemble = $3 and action = $4 and state = 'succeeded' and started_at is not null
               order by asked_at desc limit 1"#,
            sanitize_text(&ensemble.cluster, 300),
            sanitize_text(&ensemble.namespace, 300),
            sanitize_text(&ensemble.name, 300),
            action.key(),
        );
        let row = run_query("read the last successful operation", row.fetch_optional(&self.pool)).await?;
        Ok(row.map(|row| LastRun {
            ended_at: row.ended_at.into(),
            took_s: u32::try_from((row.ended_at - row.started_at).whole_seconds()).unwrap_or_default(),
            longest_leaderless_ms: row.longest_leaderless_ms.map(i64::unsigned_abs),
        }))
    }
}
