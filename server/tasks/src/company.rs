//! Asks the company's sign-in again about those who came in by it.

use std::{sync::Arc, time::Duration};

use menagerie_service::Services;
use tokio::time::sleep;
use tokio_util::sync::CancellationToken;
use tracing::debug;

/// How often it is looked whose time has come.
const INTERVAL: Duration = Duration::from_secs(5);

/// Renews until told to stop. Without a provider there is nothing to do.
pub(crate) async fn run(services: Arc<Services>, stop: CancellationToken) {
    while services.accounts.company().is_some() {
        tokio::select! {
            () = stop.cancelled() => return,
            () = sleep(INTERVAL) => {}
        }
        if let Err(error) = services.accounts.renew_company().await {
            debug!("{}", error.chain());
        }
    }
}
