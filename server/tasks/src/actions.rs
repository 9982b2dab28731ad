//! Saves OpenSaola's actions on ensembles, because OpenSaola garbage-collects them ten minutes after they end.
//!
//! Every pass covers all actions in memory, so those missed during a Postgres outage are saved afterwards if OpenSaola still has them.

use std::{collections::HashMap, sync::Arc, time::Duration};

use menagerie_kubernetes::Cluster;
use menagerie_model::package::ActionRow;
use menagerie_service::Services;
use tokio::time::sleep;
use tokio_util::sync::CancellationToken;
use tracing::debug;

/// How often the actions in memory are compared with the saved ones.
const INTERVAL: Duration = Duration::from_secs(5);
/// The number of passes after which Postgres is read again without a local write, since another replica may have written.
const READ_EVERY: u32 = 12;
/// The maximum number of actions listed per cluster.
const SHOWN: u32 = 200;

/// Synchronises the actions until cancelled.
pub(crate) async fn run(services: Arc<Services>, stop: CancellationToken) {
    let mut written: Vec<Written> = services.clusters.iter().map(|_| Written::default()).collect();
    loop {
        for (cluster, written) in services.clusters.iter().zip(&mut written) {
            if let Err(error) = written.follow(&services, cluster).await {
                debug!("{}", menagerie_core::error::Error::from(error).chain());
            }
        }
        tokio::select! {
            () = stop.cancelled() => return,
            () = sleep(INTERVAL) => {}
        }
    }
}

/// The actions of one cluster that this replica has saved.
#[derive(Default)]
struct Written {
    rows: HashMap<String, ActionRow>,
    passes_until_read: u32,
}

impl Written {
    async fn follow(&mut self, services: &Services, cluster: &Cluster) -> menagerie_store::Result<()> {
        let there = cluster.actions();
        self.rows.retain(|uid, _| there.iter().any(|row| row.uid == *uid));
        for row in there {
            if self.rows.get(&row.uid) != Some(&row) {
                services.store.keep_action(&row, services.clock.now()).await?;
                self.passes_until_read = 0;
                self.rows.insert(row.uid.clone(), row);
            }
        }
        if self.passes_until_read == 0 {
            services.kept_actions.set(cluster.name(), services.store.kept_actions(cluster.name(), SHOWN).await?);
            self.passes_until_read = READ_EVERY;
        }
        self.passes_until_read -= 1;
        Ok(())
    }
}
