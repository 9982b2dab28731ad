//! The committed configuration that each ensemble's members last reported.

use menagerie_core::observed::{CommittedConfig, StoredConfig};
use menagerie_model::{EnsembleName, Timestamp, Uid};
use sqlx::types::Json;

use crate::{Result, Store, error::run_query};

/// How long a configuration is retained without being read again. Those of existing ensembles are
/// read at every start and election.
const RETENTION_MS: i64 = 400 * 86_400_000;

impl Store {
    /// Stores a configuration. Writes only if it has changed, or the stored one is more than a day
    /// old.
    pub async fn save_configuration(
        &self,
        name: &EnsembleName,
        uid: &Uid,
        config: &CommittedConfig,
    ) -> Result<()> {
        let query = sqlx::query!(
            "insert into ensemble_configuration as known
               (cluster, namespace, ensemble, uid, configuration, read_at)
             values ($1, $2, $3, $4, $5, $6)
             on conflict (cluster, namespace, ensemble)
             do update set uid = excluded.uid, configuration = excluded.configuration,
               read_at = excluded.read_at
             where (known.uid, known.configuration) is distinct from
               (excluded.uid, excluded.configuration)
                or known.read_at < excluded.read_at - interval '1 day'",
            name.cluster,
            name.namespace,
            name.name,
            uid.as_str(),
            Json(config) as _,
            config.at.to_datetime(),
        );
        run_query("save an ensemble's configuration", query.execute(&self.pool)).await?;
        Ok(())
    }

    /// Lists all configurations. Skips those that this release can't read, because the members will
    /// report them again.
    pub async fn configurations(&self) -> Result<Vec<StoredConfig>> {
        let rows = sqlx::query!(
            "select cluster, namespace, ensemble, uid, configuration, read_at
             from ensemble_configuration"
        );
        let rows = run_query("read ensemble configurations", rows.fetch_all(&self.pool)).await?;
        let stored = rows.into_iter().filter_map(|row| {
            let name = EnsembleName::new(row.cluster, row.namespace, row.ensemble);
            let config: CommittedConfig = self
                .unreadable
                .check("ensemble_configuration", &name, serde_json::from_value(row.configuration))
                .ok()?;
            Some(StoredConfig {
                name,
                uid: row.uid.into(),
                config: CommittedConfig { at: row.read_at.into(), ..config },
            })
        });
        Ok(stored.collect())
    }

    /// Deletes configurations that are past retention.
    pub async fn sweep_configurations(&self, now: Timestamp) -> Result<()> {
        let query = sqlx::query!(
            "delete from ensemble_configuration where read_at < $1",
            now.plus_ms(-RETENTION_MS).to_datetime()
        );
        run_query("delete old ensemble configurations", query.execute(&self.pool)).await?;
        Ok(())
    }
}
