//! Tells the clusters which StatefulSets were recreated, so that their ensembles keep their
//! identity on every replica.

use std::time::Duration;

use menagerie_core::{error::Result, recreation::REFRESH_INTERVAL};
use menagerie_model::actions::ActionKind;
use menagerie_service::Services;
use tokio::time::{Instant, sleep};
use tokio_util::sync::CancellationToken;
use tracing::debug;

use crate::{clusters::watch, prepare};

const IDLE_INTERVAL: Duration = Duration::from_secs(30);

/// Applies the records before any task acts on an ensemble's UID. The watches may have listed the
/// ensembles without them.
pub(crate) async fn load(services: &Services, stop: &CancellationToken) {
    prepare::retry(stop, || refresh(services)).await;
    if !services.recreations.borrow().is_empty() {
        services
            .clusters
            .iter()
            .filter(|cluster| cluster.state().ready)
            .for_each(|cluster| watch::sync_all(services, &cluster));
    }
}

/// Keeps the records current until cancelled.
pub(crate) async fn run(services: Services, stop: CancellationToken) {
    let mut due_at = Instant::now();
    let follow = async {
        loop {
            sleep(REFRESH_INTERVAL).await;
            let is_active = may_be_recreating(&services);
            if is_active || Instant::now() >= due_at {
                let is_current = refresh(&services)
                    .await
                    .inspect_err(|error| debug!("{}", error.chain()))
                    .is_ok();
                due_at = Instant::now()
                    + if is_current && !is_active { IDLE_INTERVAL } else { Duration::ZERO };
            }
        }
    };
    stop.run_until_cancelled(follow).await;
}

fn may_be_recreating(services: &Services) -> bool {
    services.open_operations.borrow().as_ref().is_none_or(|open| {
        open.values().any(|row| row.action == ActionKind::ExpandVolumes || row.action.is_adoption())
    })
}

async fn refresh(services: &Services) -> Result<()> {
    services.recreations.send_replace(services.store.recreations().await?);
    services
        .clusters
        .iter()
        .for_each(|cluster| cluster.set_recreations(&services.recreations.borrow()));
    Ok(())
}
