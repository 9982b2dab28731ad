//! Deletes expired rows from Postgres: sessions, failed sign-in counts that no longer throttle, old
//! OpenSaola actions, long-deleted ensembles, and the uploads and undo data of znodes. It also
//! ends interrupted changes in the audit.

use std::time::Duration;

use menagerie_service::Services;
use tokio::time::sleep;
use tokio_util::sync::CancellationToken;
use tracing::debug;

/// The sweep isn't urgent, because readers ignore expired rows.
const INTERVAL: Duration = Duration::from_secs(60);

/// Sweeps until cancelled. Passes are skipped while Postgres is unavailable.
pub(crate) async fn run(services: Services, stop: CancellationToken) {
    loop {
        tokio::select! {
            () = stop.cancelled() => return,
            () = sleep(INTERVAL) => {}
        }
        if let Err(error) = services.accounts.sweep().await {
            debug!("{}", error.chain());
        }
        if let Err(error) = services.audit().end_interrupted_changes().await {
            debug!("{}", error.chain());
        }
        if let Some(Err(error)) = stop.run_until_cancelled(services.znodes().sweep_spools()).await {
            debug!("{}", error.chain());
        }
    }
}
