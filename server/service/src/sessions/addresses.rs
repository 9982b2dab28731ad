//! Connects to servers outside Kubernetes, also where it isn't known which member answers.

use std::collections::HashMap;

use menagerie_core::{addresses::EnsembleAddress, error::LogError, observed::Endpoint};
use menagerie_kubernetes::{MemberEndpoint, MemberRoute, PodPort, Tls};
use menagerie_model::{EnsembleName, Member, access::Scheme, znodes::ZnodePath};
use menagerie_zookeeper::{
    session::{Host, SaslLogin},
    visit::{self, Visit, visit},
};

use super::{BACKUP_ROLES, SessionService, global_rights, tls::TlsPolicy};
use crate::boxed;

impl SessionService {
    /// Opens a short session that reads only the configuration, with the stored certificate and
    /// SASL login.
    #[boxed]
    pub async fn visit(&self, address: &EnsembleAddress, endpoint: &Endpoint) -> Option<Visit> {
        let name = &address.name;
        let (host, _route) = self.open_address(address, endpoint).await?;
        let usable = self.access.usable_credentials(name);
        let mut stored = self.select_credentials(
            &usable,
            &global_rights(BACKUP_ROLES),
            name,
            &ZnodePath::root(),
        );
        stored.retain(|encrypted| encrypted.credential.scheme == Scheme::Sasl);
        let sasl = self
            .logins(name, &stored)
            .await
            .pop()
            .map(|(credential, password)| SaslLogin { user: credential.user, password });
        let with_login = match sasl {
            Some(_) => visit(&Host { sasl, ..host.clone() }).await,
            None => None,
        };
        // The login may be meant for other ensembles of its scope.
        let visited = match with_login {
            Some(visited) => visited,
            None => visit(&host).await?,
        };
        self.add_brief_session(name, visited.session).await;
        Some(visited)
    }

    #[boxed]
    pub async fn is_standalone(&self, address: &EnsembleAddress, endpoint: &Endpoint) -> bool {
        let Some((host, _route)) = self.open_address(address, endpoint).await else { return false };
        visit::is_standalone(&host).await
    }

    /// Returns whether each candidate that answers is in the same running quorum as the known
    /// servers, by its label.
    ///
    /// Each side comes with the address that says whether it uses TLS. Returns `None` if no known
    /// server grants a session.
    #[boxed]
    pub async fn check_quorum(
        &self,
        (known_address, known): (&EnsembleAddress, &[Endpoint]),
        (candidate_address, candidates): (&EnsembleAddress, &[Endpoint]),
    ) -> Option<HashMap<String, bool>> {
        let (candidates, _candidate_routes) =
            self.open_addresses(candidate_address, candidates).await;
        if candidates.is_empty() {
            return Some(HashMap::new());
        }
        let (hosts, _routes) = self.open_addresses(known_address, known).await;
        let check = Box::pin(visit::check_quorum(&hosts, &candidates)).await?;
        self.add_brief_session(&known_address.name, check.session).await;
        Some(check.is_shared)
    }

    async fn open_addresses(
        &self,
        address: &EnsembleAddress,
        endpoints: &[Endpoint],
    ) -> (Vec<Host>, Vec<MemberEndpoint>) {
        let mut opened = Vec::new();
        for endpoint in endpoints {
            opened.extend(self.open_address(address, endpoint).await);
        }
        opened.into_iter().unzip()
    }

    /// Opens a route, with the stored certificate if the address or the polls ask for TLS.
    async fn open_address(
        &self,
        address: &EnsembleAddress,
        endpoint: &Endpoint,
    ) -> Option<(Host, MemberEndpoint)> {
        let name = &address.name;
        let uses_tls = address.uses_tls || self.requires_tls(name);
        let tls = if uses_tls { Some(Tls::new(self.certificates_for_polls(name)?)) } else { None };
        open_host(name, endpoint, tls).await
    }

    /// Returns the addresses of the connect string that lead to none of these members. In
    /// Kubernetes there are none.
    pub(super) async fn entry_hosts(
        &self,
        name: &EnsembleName,
        tls_policy: &TlsPolicy,
        members: &[Member],
    ) -> Vec<(Host, MemberEndpoint)> {
        let Some(addresses) =
            self.state.observed(name).and_then(|observed| observed.addresses.clone())
        else {
            return Vec::new();
        };
        let mut entries: Vec<_> = addresses
            .entry_points
            .iter()
            .filter(|entry| members.iter().all(|member| member.pod != entry.label))
            .collect();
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

async fn open_host(
    name: &EnsembleName,
    endpoint: &Endpoint,
    tls: Option<Tls>,
) -> Option<(Host, MemberEndpoint)> {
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
pub(super) async fn open_endpoint(
    name: &EnsembleName,
    endpoint: &Endpoint,
    tls: Option<Tls>,
) -> Option<MemberEndpoint> {
    let ip = Some(endpoint.address()?.ip().to_string());
    let target = PodPort {
        namespace: name.namespace.clone(),
        pod: endpoint.label.clone(),
        ip,
        port: endpoint.port,
    };
    let tls = match tls {
        Some(tls) => Some(tls.for_host(&endpoint.host)?),
        None => None,
    };
    MemberRoute::Direct
        .endpoint(target, tls)
        .await
        .ok_or_debug("could not open a route to an address")
}
