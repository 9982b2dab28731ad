//! Renews an operation's lease in Postgres while the operation runs, and signals when the lease is lost.

use std::time::Duration;

use menagerie_model::OperationId;
use menagerie_service::Services;
use menagerie_store::Lease;
use tokio::time::{Instant, sleep};
use tracing::warn;

/// Returns how long a lease lasts without renewal.
pub(super) fn lease_for(services: &Services) -> Duration {
    Duration::from_secs(u64::from(services.config.operation.lease_s))
}

/// Renews the lease three times per lease duration. Returns once another engine has taken it, or it has expired during a Postgres outage.
///
/// Uses the monotonic clock and gives up early, so that this engine stops before another may start.
pub(super) async fn lost(services: &Services, holder: &str, id: &OperationId) {
    let lease_for = lease_for(services);
    let margin = lease_for / 5;
    let mut held_until = Instant::now() + lease_for;
    loop {
        sleep(lease_for / 3).await;
        let asked_at = Instant::now();
        match services.store.renew_lease(id, holder, lease_for).await {
            Ok(Lease::Held { .. }) => held_until = asked_at + lease_for,
            Ok(Lease::Lost) => return,
            Err(error) => warn!(operation.id = %id, error = %error, "could not renew the lease of operation {id}"),
        }
        if Instant::now() + margin >= held_until {
            return;
        }
    }
}
