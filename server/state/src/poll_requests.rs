//! Tracks the ensembles that should be polled ahead of schedule, and those that users are viewing.

use std::collections::HashSet;

use menagerie_model::EnsembleName;
use parking_lot::Mutex;
use tokio::sync::Notify;

/// Pending requests for an immediate poll.
#[derive(Debug, Default)]
pub struct PollRequests {
    pending: Mutex<HashSet<EnsembleName>>,
    viewed: Mutex<HashSet<EnsembleName>>,
    wake: Notify,
}

impl PollRequests {
    /// Requests an immediate poll of an ensemble's members. Duplicate pending requests are merged.
    pub fn request(&self, name: &EnsembleName) {
        self.pending.lock().insert(name.clone());
        self.wake.notify_one();
    }

    /// Drains the pending requests.
    pub fn take(&self) -> HashSet<EnsembleName> {
        std::mem::take(&mut *self.pending.lock())
    }

    /// Marks an ensemble as being viewed, so that its next polls aren't delayed even if it is calm.
    pub fn mark_viewed(&self, name: &EnsembleName) {
        self.viewed.lock().insert(name.clone());
    }

    /// Drains the ensembles that were viewed since the last call.
    pub fn take_viewed(&self) -> HashSet<EnsembleName> {
        std::mem::take(&mut *self.viewed.lock())
    }

    /// Waits for a request.
    pub async fn wait(&self) {
        self.wake.notified().await;
    }
}
