//! A program hears from Postgres that its operation has ended, and plans the next one at once. Memory follows Postgres by up to a second.

use std::time::Duration;

use menagerie_model::EnsembleName;
use tokio::time::timeout;

use crate::{OpenOperations, Services};

const PATIENCE: Duration = Duration::from_secs(5);

impl Services {
    /// Waits until an operation that has ended no longer holds its ensemble in memory.
    pub(super) async fn forget_ended(&self, name: &EnsembleName) {
        let Some(id) = self.running_on(name) else { return };
        let newest = self.store.operations_of(name, 1).await.unwrap_or_default();
        if newest.iter().any(|row| row.id == id && row.ended_at.is_some()) {
            self.operations_changed();
            let is_forgotten = |open: &OpenOperations| open.as_ref().and_then(|open| open.get(name)).is_none_or(|row| row.id != id);
            drop(timeout(PATIENCE, self.open_operations.subscribe().wait_for(is_forgotten)).await);
        }
    }
}
