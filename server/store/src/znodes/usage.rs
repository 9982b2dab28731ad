//! Usage of znode trees: the first measurement of each day.

use menagerie_model::{EnsembleName, Timestamp, znodes::usage::Usage};

use crate::{Result, Store, error::run_query};

const DAY_MS: i64 = 86_400_000;
const RETENTION_DAYS: i64 = 8;

impl Store {
    /// Saves a measurement, unless its day already has one. `tree` identifies the measured subtree
    /// and the identity that read it.
    pub async fn save_usage(&self, name: &EnsembleName, tree: &str, usage: &Usage) -> Result<()> {
        let query = sqlx::query!(
            "insert into znode_usage (cluster, namespace, ensemble, tree, day, usage)
             values ($1, $2, $3, sha256($4), $5, $6) on conflict do nothing",
            name.cluster,
            name.namespace,
            name.name,
            tree.as_bytes(),
            usage.at.ms() / DAY_MS,
            serde_json::json!(usage),
        );
        run_query("save the usage of a tree", query.execute(&self.pool)).await.map(drop)
    }

    /// Returns the most recent measurement before today.
    pub async fn earlier_usage(
        &self,
        name: &EnsembleName,
        tree: &str,
        now: Timestamp,
    ) -> Result<Option<Usage>> {
        self.newest_usage(name, tree, 0, now.ms() / DAY_MS - 1).await
    }

    /// Returns today's measurement.
    pub async fn todays_usage(
        &self,
        name: &EnsembleName,
        tree: &str,
        now: Timestamp,
    ) -> Result<Option<Usage>> {
        self.newest_usage(name, tree, now.ms() / DAY_MS, i64::MAX).await
    }

    async fn newest_usage(
        &self,
        name: &EnsembleName,
        tree: &str,
        first_day: i64,
        last_day: i64,
    ) -> Result<Option<Usage>> {
        let query = sqlx::query_scalar!(
            "select usage from znode_usage where cluster = $1 and namespace = $2 and ensemble = $3
               and tree = sha256($4) and day between $5 and $6
             order by day desc limit 1",
            name.cluster,
            name.namespace,
            name.name,
            tree.as_bytes(),
            first_day,
            last_day,
        );
        let usage = run_query("read the usage of a tree", query.fetch_optional(&self.pool)).await?;
        Ok(usage.and_then(|usage| {
            self.unreadable
                .check(
                    "znode_usage",
                    format_args!("{tree:?} of {name}"),
                    serde_json::from_value(usage),
                )
                .ok()
        }))
    }

    /// Deletes measurements that are too old to be used in comparisons.
    pub async fn sweep_usage(&self, now: Timestamp) -> Result<()> {
        let query = sqlx::query!(
            "delete from znode_usage where day < $1",
            now.ms() / DAY_MS - RETENTION_DAYS
        );
        run_query("remove old usage measurements", query.execute(&self.pool)).await.map(drop)
    }
}
