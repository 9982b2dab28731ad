//! Recreated StatefulSets. The rows are never removed, because an ensemble's identity depends on
//! them.

use menagerie_core::recreation::Recreation;
use menagerie_model::{EnsembleName, OperationId, Uid};

use crate::{Result, Store, error::run_query};

impl Store {
    /// Saves a recreation or its progress. A recorded UID is never replaced, and a finished
    /// recreation never reopened.
    pub async fn save_recreation(&self, recreation: &Recreation) -> Result<()> {
        let query = sqlx::query!(
            "insert into stateful_set_recreation as saved
                 (operation, cluster, namespace, ensemble, ensemble_uid, created_at, manifest,
                   new_uid, is_deleting)
             values ($1::text::uuid, $2, $3, $4, $5, $6, $7, $8, $9)
             on conflict (operation) do update
             set manifest = excluded.manifest, new_uid = coalesce(saved.new_uid, excluded.new_uid),
                 is_deleting = saved.is_deleting or excluded.is_deleting
             where saved.manifest is not null",
            recreation.operation.0,
            recreation.ensemble.cluster,
            recreation.ensemble.namespace,
            recreation.ensemble.name,
            recreation.ensemble_uid.as_str(),
            recreation.created_at.to_datetime(),
            recreation.manifest,
            recreation.new_uid.as_deref(),
            recreation.is_deleting,
        );
        run_query("save the recreation of a StatefulSet", query.execute(&self.pool)).await.map(drop)
    }

    /// Returns the recreations that are running or have created a StatefulSet.
    pub async fn recreations(&self) -> Result<Vec<Recreation>> {
        let query = sqlx::query!(
            r#"select r.operation as "operation!", r.cluster as "cluster!",
                 r.namespace as "namespace!", r.ensemble as "ensemble!",
                      r.ensemble_uid as "ensemble_uid!", r.created_at as "created_at!",
                        r.new_uid as "new_uid?",
                      r.is_deleting as "is_deleting!", case when o.id is not null
                        then r.manifest end as "manifest?"
               from stateful_set_recreation r left join operation o on o.id = r.operation
                 and o.state in ('queued', 'running', 'paused')
               where r.new_uid is not null or o.id is not null
               order by r.operation"#
        );
        let query = query.map(|row| Recreation {
            operation: OperationId(row.operation.to_string()),
            ensemble: EnsembleName::new(row.cluster, row.namespace, row.ensemble),
            ensemble_uid: row.ensemble_uid.into(),
            created_at: row.created_at.into(),
            manifest: row.manifest,
            is_deleting: row.is_deleting,
            new_uid: row.new_uid.map(Uid::from),
        });
        run_query("read the recreated StatefulSets", query.fetch_all(&self.pool)).await
    }
}
