//! Revalidates OpenID Connect sessions with the identity provider.

use std::{sync::Arc, time::Duration};

use menagerie_service::Services;
use tokio::time::sleep;
use tokio_util::sync::CancellationToken;
use tracing::debug;

/// How often to check for sessions that are due for renewal.
const POLL_INTERVAL: Duration = Duration::from_secs(5);

/// Renews sessions until cancelled. Does nothing if no provider is configured.
pub(crate) async fn run(services: Arc<Services>, stop: CancellationToken) {
    while services.accounts.oidc().is_some() {
        tokio::select! {
            () = stop.cancelled() => return,
            () = sleep(POLL_INTERVAL) => {}
        }
        if let Err(error) = services.accounts.renew_oidc_sessions().await {
            debug!("{}", error.chain());
        }
    }
}
