//! Restores of backups and their progress.

use menagerie_model::{
    EnsembleName, Uid,
    access::Scope,
    backups::{Restore, RestoreGaps},
    znodes::ZnodePath,
};

use super::parse_state;
use crate::{Error, Result, Store, error::run_query, sanitize_text};

/// The maximum number of restores listed per ensemble.
const MAX_LISTED: i64 = 20;

impl Store {
    /// Records the start of a restore of the ensemble's backup. Returns `false` if another one is
    /// running on its target.
    pub async fn begin_restore(&self, name: &EnsembleName, restore: &Restore) -> Result<bool> {
        let query = sqlx::query!(
            "insert into restore (number, cluster, namespace, ensemble, backup_at, target, actor,
               alive_at, state, denied)
             values ($1, $2, $3, $4, $5, $6, $7, $8, 'running', $9) on conflict do nothing",
            restore.number,
            name.cluster,
            name.namespace,
            name.name,
            restore.backup_at.to_datetime(),
            restore.into.to_string(),
            restore.actor,
            restore.at.to_datetime(),
            restore.gaps.denied.cast_signed(),
        );
        Ok(run_query("begin a restore", query.execute(&self.pool)).await?.rows_affected() == 1)
    }

    /// Returns whether a restore from any source is running on the target.
    pub async fn is_restoring_into(&self, target: &EnsembleName) -> Result<bool> {
        let query = sqlx::query_scalar!(
            r#"select exists (select from restore
                 where target = $1 and state = 'running') as "is_running!""#,
            target.to_string(),
        );
        run_query("look for a running restore", query.fetch_one(&self.pool)).await
    }

    /// Saves a restore's progress or result.
    pub async fn save_restore(&self, restore: &Restore) -> Result<()> {
        let gaps = &restore.gaps;
        let parents_behind: Vec<String> =
            gaps.parents_behind.iter().map(ToString::to_string).collect();
        let query = sqlx::query!(
            "update restore set alive_at = $2, state = $3, written = $4, same = $5, different = $6,
               why = $7, substituted = $8,
                 has_counters = $9, counters_behind = $10, parents_behind = $11, has_ledgers = $12,
                   target_uid = $13
             where number = $1",
            restore.number,
            restore.at.to_datetime(),
            restore.state.into_str(),
            restore.written.cast_signed(),
            restore.same.cast_signed(),
            restore.different.cast_signed(),
            restore.state.failure_reason().map(|reason| sanitize_text(reason, 300)),
            gaps.substituted.cast_signed(),
            gaps.has_counters,
            gaps.counters_behind.cast_signed(),
            &parents_behind,
            restore.has_ledgers,
            restore.target_uid.as_deref(),
        );
        run_query("save the progress of a restore", query.execute(&self.pool)).await.map(drop)
    }

    /// Returns, for each target, the number of the last restore that started writing to it, from
    /// any source.
    pub async fn last_restores_into(&self, targets: &[String]) -> Result<Vec<i64>> {
        let numbers = sqlx::query_scalar!(
            r#"select max(number) as "number!" from restore
               where target = any($1) and (target_uid is not null or written > 0) group by target"#,
            targets,
        );
        run_query("read the last restores into ensembles", numbers.fetch_all(&self.pool)).await
    }

    /// Returns the most recent restores of an ensemble's backups.
    pub async fn restores(&self, name: &EnsembleName) -> Result<Vec<Restore>> {
        let rows = sqlx::query!(
            "select number, backup_at, target, actor, alive_at, state, written, same, different,
               why,
                 denied, substituted, has_counters, counters_behind, parents_behind, has_ledgers,
                   target_uid
             from restore where cluster = $1 and namespace = $2 and ensemble = $3
             order by number desc limit $4",
            name.cluster,
            name.namespace,
            name.name,
            MAX_LISTED,
        );
        let rows =
            run_query("read the restores of an ensemble", rows.fetch_all(&self.pool)).await?;
        let restores = rows.into_iter().map(|row| {
            let Ok(Scope::Ensemble(into)) = row.target.parse() else {
                return Err(Error::Unreadable {
                    what: "the ensemble of a restore",
                    value: row.target,
                });
            };
            let [written, same, different] =
                [row.written, row.same, row.different].map(i64::cast_unsigned);
            let backup_at = row.backup_at.into();
            let at = row.alive_at.into();
            let state = parse_state(&row.state, row.why)?;
            let [denied, substituted, counters_behind] =
                [row.denied, row.substituted, row.counters_behind].map(i64::cast_unsigned);
            let parse = |path: String| {
                ZnodePath::parse(&path)
                    .map_err(|_| Error::Unreadable { what: "a path", value: path })
            };
            let parents_behind =
                row.parents_behind.into_iter().map(parse).collect::<Result<_>>()?;
            let gaps = RestoreGaps {
                denied,
                substituted,
                has_counters: row.has_counters,
                counters_behind,
                parents_behind,
            };
            Ok(Restore {
                number: row.number,
                backup_at,
                into,
                actor: row.actor,
                at,
                state,
                written,
                same,
                different,
                gaps,
                has_ledgers: row.has_ledgers,
                target_uid: row.target_uid.map(Uid::from),
            })
        });
        self.all_or_error("restore", restores)
    }
}
