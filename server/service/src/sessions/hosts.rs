//! Lists the members that a session tries, in order, and opens a route to each.

use menagerie_kubernetes::{MemberEndpoint, PodPort, Tls};
use menagerie_model::{
    EnsembleKind, EnsembleName, Member, MemberState, access::Scheme,
    ensemble::release::parse_version, znodes::ZnodePath,
};
use menagerie_zookeeper::session::{Host, Hosts, SaslLogin};

use super::{BACKUP_ROLES, SessionService, addresses, global_rights, tls::TlsPolicy};
use crate::boxed;

fn supports_multi_read(member: &Member) -> bool {
    let version = member.current_srvr().and_then(|srvr| parse_version(&srvr.value.version));
    version.is_some_and(|number| number >= (3, 6, 0))
}

impl SessionService {
    /// Returns whether the polls show that the server of a session takes multi-reads. An address of
    /// a connect string may lead to any member.
    pub(super) fn is_known_to_multi_read(&self, name: &EnsembleName, pod: &str) -> bool {
        let Some(row) = self.state.statuses.find(name) else { return false };
        let members = &row.status.members;
        match members.iter().find(|member| member.pod == pod) {
            Some(member) => supports_multi_read(member),
            None => !members.is_empty() && members.iter().all(supports_multi_read),
        }
    }

    /// Like [`Self::hosts_of`], but never with the plaintext port of a member that has TLS.
    #[boxed]
    pub async fn hosts_for_passwords(&self, name: &EnsembleName) -> Hosts {
        self.hosts(name, &TlsPolicy::for_passwords(), None).await
    }

    /// Returns the members to try, in order, with the handles that keep them reachable. For
    /// sessions that send no password.
    #[boxed]
    pub async fn hosts_of(&self, name: &EnsembleName) -> Hosts {
        self.hosts(name, &TlsPolicy::default(), None).await
    }

    /// Returns the routes to one member for a session that only reads the root. The last is the one
    /// that asks least of the client.
    ///
    /// Stored credentials are used only if asked for, or if the member needs TLS, because they may
    /// be meant for other ensembles.
    pub(crate) async fn routes_to(
        &self,
        name: &EnsembleName,
        member: &Member,
        with_credentials: bool,
    ) -> Hosts {
        let usable = self.access.usable_credentials(name);
        let mut stored = self.select_credentials(
            &usable,
            &global_rights(BACKUP_ROLES),
            name,
            &ZnodePath::root(),
        );
        stored.retain(|encrypted| match encrypted.credential.scheme {
            Scheme::Tls => with_credentials || self.is_tls_only(name, member),
            Scheme::Sasl => with_credentials,
            Scheme::Digest | Scheme::Super => false,
        });
        let mut routes = self.hosts(name, &self.tls_policy(name, &stored), Some(&member.pod)).await;
        stored.retain(|encrypted| encrypted.credential.scheme == Scheme::Sasl);
        if let Some((credential, password)) = self.logins(name, &stored).await.pop() {
            let login = SaslLogin { user: credential.user, password };
            for host in &mut routes.hosts {
                host.sasl.get_or_insert_with(|| login.clone());
            }
        }
        routes
    }

    pub(super) async fn hosts(
        &self,
        name: &EnsembleName,
        tls_policy: &TlsPolicy,
        pod: Option<&str>,
    ) -> Hosts {
        let mut hosts = Vec::new();
        let mut endpoints = Vec::new();
        let mut members = self.connectable_members(name);
        members.retain(|member| pod.is_none_or(|pod| member.pod == pod));
        let secured = self.secured_access(name, &members).await;
        // A stored certificate may be for other ensembles of its scope, with another CA.
        let own_tls = if tls_policy.is_used() { self.own_tls_transport(name).await } else { None };
        for transport in tls_policy.transports().into_iter().chain(own_tls.map(Some)) {
            for member in &members {
                let access = secured.for_pod(&member.pod);
                let transport = transport.clone().or(access.transport);
                let avoids_tls = access.has_tls && transport.is_none();
                let sends_password = tls_policy.has_passwords || access.sasl.is_some();
                if avoids_tls && sends_password {
                    continue;
                }
                if let Some((host, endpoint)) = self.resolve_host(name, member, transport).await {
                    hosts.push(Host { sasl: access.sasl, ..host });
                    endpoints.push(endpoint);
                }
            }
        }
        if pod.is_none() {
            for (host, endpoint) in self.entry_hosts(name, tls_policy, &members).await {
                hosts.push(host);
                endpoints.push(endpoint);
            }
        }
        Hosts { hosts, resources: Box::new(endpoints) }
    }

    pub(super) async fn resolve_host(
        &self,
        name: &EnsembleName,
        member: &Member,
        transport: Option<(u16, Tls)>,
    ) -> Option<(Host, MemberEndpoint)> {
        let observed = self.state.observed(name)?;
        let uses_tls = transport.is_some();
        let (port, tls) = match transport {
            Some((port, tls)) => (port, Some(tls)),
            None => (observed.client_port, None),
        };
        let endpoint = match &observed.addresses {
            Some(addresses) => {
                addresses::open_endpoint(name, addresses.member(&member.pod)?, tls).await?
            }
            None => {
                let ip = member.facts.as_ref().and_then(|facts| facts.ip.clone());
                let target = PodPort {
                    namespace: name.namespace.clone(),
                    pod: member.pod.clone(),
                    ip,
                    port,
                };
                self.clusters.route(&name.cluster)?.endpoint(target, tls).await.ok()?
            }
        };
        let version = member.current_srvr().and_then(|srvr| parse_version(&srvr.value.version));
        let lacks_create2 = version.is_some_and(|number| number < (3, 5, 0));
        Some((
            Host {
                pod: member.pod.clone(),
                address: endpoint.address,
                uses_tls,
                supports_multi_read: supports_multi_read(member),
                lacks_create2,
                sasl: None,
            },
            endpoint,
        ))
    }

    pub(crate) fn connectable_members(&self, name: &EnsembleName) -> Vec<Member> {
        let mut members = self
            .state
            .statuses
            .find(name)
            .map(|row| row.status.members.clone())
            .unwrap_or_default();
        members.retain(|member| {
            member.state.is_serving()
                || member.state == MemberState::ReadOnly
                || self.is_tls_only(name, member)
                || self.accepts_sessions(name, member)
        });
        let prefers_serving = match name.kind() {
            EnsembleKind::ByAddress => true,
            EnsembleKind::Kubernetes | EnsembleKind::Tenant => false,
        };
        members.sort_by_key(|member| {
            (
                prefers_serving && !member.state.is_serving(),
                member.state == MemberState::ReadOnly,
                member.state == MemberState::Leader,
            )
        });
        members
    }
}
