//! Starts the change requests that are due, ends those that have expired, and caches the unfinished
//! ones. Every replica runs this task.

use std::time::Duration;

use menagerie_core::span;
use menagerie_service::Services;
use tokio::{task::JoinSet, time::timeout};
use tokio_util::sync::CancellationToken;
use tracing::{Instrument, debug, warn};

/// A request starts within this interval of becoming due. A decision on this replica wakes the loop
/// immediately.
const POLL_INTERVAL: Duration = Duration::from_secs(1);
/// The number of requests in progress at once, so that one slow ensemble doesn't delay the others.
const CONCURRENCY: usize = 4;

/// Advances due requests until cancelled, then lets those in progress finish.
pub async fn run(services: Services, stop: CancellationToken) {
    let mut running = JoinSet::new();
    while !stop.is_cancelled() {
        // `open_operations` reports an unavailable Postgres.
        let due = services
            .requests()
            .claim_due_requests(CONCURRENCY - running.len())
            .await
            .inspect_err(|error| debug!("{}", error.chain()));
        for id in due.unwrap_or_default() {
            let services = services.clone();
            let advance = async move {
                if let Err(error) = services.requests().advance_request(id).await {
                    warn!(
                        request = %id,
                        error = %error.chain(),
                        "could not advance a change request"
                    );
                }
            };
            running.spawn(advance.instrument(span::change_request(id)));
        }
        if let Err(error) = services.requests().refresh_unfinished_requests().await {
            debug!("{}", error.chain());
        }
        tokio::select! {
            () = stop.cancelled() => {}
            Some(_) = running.join_next() => {}
            _ = timeout(POLL_INTERVAL, services.operations_wake.notified()) => {}
        }
    }
    while running.join_next().await.is_some() {}
}
