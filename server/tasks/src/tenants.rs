//! Keeps the tenants in the fleet, and resumes the changes that a restore or an upgrade has ended.

use std::time::Duration;

use menagerie_core::error::LogError;
use menagerie_service::Services;
use tokio::time::timeout;
use tokio_util::sync::CancellationToken;

const REFRESH_INTERVAL: Duration = Duration::from_secs(2);

pub(crate) async fn run(services: Services, stop: CancellationToken) {
    stop.run_until_cancelled(follow(&services)).await;
}

async fn follow(services: &Services) {
    let tenants = services.tenants();
    loop {
        let interrupted = tenants.refresh_tenants().await.ok_or_debug("could not read the tenants");
        for stored in interrupted.unwrap_or_default() {
            tenants.resume_change(&stored).await.ok_or_debug("could not resume a tenant's change");
        }
        drop(timeout(REFRESH_INTERVAL, tenants.changed()).await);
    }
}
