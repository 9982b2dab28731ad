//! Users' notes: accepted findings and saved fleet views. They are cached, so that no page queries
//! Postgres for them.

mod finding;
pub mod finding_groups;
mod view;

use std::sync::{Arc, OnceLock};

use menagerie_core::error::{LogError, Result};
use menagerie_model::{Timestamp, ensemble::finding::acceptance::Acceptance};
use menagerie_store::StoredView;
use tokio::sync::watch;

use super::FleetService;
use crate::boxed;

/// Cached accepted findings and saved views.
#[derive(Default)]
pub struct Notes {
    accepted: watch::Sender<Arc<Vec<Acceptance>>>,
    views: watch::Sender<Arc<Vec<StoredView>>>,
    /// When the first account was created.
    pub(super) installed_at: OnceLock<Timestamp>,
}

impl FleetService {
    /// Reloads the cache after a change. If that fails, the change still stands, and shows at the
    /// next periodic refresh.
    async fn refresh_after_commit(&self) {
        self.refresh_notes().await.ok_or_warn("could not reload accepted findings and saved views");
    }

    /// Reloads the cache. This replica's changes apply immediately, another replica's at the next
    /// periodic refresh.
    #[boxed]
    pub async fn refresh_notes(&self) -> Result<()> {
        let accepted = self.store.accepted_findings(self.clock.now()).await?.into_iter();
        let current = accepted.filter(|(accepted, written_at)| {
            *written_at >= self.lookup.lifetime_start(&accepted.ensemble)
        });
        let accepted = current.map(|(accepted, _)| accepted).collect();
        let views = self.store.saved_views().await?;
        self.notes.accepted.send_replace(Arc::new(accepted));
        self.notes.views.send_replace(Arc::new(views));
        if self.notes.installed_at.get().is_none()
            && let Some(at) = self.store.first_account_at().await?
        {
            self.notes.installed_at.get_or_init(|| at);
        }
        Ok(())
    }
}
