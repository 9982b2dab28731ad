//! Connects to servers outside Kubernetes, also where it isn't known which member answers.

use menagerie_core::{addresses::EnsembleAddress, error::LogError, observed::Endpoint};
use menagerie_kubernetes::{MemberEndpoint, MemberRoute, PodPort, Tls};
use menagerie_model::{EnsembleName, Member, access::Scheme, znodes::ZnodePath};
use menagerie_zookeeper::{
    session::{Host, SaslLogin},
    visit::{Visit, visit},
};

use super::{BACKUP_ROLES, global_rights, tls::TlsPolicy};
use crate::znodes::ZnodeService;

impl ZnodeService {
    /// Opens a short session that reads only the configuration, with the stored certificate and SASL login.
    pub async fn visit(&self, address: &EnsembleAddress, endpoint: &Endpoint) -> Option<Visit> {
        let name = &address.name;
        let usable = self.access().usable_credentials(name);
        let mut stored = self.select_credentials(&usable, &global_rights(BACKUP_ROLES), name, &ZnodePath::root());
        let tls = self.tls_policy(name, &stored).transports().into_iter().next()?.map(|(_, tls)| tls);
        if address.uses_tls && tls.is_none() {
            return None;
        }
        let (host, _route) = open_host(name, endpoint, tls).await?;
        stored.retain(|encrypted| encrypted.credential.scheme == Scheme::Sasl);
        let sasl = self.logins(name, &stored).await.pop().map(|(credential, password)| SaslLogin { user: credential.user, password });
        let with_login = if sasl.is_some() { visit(&Host { sasl, ..host.clone() }).await } else { None };
        // The login may be meant for other ensembles of its scope.
        let visited = if with_login.is_some() { with_login } else { visit(&host).await }?;
        self.add_brief_session(name, visited.session).await;
        Some(visited)
    }

    /// Returns the addresses of the connect string that lead to none of these members. In Kubernetes there are none.
    pub(super) async fn entry_hosts(&self, name: &EnsembleName, tls_policy: &TlsPolicy, members: &[Member]) -> Vec<(Host, MemberEndpoint)> {
        let Some(addresses) = self.state.observed(name).and_then(|observed| observed.addresses.clone()) else { return Vec::new() };
        let mut entries: Vec<_> =
            addresses.entry_points.iter().filter(|entry| members.iter().all(|member| member.pod != entry.label)).collect();
        entries.sort_by_key(|entry| !addresses.accepted_at.contains_key(&entry.label));
        let mut hosts = Vec::new();
        for transport in tls_policy.transports() {
            for entry in &entries {
                hosts.extend(open_host(name, entry, transport.clone().map(|(_, tls)| tls)).await);
            }
        }
        hosts
    }

    /// Returns whether a member that doesn't answer polls has accepted a session all the same.
    pub(super) fn accepts_sessions(&self, name: &EnsembleName, member: &Member) -> bool {
        let addresses = self.state.observed(name).and_then(|observed| observed.addresses.clone());
        addresses.is_some_and(|addresses| addresses.accepted_at.contains_key(&member.pod))
    }
}

async fn open_host(name: &EnsembleName, endpoint: &Endpoint, tls: Option<Tls>) -> Option<(Host, MemberEndpoint)> {
    let uses_tls = tls.is_some();
    let route = open_endpoint(name, endpoint, tls).await?;
    Some((
        Host {
            pod: endpoint.label.clone(),
            address: route.address,
            uses_tls,
            supports_multi_read: false,
            lacks_create2: false,
            sasl: None,
        },
        route,
    ))
}

/// Returns `None` if the allowed list admits no address for it.
pub(super) async fn open_endpoint(name: &EnsembleName, endpoint: &Endpoint, tls: Option<Tls>) -> Option<MemberEndpoint> {
    let ip = Some(endpoint.address()?.ip().to_string());
    let target = PodPort { namespace: name.namespace.clone(), pod: endpoint.label.clone(), ip, port: endpoint.port };
    let tls = match tls {
        Some(tls) => Some(tls.for_host(&endpoint.host)?),
        None => None,
    };
    MemberRoute::Direct.endpoint(target, tls).await.ok_or_debug("could not open a route to an address")
}
