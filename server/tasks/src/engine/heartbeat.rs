//! Renews an operation's lease in Postgres while the operation runs, and signals when the lease is lost.

use std::time::Duration;

use menagerie_model::OperationId;
use menagerie_service::Services;
use menagerie_store::Lease;
use tokio::time::{Instant, sleep};
use tracing::warn;

/// Returns how long a lease lasts without renewal.
pub(super) fn lease_duration(services: &Services) -> Duration {
    Duration::from_secs(u64::from(services.config.operation.lease_s))
}

/// Renews the lease three times per lease duration. Returns once another engine has taken it, or it has expired during a Postgres outage.
///
/// Uses the monotonic clock and gives up early, so that this engine stops before another may start.
pub(super) async fn renew_until_lost(services: &Services, holder: &str, id: &OperationId) {
    let duration = lease_duration(services);
    let margin = duration / 5;
    let mut held_until = Instant::now() + duration;
    loop {
        sleep(duration / 3).await;
        let requested_at = Instant::now();
        match services.store.renew_lease(id, holder, duration).await {
            Ok(Lease::Held { .. }) => held_until = requested_at + duration,
            Ok(Lease::Lost) => return,
            Err(error) => warn!(operation.id = %id, error = %error, "could not renew the lease of operation {id}"),
        }
        if Instant::now() + margin >= held_until {
            return;
        }
    }
}
