//! Bridges the delay of up to a second between Postgres and the cache of open operations. An API client may see its operation end and plan
//! the next one within that time.

use std::time::Duration;

use menagerie_model::EnsembleName;
use tokio::time::timeout;

use crate::{OpenOperations, Services};

const TIMEOUT: Duration = Duration::from_secs(5);

impl Services {
    /// Waits until a finished operation has left the cache, so that it no longer blocks its ensemble.
    pub(super) async fn sync_ended_operation(&self, name: &EnsembleName) {
        let Some(id) = self.running_operation(name) else { return };
        let newest = self.store.recent_operations(name, 1).await.unwrap_or_default();
        if newest.iter().any(|row| row.id == id && row.ended_at.is_some()) {
            self.notify_operations_changed();
            let is_cleared = |open: &OpenOperations| open.as_ref().and_then(|open| open.get(name)).is_none_or(|row| row.id != id);
            drop(timeout(TIMEOUT, self.open_operations.subscribe().wait_for(is_cleared)).await);
        }
    }
}
