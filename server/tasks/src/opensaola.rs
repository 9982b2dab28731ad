//! Saves OpenSaola's actions on ensembles, because OpenSaola garbage-collects them ten minutes
//! after they end.
//!
//! Every pass covers all actions in memory, so those missed during a Postgres outage are saved
//! afterwards if OpenSaola still has them.

use std::{collections::HashMap, time::Duration};

use menagerie_kubernetes::Cluster;
use menagerie_model::{Uid, opensaola::ActionRow};
use menagerie_service::Services;
use tokio::time::sleep;
use tokio_util::sync::CancellationToken;
use tracing::debug;

/// How often the actions in memory are compared with the saved ones.
const SYNC_INTERVAL: Duration = Duration::from_secs(5);
/// The number of passes after which Postgres is read again without a local write, since another
/// replica may have written.
const PASSES_PER_READ: u32 = 12;
/// The maximum number of actions listed per cluster.
const MAX_LISTED: u32 = 200;

/// Synchronises the actions until cancelled.
pub(crate) async fn run(services: Services, stop: CancellationToken) {
    let mut saved: HashMap<String, SavedActions> = HashMap::new();
    loop {
        saved.retain(|name, _| services.clusters.find(name).is_some());
        for cluster in services.clusters.iter() {
            if let Err(error) =
                saved.entry(cluster.name().to_owned()).or_default().sync(&services, &cluster).await
            {
                debug!("{}", menagerie_core::error::Error::from(error).chain());
            }
        }
        tokio::select! {
            () = stop.cancelled() => return,
            () = sleep(SYNC_INTERVAL) => {}
        }
    }
}

/// The actions of one cluster that this replica has saved.
#[derive(Default)]
struct SavedActions {
    rows: HashMap<Uid, ActionRow>,
    passes_until_read: u32,
}

impl SavedActions {
    async fn sync(
        &mut self,
        services: &Services,
        cluster: &Cluster,
    ) -> menagerie_store::Result<()> {
        let current = cluster.actions();
        self.rows.retain(|uid, _| current.iter().any(|row| row.uid == *uid));
        for row in current {
            if self.rows.get(&row.uid) != Some(&row) {
                services.store.save_action(&row, services.clock.now()).await?;
                self.passes_until_read = 0;
                self.rows.insert(row.uid.clone(), row);
            }
        }
        if self.passes_until_read == 0 {
            services.opensaola().stored_actions().set(
                cluster.name(),
                services.store.recent_actions(cluster.name(), MAX_LISTED).await?,
            );
            self.passes_until_read = PASSES_PER_READ;
        }
        self.passes_until_read -= 1;
        Ok(())
    }
}
