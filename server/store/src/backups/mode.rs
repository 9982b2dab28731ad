//! The backup modes of single ensembles and of policies.

use std::collections::HashMap;

use menagerie_model::{EnsembleName, access::Scope, backups::mode::BackupMode};

use crate::{AuditIntent, Result, Store, audit::append_done, error::run_query};

#[derive(Debug, Default)]
pub struct BackupModes {
    pub ensembles: HashMap<EnsembleName, BackupMode>,
    pub policies: HashMap<Scope, BackupMode>,
}

impl Store {
    /// Reads all modes. A policy that can't be read as a whole still counts, so that its backups go
    /// on.
    pub async fn backup_modes(&self) -> Result<BackupModes> {
        let own = sqlx::query!("select cluster, namespace, ensemble, mode from backup_mode");
        let own = run_query("read the backup modes", own.fetch_all(&self.pool)).await?;
        let policies = sqlx::query!(
            r#"select scope, document ->> 'backups' as "mode!" from policy
               where document ->> 'backups' is not null"#
        );
        let policies =
            run_query("read the backup modes of policies", policies.fetch_all(&self.pool)).await?;
        let mut modes = BackupModes::default();
        for row in own {
            let name = EnsembleName::new(row.cluster, row.namespace, row.ensemble);
            if let Ok(mode) = self.unreadable.check("backup_mode", &name, row.mode.parse()) {
                modes.ensembles.insert(name, mode);
            }
        }
        // Reading the whole policy reports one that is damaged.
        for row in policies {
            if let (Ok(scope), Ok(mode)) = (row.scope.parse(), row.mode.parse()) {
                modes.policies.insert(scope, mode);
            }
        }
        Ok(modes)
    }

    /// Sets or removes an ensemble's mode, and writes its audit rows in the same transaction.
    pub async fn save_backup_mode(
        &self,
        name: &EnsembleName,
        mode: Option<BackupMode>,
        intent: &AuditIntent,
    ) -> Result<()> {
        run_query("save a backup mode", async {
            let mut tx = self.begin().await?;
            let query = match mode {
                Some(mode) => sqlx::query!(
                    "insert into backup_mode (cluster, namespace, ensemble, mode)
                     values ($1, $2, $3, $4)
                     on conflict (cluster, namespace, ensemble) do update set mode = $4",
                    name.cluster,
                    name.namespace,
                    name.name,
                    mode.into_str(),
                ),
                None => sqlx::query!(
                    "delete from backup_mode where cluster = $1 and namespace = $2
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
