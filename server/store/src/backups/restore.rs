//! Restores of backups and their progress. A trigger ends each with its operation, and erases its
//! payload.

use menagerie_model::{
    EnsembleName, OperationId, Timestamp, Uid,
    access::Scope,
    backups::{Restore, RestoreGaps},
    znodes::ZnodePath,
};
use sqlx::{PgConnection, types::Uuid};

use super::parse_state;
use crate::{
    Error, Leaseholder, NewOperation, Result, Store,
    error::run_query,
    operations::{is_held, parse_uuid},
    sanitize_text,
};

/// The maximum number of restores listed per ensemble.
const MAX_LISTED: i64 = 20;

/// The row of a restore, which is written with its operation.
#[derive(Clone)]
pub struct NewRestore {
    pub source: EnsembleName,
    pub backup_at: Timestamp,
    /// The subtrees that the backup lacks.
    pub denied: u64,
    /// What its steps need. It may hold digests.
    pub payload: String,
}

impl std::fmt::Debug for NewRestore {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("NewRestore").field("source", &self.source).finish_non_exhaustive()
    }
}

impl NewRestore {
    /// `number` is that of the operation's audit row.
    pub(crate) async fn insert(
        &self,
        tx: &mut PgConnection,
        operation: Uuid,
        new: &NewOperation,
        number: i64,
    ) -> sqlx::Result<()> {
        let query = sqlx::query!(
            "insert into restore (number, cluster, namespace, ensemble, backup_at, target, actor,
               alive_at, state, denied, operation, payload)
             values ($1, $2, $3, $4, $5, $6, $7, $8, 'running', $9, $10, $11)",
            number,
            self.source.cluster,
            self.source.namespace,
            self.source.name,
            self.backup_at.to_datetime(),
            new.ensemble.to_string(),
            new.requested_by,
            new.requested_at.to_datetime(),
            self.denied.cast_signed(),
            operation,
            self.payload,
        );
        query.execute(tx).await.map(drop)
    }
}

impl Store {
    /// Returns whether a restore from any source is running on the target.
    pub async fn is_restoring_into(&self, target: &EnsembleName) -> Result<bool> {
        let query = sqlx::query_scalar!(
            r#"select exists (select from restore
                 where target = $1 and state = 'running') as "is_running!""#,
            target.to_string(),
        );
        run_query("look for a running restore", query.fetch_one(&self.pool)).await
    }

    /// Saves a restore's progress. Returns `false` if the engine has lost the operation.
    pub async fn save_restore(
        &self,
        lease: &Leaseholder,
        restore: &Restore,
        payload: &str,
    ) -> Result<bool> {
        let gaps = &restore.gaps;
        let parents_behind: Vec<String> =
            gaps.parents_behind.iter().map(ToString::to_string).collect();
        run_query("save the progress of a restore", async {
            let mut tx = self.begin().await?;
            if !is_held(&mut tx, lease).await? {
                return Ok(false);
            }
            let query = sqlx::query!(
                "update restore set alive_at = $2, payload = $3, written = $4, same = $5,
                   different = $6, substituted = $7, has_counters = $8, counters_behind = $9,
                   parents_behind = $10, has_ledgers = $11, target_uid = $12, step_error = null
                 where number = $1",
                restore.number,
                restore.at.to_datetime(),
                payload,
                restore.written.cast_signed(),
                restore.same.cast_signed(),
                restore.different.cast_signed(),
                gaps.substituted.cast_signed(),
                gaps.has_counters,
                gaps.counters_behind.cast_signed(),
                &parents_behind,
                restore.has_ledgers,
                restore.target_uid.as_deref(),
            );
            query.execute(&mut *tx).await?;
            tx.commit().await.map(|()| true)
        })
        .await
    }

    /// Saves the reason that the restore gets if its operation fails now.
    pub async fn save_restore_error(&self, operation: &OperationId, error: &str) -> Result<()> {
        let query = sqlx::query!(
            "update restore set step_error = $2 where operation = $1 and state = 'running'",
            parse_uuid(operation),
            sanitize_text(error, 300),
        );
        run_query("save the error of a restore", query.execute(&self.pool)).await.map(drop)
    }

    /// Returns `None` once the operation has ended.
    pub async fn find_restore_payload(&self, operation: &OperationId) -> Result<Option<String>> {
        let query = sqlx::query_scalar!(
            "select payload from restore where operation = $1",
            parse_uuid(operation)
        );
        Ok(run_query("read the data of a restore", query.fetch_optional(&self.pool))
            .await?
            .flatten())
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
        self.read_restores(name, None).await
    }

    /// Returns the restore of the ensemble's backup that an operation runs.
    pub async fn find_restore(
        &self,
        name: &EnsembleName,
        operation: &OperationId,
    ) -> Result<Option<Restore>> {
        let Some(operation) = parse_uuid(operation) else { return Ok(None) };
        Ok(self.read_restores(name, Some(operation)).await?.pop())
    }

    async fn read_restores(
        &self,
        name: &EnsembleName,
        operation: Option<Uuid>,
    ) -> Result<Vec<Restore>> {
        let rows = sqlx::query!(
            r#"select number, backup_at, target, actor, alive_at, state, written, same, different,
                 why, denied, substituted, has_counters, counters_behind, parents_behind,
                 has_ledgers, target_uid, operation,
                 exists (select from operation o where o.id = r.operation and o.state = 'paused'
                           and o.trouble is not null) as "is_stalled!"
               from restore r where cluster = $1 and namespace = $2 and ensemble = $3
                 and ($5::uuid is null or r.operation = $5)
               order by number desc limit $4"#,
            name.cluster,
            name.namespace,
            name.name,
            MAX_LISTED,
            operation,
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
                operation: row.operation.map(|id| OperationId(id.to_string())),
                is_stalled: row.is_stalled,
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
