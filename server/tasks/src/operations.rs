//! Caches the open operations of all ensembles, so that pages and streams don't query Postgres for
//! them.
//!
//! The cache is `None` while Postgres is unavailable. Actions are then refused, but reads still
//! work.

pub(crate) mod engine;

use std::{collections::HashMap, mem::replace, sync::Arc, time::Duration};

use menagerie_core::error::Error;
use menagerie_service::Services;
use tokio::time::timeout;
use tokio_util::sync::CancellationToken;
use tracing::warn;

/// Operations of other replicas appear within this interval. Local ones wake the loop immediately.
const REFRESH_INTERVAL: Duration = Duration::from_secs(1);

/// Refreshes the cache until cancelled.
pub(crate) async fn run(services: Services, stop: CancellationToken) {
    while !stop.is_cancelled() {
        let (open, database_error) = match services.store.open_operations().await {
            Ok(rows) => (
                Some(Arc::new(
                    rows.into_iter()
                        .map(|row| (row.ensemble.clone(), row))
                        .collect::<HashMap<_, _>>(),
                )),
                None,
            ),
            Err(error) => {
                // The pool only reports a timeout. A separate connection reveals the cause and the
                // address.
                let cause = services.store.check_connection().await.err().unwrap_or(error);
                let cause = Error::from(cause).chain();
                if services.database_error.borrow().as_ref() != Some(&cause) {
                    warn!("{cause}; actions are refused until Postgres answers");
                }
                (None, Some(cause))
            }
        };
        services.database_error.send_replace(database_error);
        let mut before = None;
        let changed = services.open_operations.send_if_modified(|cached| {
            before = replace(cached, open.clone());
            before != open
        });
        if changed {
            services.state.on_operations_changed(&before, &open, services.clock.now());
        }
        tokio::select! {
            () = stop.cancelled() => return,
            _ = timeout(REFRESH_INTERVAL, services.operations_wake.notified()) => {}
        }
    }
}
