//! Starts and stops watching the clusters that administrators add in the console. While Postgres is
//! unavailable, they stay as they are.

use std::{sync::Arc, time::Duration};

use menagerie_core::error::Result;
use menagerie_kubernetes::{Cluster, clusters::added::TokenAccess};
use menagerie_service::Services;
use menagerie_store::StoredConnection;
use tokio::{sync::watch::Sender, time::sleep};
use tokio_util::{sync::CancellationToken, task::TaskTracker};
use tracing::{debug, info};

use crate::clusters::{candidates, watch};

const REFRESH_INTERVAL: Duration = Duration::from_secs(1);

/// Follows the stored clusters until cancelled.
pub(crate) async fn run(services: Services, stop: CancellationToken) {
    let mut watched = Vec::new();
    stop.run_until_cancelled(async {
        loop {
            if let Err(error) = refresh(&services, &mut watched, &stop).await {
                debug!("{}", error.chain());
            }
            sleep(REFRESH_INTERVAL).await;
        }
    })
    .await;
}

async fn refresh(
    services: &Services,
    watched: &mut Vec<Watched>,
    stop: &CancellationToken,
) -> Result<()> {
    let mut wanted = services.connections().clusters_to_watch().await?;
    for mut entry in std::mem::take(watched) {
        match wanted
            .iter()
            .position(|stored| stored.connection.has_same_target(&entry.stored.connection))
        {
            Some(index) => {
                entry.update(services, wanted.swap_remove(index));
                watched.push(entry);
            }
            None => entry.remove(services).await,
        }
    }
    watched.extend(
        wanted.into_iter().map(|stored| Watched::start(services, stored, stop.child_token())),
    );
    services.clusters.set_added(watched.iter().map(|entry| entry.cluster.clone()));
    Ok(())
}

/// An added cluster and the tasks that watch it.
struct Watched {
    stored: StoredConnection,
    cluster: Arc<Cluster>,
    access: Sender<TokenAccess>,
    tasks: TaskTracker,
    stop: CancellationToken,
}

impl Watched {
    fn start(services: &Services, stored: StoredConnection, stop: CancellationToken) -> Self {
        info!(cluster.name = stored.connection.name, "watching an added cluster");
        let access = Sender::new(services.connections().cluster_access(&stored));
        let cluster = Arc::new(Cluster::connect_added(access.subscribe()));
        let tasks = TaskTracker::new();
        tasks.spawn(watch::run(services.clone(), cluster.clone(), stop.clone()));
        tasks.spawn(candidates::run(services.clone(), cluster.clone(), stop.clone()));
        tasks.close();
        Self { stored, cluster, access, tasks, stop }
    }

    /// Passes on a new token or authority. The caches stay, so running operations continue.
    fn update(&mut self, services: &Services, stored: StoredConnection) {
        if stored != self.stored {
            self.access.send_replace(services.connections().cluster_access(&stored));
            self.stored = stored;
        }
    }

    /// Waits for the watches to end first, so that they can't bring an ensemble back.
    async fn remove(self, services: &Services) {
        info!(cluster.name = self.stored.connection.name, "no longer watching an added cluster");
        self.stop.cancel();
        self.tasks.wait().await;
        services.state.remove_cluster(self.cluster.name(), services.clock.now());
    }
}
