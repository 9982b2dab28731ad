//! Keeps the open operations of all ensembles in memory, so that no page and no stream asks Postgres for them. Nothing when Postgres does
//! not answer: then actions are refused, and reads go on.

use std::{collections::HashMap, mem::replace, sync::Arc, time::Duration};

use menagerie_core::error::Error;
use menagerie_service::Services;
use tokio::time::timeout;
use tokio_util::sync::CancellationToken;
use tracing::warn;

/// Other replicas' operations are seen within this time; our own wake the loop at once.
const INTERVAL: Duration = Duration::from_secs(1);

/// Reads them until told to stop.
pub(crate) async fn run(services: Arc<Services>, stop: CancellationToken) {
    while !stop.is_cancelled() {
        let (open, fault) = match services.store.open_operations().await {
            Ok(rows) => (Some(Arc::new(rows.into_iter().map(|row| (row.ensemble.clone(), row)).collect::<HashMap<_, _>>())), None),
            Err(error) => {
                // The pool only knows that it waited; a connection of its own knows why, and where.
                let why = services.store.reach().await.err().unwrap_or(error);
                let why = Error::from(why).chain();
                if services.database_fault.borrow().as_ref() != Some(&why) {
                    warn!("{why}; actions are refused until Postgres answers");
                }
                (None, Some(why))
            }
        };
        services.database_fault.send_replace(fault);
        let mut before = None;
        let changed = services.open_operations.send_if_modified(|known| {
            before = replace(known, open.clone());
            before != open
        });
        if changed {
            services.present.operated(&before, &open, services.clock.now());
        }
        tokio::select! {
            () = stop.cancelled() => return,
            _ = timeout(INTERVAL, services.operations_wake.notified()) => {}
        }
    }
}
