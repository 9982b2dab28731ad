//! Follows the ensembles outside Kubernetes, with one [`discovery`] for each. While Postgres is
//! unavailable, they stay as they are.

mod discovery;
mod layout;

use std::{
    collections::{HashMap, HashSet},
    sync::Arc,
    time::Duration,
};

use menagerie_core::{addresses::AllowList, error::Result};
use menagerie_model::{EnsembleName, addresses::BY_ADDRESS};
use menagerie_service::Services;
use menagerie_store::StoredAddress;
use tokio::{sync::watch, time::timeout};
use tokio_util::{sync::CancellationToken, task::AbortOnDropHandle};
use tracing::debug;

use self::discovery::{Discovery, Pace};

const REFRESH_INTERVAL: Duration = Duration::from_secs(2);
/// The interval until all are listed, which the replica's readiness waits for.
const STARTUP_INTERVAL: Duration = Duration::from_millis(200);

struct Followed {
    stored: StoredAddress,
    allowed: watch::Sender<Arc<AllowList>>,
    task: AbortOnDropHandle<()>,
}

/// Follows the stored addresses until cancelled.
pub(crate) async fn run(services: Services, stop: CancellationToken) {
    let mut followed = HashMap::new();
    let pace = Arc::new(Pace::new());
    stop.run_until_cancelled(async {
        loop {
            if let Err(error) = refresh(&services, &mut followed, &pace).await {
                debug!("{}", error.chain());
            }
            let interval = if services.state.is_listed(BY_ADDRESS) {
                REFRESH_INTERVAL
            } else {
                STARTUP_INTERVAL
            };
            drop(timeout(interval, services.addresses().changed()).await);
        }
    })
    .await;
}

async fn refresh(
    services: &Services,
    followed: &mut HashMap<EnsembleName, Followed>,
    pace: &Arc<Pace>,
) -> Result<()> {
    let wanted = services.addresses().addresses_to_follow().await?;
    let mut previous = std::mem::take(followed);
    for (stored, allowed) in wanted {
        let name = stored.address.name.clone();
        let entry = match previous.remove(&name) {
            Some(entry) if entry.stored == stored => entry,
            other => {
                match other {
                    Some(entry) if entry.stored.uid == stored.uid => entry.end(services).await,
                    Some(entry) => entry.remove(services).await,
                    None => {}
                }
                Followed::start(services, stored, &allowed, pace)
            }
        };
        if *entry.allowed.borrow() != allowed {
            entry.allowed.send_replace(allowed);
        }
        followed.insert(name, entry);
    }
    for entry in previous.into_values() {
        entry.remove(services).await;
    }
    // Until each has been looked for, a missing one doesn't count as removed.
    if !services.state.is_listed(BY_ADDRESS)
        && followed.keys().all(|name| services.state.observed(name).is_some())
    {
        services.state.retain(
            BY_ADDRESS,
            &followed.keys().cloned().collect::<HashSet<_>>(),
            services.clock.now(),
        );
    }
    Ok(())
}

impl Followed {
    fn start(
        services: &Services,
        stored: StoredAddress,
        allowed: &Arc<AllowList>,
        pace: &Arc<Pace>,
    ) -> Self {
        let allowed = watch::Sender::new(allowed.clone());
        let discovery =
            Discovery::new(services.clone(), stored.clone()).run(pace.clone(), allowed.subscribe());
        Self { stored, allowed, task: AbortOnDropHandle::new(tokio::spawn(discovery)) }
    }

    /// Waits for the task's end, so that it can't bring the ensemble back.
    async fn end(self, services: &Services) {
        self.task.abort();
        drop(self.task.await);
        services.sessions().close_sessions(&self.stored.address.name);
    }

    async fn remove(self, services: &Services) {
        let name = self.stored.address.name.clone();
        self.end(services).await;
        services.state.remove(&name, services.clock.now());
        services.sessions().cut_stale_connections(&name);
    }
}
