//! The backups under a name, and its highest epoch. Both outlive the ensemble.

use menagerie_model::{EnsembleName, Timestamp, Uid};

use crate::{Result, Store, error::run_query};

/// The finished backups of one ensemble, of either kind.
pub struct BackupGroup {
    pub name: EnsembleName,
    /// `None` for a portable backup of an older release, which is a group by itself.
    pub ensemble_uid: Option<Uid>,
    pub assigned_uid: Option<Uid>,
    pub count: u64,
    pub bytes: u64,
    pub newest: Timestamp,
}

impl Store {
    /// Sums up all finished backups, in the order of their names.
    pub async fn backup_groups(&self) -> Result<Vec<BackupGroup>> {
        let query = sqlx::query!(
            r#"select cluster as "cluster!", namespace as "namespace!", ensemble as "ensemble!",
                 ensemble_uid, assigned_uid,
                   count(*) as "count!", sum(bytes)::bigint as "bytes!", max(began_at) as "newest!"
               from (select cluster, namespace, ensemble, ensemble_uid, assigned_uid, bytes,
                 began_at from exact_backup where state = 'done'
                     union all
                     select cluster, namespace, ensemble, ensemble_uid, null, bytes, began_at
                     from backup where state = 'done') as stored
               group by cluster, namespace, ensemble, ensemble_uid, assigned_uid,
                 case when ensemble_uid is null then began_at end
               order by cluster, namespace, ensemble"#
        );
        let rows = run_query("sum up the backups", query.fetch_all(&self.pool)).await?;
        let groups = rows.into_iter().map(|row| BackupGroup {
            name: EnsembleName::new(row.cluster, row.namespace, row.ensemble),
            ensemble_uid: row.ensemble_uid.map(Uid::from),
            assigned_uid: row.assigned_uid.map(Uid::from),
            count: row.count.cast_unsigned(),
            bytes: row.bytes.cast_unsigned(),
            newest: row.newest.into(),
        });
        Ok(groups.collect())
    }

    /// Lets the ensemble with this UID use the exact backups of an earlier one of its name.
    pub async fn assign_exact_backups(
        &self,
        name: &EnsembleName,
        uid: &Uid,
        earlier_uid: &Uid,
    ) -> Result<()> {
        let query = sqlx::query!(
            "update exact_backup set assigned_uid = $4 where cluster = $1 and namespace = $2
               and ensemble = $3 and ensemble_uid = $5",
            name.cluster,
            name.namespace,
            name.name,
            uid.as_str(),
            earlier_uid.as_str(),
        );
        run_query("assign exact backups", query.execute(&self.pool)).await.map(drop)
    }

    /// Returns the highest epoch in the backups, the shipped logs and the restores of all ensembles
    /// that have had this name, or 0.
    pub async fn highest_epoch(&self, name: &EnsembleName) -> Result<u32> {
        let query = sqlx::query_scalar!(
            "select greatest(
                 (select max(zxid >> 32) from exact_backup where cluster = $1 and namespace = $2
                   and ensemble = $3),
                 (select max(last_zxid >> 32) from log_chain where cluster = $1 and namespace = $2
                   and ensemble = $3),
                 (select epoch from ensemble_epoch where cluster = $1 and namespace = $2
                   and ensemble = $3))",
            name.cluster,
            name.namespace,
            name.name,
        );
        let epoch = run_query("read the highest epoch", query.fetch_one(&self.pool)).await?;
        Ok(epoch.and_then(|epoch| epoch.try_into().ok()).unwrap_or(0))
    }

    /// Remembers an epoch, unless a higher one is remembered.
    pub async fn record_epoch(&self, name: &EnsembleName, epoch: u32) -> Result<()> {
        let query = sqlx::query!(
            "insert into ensemble_epoch (cluster, namespace, ensemble, epoch)
             values ($1, $2, $3, $4)
             on conflict (cluster, namespace, ensemble) do update
             set epoch = greatest(ensemble_epoch.epoch, $4)",
            name.cluster,
            name.namespace,
            name.name,
            i64::from(epoch),
        );
        run_query("record an epoch", query.execute(&self.pool)).await.map(drop)
    }
}
