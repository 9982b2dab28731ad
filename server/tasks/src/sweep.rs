//! Removes what has run out in Postgres: ended sessions, counts of failed sign-ins that slow nothing any more, old actions of OpenSaola, ensembles that are long gone.

use std::{sync::Arc, time::Duration};

use menagerie_service::Services;
use tokio::time::sleep;
use tokio_util::sync::CancellationToken;
use tracing::debug;

/// Nothing depends on the sweep being soon: what has run out is not looked at.
const INTERVAL: Duration = Duration::from_secs(60);

/// Sweeps until told to stop. Without Postgres there is nothing to sweep.
pub(crate) async fn run(services: Arc<Services>, stop: CancellationToken) {
    loop {
        tokio::select! {
            () = stop.cancelled() => return,
            () = sleep(INTERVAL) => {}
        }
        if let Err(error) = services.accounts.sweep().await {
            debug!("{}", error.chain());
        }
    }
}
