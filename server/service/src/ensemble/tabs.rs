//! The pages of an ensemble that combine its clients, backups and rehearsals.

use menagerie_core::{context::RequestContext, error::Result};
use menagerie_model::EnsembleName;
use menagerie_view::{
    backups::page::BackupsPage,
    ensemble::{
        client::Clients,
        client_load::{ClientLoad, LoadQuery},
    },
};

use super::EnsembleService;
use crate::boxed;

impl EnsembleService {
    /// Loads the backups page, which outlives the ensemble.
    #[boxed]
    pub async fn get_backups_page(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
    ) -> Result<BackupsPage> {
        let rehearsals = self.rehearsals.get_rehearsals(cx, name);
        self.backups.load_page(cx, name, rehearsals).await
    }

    /// Lists the connected clients with their rates, pods, watch counts and ephemeral znodes.
    #[boxed]
    pub async fn list_clients(&self, cx: &RequestContext, name: &EnsembleName) -> Result<Clients> {
        let write_rates = Box::pin(self.backups.recent_write_rates(name));
        self.clients.list_clients(cx, name, write_rates).await
    }

    /// Groups the clients by workload, and adds the busiest paths. A refresh accepts older lists of
    /// watches and ephemeral znodes.
    #[boxed]
    pub async fn get_client_load(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        query: &LoadQuery,
        is_refresh: bool,
    ) -> Result<ClientLoad> {
        let write_rates = Box::pin(self.backups.recent_write_rates(name));
        self.clients.get_client_load(cx, name, query, is_refresh, write_rates).await
    }
}
