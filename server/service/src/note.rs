//! What people note: findings that they accept, and views of the fleet. Kept in memory, so that no page asks Postgres for them.

mod finding;
mod view;

use std::sync::Arc;

use menagerie_core::error::Result;
use menagerie_model::fleet::findings::Acceptance;
use menagerie_store::View;
use tokio::sync::watch;

use super::Services;

/// Both, as last read.
#[derive(Default)]
pub struct Notes {
    accepted: watch::Sender<Arc<Vec<Acceptance>>>,
    views: watch::Sender<Arc<Vec<View>>>,
}

impl Services {
    /// Reads them anew. A change of one's own counts at once, another replica's when the loop comes by.
    pub async fn refresh_notes(&self) -> Result<()> {
        let accepted = self.store.accepted_findings(self.clock.now()).await?.into_iter();
        let current = accepted.filter(|(accepted, written_at)| *written_at >= self.lifetime_start(&accepted.ensemble));
        let accepted = current.map(|(accepted, _)| accepted).collect();
        let views = self.store.saved_views().await?;
        self.notes.accepted.send_replace(Arc::new(accepted));
        self.notes.views.send_replace(Arc::new(views));
        Ok(())
    }
}
