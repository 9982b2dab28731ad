//! Reads a member's running configuration, once after each server start.

use menagerie_core::observed::Conf;
use menagerie_zookeeper::{admin_server, four_letter};

use super::Visiting;

impl Visiting<'_> {
    /// Returns whether the member reported its configuration.
    pub(super) async fn learn_conf(&mut self) -> bool {
        let Some(conf) = self.ask_conf().await else { return false };
        self.prober.present.probed(&self.visit.name, &self.visit.place.pod, self.prober.clock.now(), |memory| {
            memory.belong_to(&self.visit.uid);
            memory.conf = Some(conf);
        });
        true
    }

    async fn ask_conf(&mut self) -> Option<Conf> {
        if let Ok(stream) = self.open_client_port().await
            && let Ok(Some(told)) = four_letter::conf(stream, self.limit).await
        {
            return Some(told);
        }
        self.ask_admin(|stream, limit| Box::pin(admin_server::conf(stream, limit))).await?
    }
}
