//! The progress and the results of scans of the backup store.

use menagerie_model::{Timestamp, backups::stored::StoreScan};

use super::parse_state;
use crate::{Error, Result, Store, error::run_query, sanitize_text};

const MAX_REASON_CHARS: usize = 600;

impl Store {
    /// Records the start of a scan. Returns `false` if one of its scope is running.
    pub async fn begin_backup_scan(&self, scan: &StoreScan) -> Result<bool> {
        let query = sqlx::query!(
            "insert into backup_scan (scope, began_at, alive_at, state)
             values ($1, $2, $2, 'running')
             on conflict (scope) do update
             set began_at = $2, alive_at = $2, state = 'running', error = null, backups = 0,
               segments = 0,
                 skipped = 0, problems = '{}'
             where backup_scan.state <> 'running'",
            scan.scope.to_string(),
            scan.began_at.to_datetime(),
        );
        Ok(run_query("begin a scan of the store", query.execute(&self.pool)).await?.rows_affected()
            == 1)
    }

    /// Saves a scan's progress or result, unless another has taken its place.
    pub async fn update_backup_scan(&self, scan: &StoreScan, now: Timestamp) -> Result<()> {
        let problems: Vec<String> =
            scan.problems.iter().map(|problem| sanitize_text(problem, MAX_REASON_CHARS)).collect();
        let query = sqlx::query!(
            "update backup_scan
             set alive_at = $3, state = $4, error = $5, backups = $6, segments = $7, skipped = $8,
               problems = $9
             where scope = $1 and began_at = $2",
            scan.scope.to_string(),
            scan.began_at.to_datetime(),
            now.to_datetime(),
            scan.state.into_str(),
            scan.state.failure_reason().map(|reason| sanitize_text(reason, MAX_REASON_CHARS)),
            scan.backups.cast_signed(),
            scan.segments.cast_signed(),
            scan.skipped.cast_signed(),
            &problems,
        );
        run_query("save a scan of the store", query.execute(&self.pool)).await.map(drop)
    }

    /// Lists the last scan of each scope, up to 20, newest first.
    pub async fn backup_scans(&self) -> Result<Vec<StoreScan>> {
        let query = sqlx::query!(
            "select scope, began_at, state, error, backups, segments, skipped, problems
             from backup_scan order by began_at desc limit 20"
        );
        let rows = run_query("read the scans of the store", query.fetch_all(&self.pool)).await?;
        let scans = rows.into_iter().map(|row| {
            Ok(StoreScan {
                scope: row.scope.parse().map_err(|_| Error::Unreadable {
                    what: "the scope of a scan",
                    value: row.scope.clone(),
                })?,
                began_at: row.began_at.into(),
                state: parse_state(&row.state, row.error)?,
                backups: row.backups.cast_unsigned(),
                segments: row.segments.cast_unsigned(),
                skipped: row.skipped.cast_unsigned(),
                problems: row.problems,
            })
        });
        scans.collect()
    }

    /// Returns whether the database lists any exact backup.
    pub async fn has_exact_backups(&self) -> Result<bool> {
        let query =
            sqlx::query_scalar!(r#"select exists (select from exact_backup) as "has_any!""#);
        run_query("look for exact backups", query.fetch_one(&self.pool)).await
    }
}
