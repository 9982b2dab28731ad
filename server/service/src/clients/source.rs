//! Asks a member about its clients: through the AdminServer, or else with four-letter words. `None`
//! means that neither answered.

use std::time::Duration;

use futures::future::join_all;
use menagerie_core::error::LogError;
use menagerie_kubernetes::{MemberRoute, MemberStream, PodPort};
use menagerie_model::{EnsembleName, EnsembleStatus, MemberState, ensemble::member::Mntr};
use menagerie_zookeeper::{
    admin_server::{self, EnforcedRules},
    clients::{Connection, PathsBySession},
    four_letter,
};

use super::ClientService;
use crate::boxed;

/// The timeout of a connection, and of a query whose response is small.
const QUERY_TIMEOUT: Duration = Duration::from_secs(2);
/// The timeout of a response that grows with the number of sessions or their ephemeral znodes.
pub const LIST_TIMEOUT: Duration = Duration::from_secs(10);

pub struct MemberSource {
    is_leader: bool,
    route: MemberRoute,
    client_port: PodPort,
    admin_port: Option<u16>,
}

impl ClientService {
    /// Asks each member whether it enforces ACLs and quotas. The list has `None` for each that
    /// didn't answer.
    pub(crate) async fn enforced_rules(
        &self,
        status: &EnsembleStatus,
    ) -> Vec<Option<EnforcedRules>> {
        let mut rules =
            join_all(self.client_sources(&status.name).iter().map(MemberSource::enforced_rules))
                .await;
        rules.resize(rules.len().max(status.members.len()), None);
        rules
    }

    /// Returns the serving members, with the leader last.
    pub(super) fn client_sources(&self, name: &EnsembleName) -> Vec<MemberSource> {
        let (Some(route), Some(row)) =
            (self.clusters.route(&name.cluster), self.state.statuses.find(name))
        else {
            return Vec::new();
        };
        let serving = row.status.members.iter().filter(|member| member.state.is_serving());
        let mut sources: Vec<MemberSource> = (serving
            .zip(self.lookup.member_ports(name, &row.status.members)))
        .map(|(member, (client_port, admin_port))| MemberSource {
            is_leader: matches!(member.state, MemberState::Leader | MemberState::Standalone),
            route: route.clone(),
            client_port,
            admin_port,
        })
        .collect();
        sources.sort_by_key(|source| source.is_leader);
        sources
    }
}

impl MemberSource {
    pub fn pod(&self) -> &str {
        &self.client_port.pod
    }

    #[boxed]
    pub async fn connections(&self) -> Option<Vec<Connection>> {
        if let Some(stream) = self.open_admin().await
            && let Some(connections) = admin_server::connections(stream, LIST_TIMEOUT)
                .await
                .ok_or_debug("could not query `connections`")
        {
            return Some(connections);
        }
        four_letter::cons(self.open_client().await?, LIST_TIMEOUT)
            .await
            .ok_or_debug("could not run `cons`")
    }

    #[boxed]
    pub async fn max_per_address(&self) -> Option<u32> {
        admin_server::max_client_connections(self.open_admin().await?, QUERY_TIMEOUT)
            .await
            .ok_or_debug("could not read `maxClientCnxns`")
    }

    #[boxed]
    pub async fn max_buffer(&self) -> Option<u64> {
        admin_server::max_buffer(self.open_admin().await?, QUERY_TIMEOUT)
            .await
            .ok_or_debug("could not read `jute.maxbuffer`")
    }

    pub(crate) async fn enforced_rules(&self) -> Option<EnforcedRules> {
        admin_server::enforced_rules(self.open_admin().await?, QUERY_TIMEOUT)
            .await
            .ok_or_debug("could not read `skipACL`")
    }

    #[boxed]
    pub async fn counters(&self) -> Option<Mntr> {
        if let Some(stream) = self.open_admin().await
            && let Some(mntr) = admin_server::monitor(stream, QUERY_TIMEOUT)
                .await
                .ok_or_debug("could not query `monitor`")
        {
            return mntr;
        }
        four_letter::mntr(self.open_client().await?, QUERY_TIMEOUT)
            .await
            .ok_or_debug("could not run `mntr`")?
    }

    /// Lists those of the whole ensemble.
    #[boxed]
    pub async fn ephemerals(&self) -> Option<PathsBySession> {
        if let Some(stream) = self.open_admin().await
            && let Some(paths) = admin_server::ephemerals(stream, LIST_TIMEOUT)
                .await
                .ok_or_debug("could not query `dump`")
        {
            return paths;
        }
        four_letter::dump(self.open_client().await?, LIST_TIMEOUT)
            .await
            .ok_or_debug("could not run `dump`")?
    }

    /// Counts the data watches or, without an AdminServer, the watches of all kinds.
    #[boxed]
    pub async fn watch_count(&self) -> Option<u64> {
        if let Some(stream) = self.open_admin().await
            && let Some(count) = admin_server::watch_count(stream, QUERY_TIMEOUT)
                .await
                .ok_or_debug("could not query `watch_summary`")
        {
            return count;
        }
        self.counters().await?.watches
    }

    /// Lists the data watches. ZooKeeper fires none while it copies them, so a failed attempt isn't
    /// repeated with `wchc`.
    #[boxed]
    pub async fn watches(&self, time_limit: Duration) -> Option<PathsBySession> {
        match self.open_admin().await {
            Some(stream) => admin_server::watches(stream, time_limit)
                .await
                .ok_or_debug("could not query `watches`")?,
            None => four_letter::wchc(self.open_client().await?, time_limit)
                .await
                .ok_or_debug("could not run `wchc`")?,
        }
    }

    async fn open_admin(&self) -> Option<Box<dyn MemberStream>> {
        self.open(&PodPort { port: self.admin_port?, ..self.client_port.clone() }).await
    }

    async fn open_client(&self) -> Option<Box<dyn MemberStream>> {
        self.open(&self.client_port).await
    }

    async fn open(&self, target: &PodPort) -> Option<Box<dyn MemberStream>> {
        self.route
            .open_stream_within(target, QUERY_TIMEOUT)
            .await
            .ok_or_debug("could not connect to a member")
    }
}
