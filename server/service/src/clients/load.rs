//! The load that an ensemble's clients cause, by workload and by path.

use std::time::Duration;

use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{EnsembleName, Timestamp, Verb, znodes::ZnodePath};
use menagerie_view::ensemble::{
    client::Clients,
    client_load::{ClientLoad, LoadFigures, LoadQuery, Watches},
};
use tracing::{Instrument, info};

use super::{
    ClientService, MAX_AGE, MAX_COUNT_AGE, WriteRates,
    watches::{MemberWatches, RequestedCount},
    workloads,
};

const MAX_PATHS: usize = 10;
/// How often members with many watches list them at most.
const MIN_COUNT_INTERVAL: Duration = Duration::from_secs(60);

impl ClientService {
    /// Groups the clients by workload, and adds the busiest paths. A refresh accepts older lists of
    /// watches and ephemeral znodes.
    pub(crate) async fn get_client_load(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        query: &LoadQuery,
        is_refresh: bool,
        write_rates: WriteRates<'_>,
    ) -> Result<ClientLoad> {
        let readable = self.readable(cx, name)?;
        let is_tenant = readable.tenant.is_some();
        if let Ok(offered_ms) = query.count_watches.parse()
            && !is_tenant
        {
            Box::pin(self.count_all_watches(cx, name, Timestamp::from_ms(offered_ms))).await?;
        }
        let counters = async {
            if is_tenant {
                return None;
            }
            Some(Box::pin(self.read_counters(name)).await)
        };
        let ((clients, watches), counters) = tokio::join!(
            Box::pin(self.clients_with_watches(&readable, is_refresh, write_rates)),
            counters
        );
        let Clients { sessions, coverage, max_per_address, at } = clients;
        let paths = counters.as_ref().and_then(|counters| counters.paths.as_ref());
        let paths = paths.map(|paths| {
            paths
                .iter()
                .filter(|load| readable.contains(load.path.as_str()))
                .take(MAX_PATHS)
                .cloned()
                .collect()
        });
        let total = LoadFigures::sum(sessions.iter().filter(|session| !session.is_own));
        let total = (!coverage.is_empty()).then_some(total);
        let (workloads, more_workloads) = workloads::group(sessions, query);
        let can_count = readable.is_everything() && cx.rights().may(Verb::Restart, name);
        let watches = match counters {
            Some(counters) => Watches { total: counters.watches, can_count, ..watches },
            None => Watches::default(),
        };
        Ok(ClientLoad {
            total,
            workloads,
            more_workloads,
            paths,
            watches,
            coverage,
            max_per_address,
            at,
        })
    }

    /// Has the members with many watches list them. That disturbs their clients, so it takes the
    /// right to restart a member.
    ///
    /// A count since `offered_at` suffices, and an old offer has lapsed. So a link that is reloaded
    /// or shared disturbs them only once.
    async fn count_all_watches(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        offered_at: Timestamp,
    ) -> Result<()> {
        let age = Duration::from_millis(self.clock.now().ms().abs_diff(offered_at.ms()));
        if age >= MAX_COUNT_AGE {
            return Ok(());
        }
        cx.authorize_at(Verb::ZnodeRead, name, &ZnodePath::root())?;
        cx.authorize(Verb::Restart, name)?;
        let listed = self.read_watches(name, MAX_AGE).await;
        let mut crowded = self.client_sources(name);
        crowded
            .retain(|source| matches!(listed.get(source.pod()), Some(MemberWatches::Crowded(_))));
        if crowded.is_empty() {
            return Ok(());
        }
        let service = self.clone();
        let name = name.clone();
        // If the request's end cancelled this, each reload would stall the members again.
        let count = async move {
            let take = |_| async {
                let requested = RequestedCount::take(&crowded, service.clock.now()).await;
                info!(
                    ensemble = %name,
                    took_ms = requested.count.took_ms,
                    "listed all watches on request"
                );
                requested
            };
            service.cache.requested_watches.0.get(&name, age.max(MIN_COUNT_INTERVAL), take).await;
        };
        tokio::spawn(count.in_current_span())
            .await
            .map_err(|error| Error::internal("could not count the watches").with_source(error))
    }
}
