//! The backup schedules that were set for single ensembles.

use menagerie_model::{EnsembleName, Uid, backups::schedule::BackupSchedule};

use crate::{AuditIntent, Result, Store, audit::append_done, error::run_query};

impl Store {
    /// Lists all schedules, each with the name and UID of its ensemble.
    pub async fn backup_schedules(&self) -> Result<Vec<(EnsembleName, Uid, BackupSchedule)>> {
        let query = sqlx::query!(
            "select cluster, namespace, ensemble, ensemble_uid, every_hours, keep
             from backup_schedule"
        );
        let rows =
            run_query("read the backup schedules", query.fetch_all(&self.pool)).await?.into_iter();
        Ok(rows
            .map(|row| {
                (
                    EnsembleName::new(row.cluster, row.namespace, row.ensemble),
                    row.ensemble_uid.into(),
                    to_schedule(row.every_hours, row.keep),
                )
            })
            .collect())
    }

    /// Returns the schedule stored under a name, with the UID of the ensemble that it was set for.
    pub async fn find_backup_schedule(
        &self,
        name: &EnsembleName,
    ) -> Result<Option<(Uid, BackupSchedule)>> {
        let query = sqlx::query!(
            "select ensemble_uid, every_hours, keep from backup_schedule
             where cluster = $1 and namespace = $2 and ensemble = $3",
            name.cluster,
            name.namespace,
            name.name,
        );
        let row = run_query("read a backup schedule", query.fetch_optional(&self.pool)).await?;
        Ok(row.map(|row| (row.ensemble_uid.into(), to_schedule(row.every_hours, row.keep))))
    }

    /// Sets or removes a schedule, and writes its audit rows in the same transaction.
    pub async fn save_backup_schedule(
        &self,
        name: &EnsembleName,
        uid: &Uid,
        schedule: Option<BackupSchedule>,
        intent: &AuditIntent,
    ) -> Result<()> {
        run_query("save a backup schedule", async {
            let mut tx = self.begin().await?;
            let query = match schedule {
                Some(schedule) => sqlx::query!(
                    "insert into backup_schedule (cluster, namespace, ensemble, ensemble_uid,
                       every_hours, keep)
                     values ($1, $2, $3, $4, $5, $6)
                     on conflict (cluster, namespace, ensemble) do update
                     set ensemble_uid = $4, every_hours = $5, keep = $6",
                    name.cluster,
                    name.namespace,
                    name.name,
                    uid.as_str(),
                    i32::from(schedule.every_hours),
                    i32::from(schedule.keep),
                ),
                None => sqlx::query!(
                    "delete from backup_schedule where cluster = $1 and namespace = $2
                       and ensemble = $3",
                    name.cluster,
                    name.namespace,
                    name.name,
                ),
            };
            query.execute(&mut *tx).await?;
            append_done(&mut tx, intent).await?;
            tx.commit().await
        })
        .await
    }
}

/// The table's checks keep both numbers in range.
fn to_schedule(every_hours: i32, keep: i32) -> BackupSchedule {
    let [every_hours, keep] =
        [every_hours, keep].map(|number| u16::try_from(number).unwrap_or(u16::MAX));
    BackupSchedule { every_hours, keep }
}
