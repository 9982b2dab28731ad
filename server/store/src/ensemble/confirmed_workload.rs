//! The workloads that a probe has identified as ZooKeeper.

use std::collections::BTreeSet;

use menagerie_model::{Timestamp, Uid, timestamp::DAY};

use crate::{Result, Store, error::run_query, uid_strings};

/// How long a workload is remembered after any replica last saw it.
const RETENTION_MS: i64 = 30 * DAY;

impl Store {
    /// Records that the workloads with these UIDs run ZooKeeper, and still exist.
    pub async fn save_confirmed_workloads(
        &self,
        cluster: &str,
        uids: &BTreeSet<Uid>,
        now: Timestamp,
    ) -> Result<()> {
        let uids = uid_strings(uids);
        // Replicas lock the rows in the same order, so they can't deadlock.
        let query = sqlx::query!(
            "insert into confirmed_workload (cluster, uid, seen_at) select $1, uid, $3
             from unnest($2::text[]) as uid order by uid
             on conflict (cluster, uid) do update set seen_at = excluded.seen_at",
            cluster,
            &uids,
            now.to_datetime(),
        );
        run_query("save the workloads that run ZooKeeper", query.execute(&self.pool)).await?;
        Ok(())
    }

    /// Returns the UIDs of a cluster's confirmed workloads. Some may have been deleted since.
    pub async fn confirmed_workloads(&self, cluster: &str) -> Result<Vec<Uid>> {
        let query =
            sqlx::query_scalar!("select uid from confirmed_workload where cluster = $1", cluster);
        let uids =
            run_query("read the workloads that run ZooKeeper", query.fetch_all(&self.pool)).await?;
        Ok(uids.into_iter().map(Uid::from).collect())
    }

    /// Deletes the workloads that are past retention.
    pub async fn sweep_confirmed_workloads(&self, now: Timestamp) -> Result<()> {
        let query = sqlx::query!(
            "delete from confirmed_workload where seen_at < $1",
            now.plus_ms(-RETENTION_MS).to_datetime()
        );
        run_query("delete old workloads", query.execute(&self.pool)).await?;
        Ok(())
    }
}
