//! Keeps users' notes and ensemble credentials in sync with Postgres, so that changes on other
//! replicas take effect here too.

use std::time::Duration;

use menagerie_service::Services;
use tokio::time::sleep;
use tokio_util::sync::CancellationToken;
use tracing::debug;

const REFRESH_INTERVAL: Duration = Duration::from_secs(5);

/// Refreshes both until cancelled. While Postgres is unavailable, they stay unchanged.
pub(crate) async fn run(services: Services, stop: CancellationToken) {
    while !stop.is_cancelled() {
        for result in
            [services.fleet().refresh_notes().await, services.access().refresh_credentials().await]
        {
            if let Err(error) = result {
                debug!("{}", error.chain());
            }
        }
        tokio::select! {
            () = stop.cancelled() => return,
            () = sleep(REFRESH_INTERVAL) => {}
        }
    }
}
