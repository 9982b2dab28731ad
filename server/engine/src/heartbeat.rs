//! Renews an operation's lease in Postgres while the operation runs, and signals when the lease is
//! lost.

use std::time::Duration;

use menagerie_core::config::OperationConfig;
use menagerie_model::OperationId;
use menagerie_store::Lease;
use tokio::time::{Instant, sleep_until, timeout_at};
use tracing::warn;

use super::Engine;

/// Returns how long a lease lasts without renewal.
pub(super) fn lease_duration(config: &OperationConfig) -> Duration {
    Duration::from_secs(u64::from(config.lease_s))
}

/// Renews the lease three times per lease duration. Returns once another engine has taken it, or it
/// is about to expire.
///
/// Uses the monotonic clock and gives up early, so that this engine stops before another may start.
pub(super) async fn renew_until_lost(engine: &Engine, holder: &str, id: &OperationId) {
    let duration = lease_duration(&engine.config.operation);
    let renew = move || async move {
        let result = engine.store.renew_lease(id, holder, duration).await;
        result
            .inspect_err(|error| {
                warn!(
                    operation.id = %id,
                    error = %error,
                    "could not renew the lease of operation {id}"
                )
            })
            .ok()
    };
    keep_renewing(duration, renew).await;
}

/// Calls `renew`, which yields `None` on failure, until the lease is lost or only a tenth of it is
/// left.
async fn keep_renewing<F: Future<Output = Option<Lease>>>(
    duration: Duration,
    mut renew: impl FnMut() -> F,
) {
    let usable = duration * 9 / 10;
    let mut requested_at = Instant::now();
    let mut deadline = requested_at + usable;
    loop {
        // Counted from the request, so that a slow renewal doesn't leave less time for the next
        // one.
        sleep_until(deadline.min(requested_at + duration / 3)).await;
        requested_at = Instant::now();
        if requested_at >= deadline {
            return;
        }
        match timeout_at(deadline, renew()).await {
            Ok(Some(Lease::Held { .. })) => deadline = requested_at + usable,
            Ok(Some(Lease::Lost)) | Err(_) => return,
            Ok(None) => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const LEASE: Duration = Duration::from_millis(90);

    #[tokio::test]
    async fn hanging_renewal_is_abandoned() {
        let heartbeat = keep_renewing(LEASE, std::future::pending);
        assert!(tokio::time::timeout(Duration::from_secs(60), heartbeat).await.is_ok());
    }

    #[tokio::test]
    async fn failing_renewals_stop_before_expiry() {
        let mut attempts = 0;
        let fail = || {
            attempts += 1;
            std::future::ready(None)
        };
        keep_renewing(LEASE, fail).await;
        assert!(attempts < 3, "the third attempt is due when the lease expires");
    }
}
