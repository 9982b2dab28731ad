//! The history of ensembles, and the leases for recording it. The current state is never read from
//! here.

mod events;
mod packed;
mod paths;
mod series;

use uuid::Uuid;

pub use self::{
    events::{StoredState, TimelineRow},
    packed::PackedSeries,
    paths::PathMinute,
};
use super::{Result, Store, error::run_query};

impl Store {
    /// Acquires or renews the leases for recording these clusters, and returns those that `holder`
    /// now has. Other jobs can take a lease under their own name. Expiry uses the Postgres clock.
    pub async fn lease_history(&self, holder: Uuid, clusters: &[String]) -> Result<Vec<String>> {
        let query = sqlx::query_scalar!(
            "insert into history_lease as old
             select distinct name, $1::uuid, now() + interval '30 seconds'
             from unnest($2::text[]) as name order by name
             on conflict (cluster) do update
             set holder = excluded.holder, ends_at = excluded.ends_at
             where old.holder = excluded.holder or old.ends_at < now() returning cluster",
            holder,
            clusters,
        );
        run_query("acquire history leases", query.fetch_all(&self.pool)).await
    }

    /// Releases the holder's leases, so that another replica can take over immediately.
    pub async fn release_history(&self, holder: Uuid) -> Result<()> {
        run_query(
            "release history leases",
            sqlx::query!("delete from history_lease where holder = $1", holder).execute(&self.pool),
        )
        .await
        .map(drop)
    }
}
