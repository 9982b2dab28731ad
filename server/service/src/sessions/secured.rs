//! Connects to members that Menagerie has given TLS or SASL, and verifies whom they serve.
//!
//! Each pod's own configuration decides, so Menagerie keeps its access in the middle of a round.

use std::{collections::BTreeMap, time::Duration};

use menagerie_core::error::LogError;
use menagerie_kubernetes::{Cluster, PodPort, Tls, WriteError};
use menagerie_model::{
    EnsembleName, Member,
    ensemble::security::{Generation, MENAGERIE_USER, SUPER_USER, Security, TLS_PORT},
    tenants::Tenant,
};
use menagerie_zookeeper::{
    certificates::Certificates,
    four_letter::{self, CommandError},
    login,
    session::{Host, Hosts, SaslLogin},
};
use secrecy::ExposeSecret;
use tracing::warn;

use super::SessionService;
use crate::boxed;

const PLAINTEXT_TIMEOUT: Duration = Duration::from_secs(3);

/// One member's requirements for a client.
#[derive(Clone, Default)]
pub(super) struct MemberAccess {
    pub has_tls: bool,
    /// `None` also if the member has TLS, but its certificates can't be read.
    pub transport: Option<(u16, Tls)>,
    pub sasl: Option<SaslLogin>,
}

/// The requirements of the members that have any, by pod.
#[derive(Default)]
pub(super) struct SecuredAccess(BTreeMap<String, MemberAccess>);

impl SecuredAccess {
    pub(super) fn for_pod(&self, pod: &str) -> MemberAccess {
        self.0.get(pod).cloned().unwrap_or_default()
    }
}

impl SessionService {
    pub(super) async fn secured_access(
        &self,
        name: &EnsembleName,
        members: &[Member],
    ) -> SecuredAccess {
        let Some((observed, cluster)) =
            self.state.observed(name).zip(self.clusters.find(&name.cluster))
        else {
            return SecuredAccess::default();
        };
        let Some(state) = &observed.startup.security else { return SecuredAccess::default() };
        // Usually all members are alike, so their Secrets are read once.
        let mut known: Vec<(&Security, MemberAccess)> = Vec::new();
        let mut by_pod = BTreeMap::new();
        for member in members {
            let Some(security) = state.pods.get(&member.pod) else { continue };
            let access = match known.iter().find(|(other, _)| *other == security) {
                Some((_, access)) => access.clone(),
                None => {
                    let access = required_access(&cluster, name, security).await;
                    known.push((security, access.clone()));
                    access
                }
            };
            by_pod.insert(member.pod.clone(), access);
        }
        SecuredAccess(by_pod)
    }

    /// Returns the members of a tenant's shared ensemble, with the tenant's login. Without that
    /// login, there are none.
    pub(super) async fn tenant_hosts(&self, tenant: &Tenant) -> Hosts {
        let Some(login) = self.tenant_login(tenant).await else {
            return Hosts { hosts: Vec::new(), resources: Box::new(()) };
        };
        let mut hosts = self.hosts_for_passwords(&tenant.host).await;
        for host in &mut hosts.hosts {
            host.sasl = Some(login.clone());
        }
        hosts
    }

    async fn tenant_login(&self, tenant: &Tenant) -> Option<SaslLogin> {
        let host = self.state.observed(&tenant.host).filter(|host| host.uid == tenant.host_uid)?;
        let generation = host.startup.security.as_ref()?.usable_password(&tenant.user)?;
        let cluster = self.clusters.find(&tenant.host.cluster)?;
        sasl_login(&cluster, &tenant.host, &tenant.user, generation).await
    }

    /// Returns the TLS port and its CA, if Menagerie has given the ensemble TLS.
    pub(super) async fn own_tls_transport(&self, name: &EnsembleName) -> Option<(u16, Tls)> {
        let source = self
            .state
            .observed(name)?
            .startup
            .security
            .as_ref()?
            .template
            .certificate_source()?
            .clone();
        tls_transport(
            name,
            self.clusters.find(&name.cluster)?.read_ca_and_certificate(name, &source).await,
        )
    }

    /// Connects to a member as clients would. Returns each expectation, and whether the member
    /// meets it.
    ///
    /// Of the users' passwords, it tries those that `before` lacks.
    #[boxed]
    pub async fn verify_access(
        &self,
        name: &EnsembleName,
        member: &Member,
        before: &Security,
        security: &Security,
    ) -> Vec<(String, bool)> {
        let Some(cluster) = self.clusters.find(&name.cluster) else {
            return vec![(name.cluster.clone(), false)];
        };
        let required = required_access(&cluster, name, security).await;
        if required.has_tls && required.transport.is_none() {
            return vec![(format!("TLS {TLS_PORT}"), false)];
        }
        let resolve = async |transport, sasl| {
            let (host, endpoint) = self.resolve_host(name, member, transport).await?;
            Some(Hosts { hosts: vec![Host { sasl, ..host }], resources: Box::new(endpoint) })
        };
        let is_served = async |transport, sasl| {
            login::is_served(resolve(transport, sasl).await?.hosts.first()?).await
        };
        let mut results = vec![(
            "Menagerie".to_owned(),
            is_served(required.transport.clone(), required.sasl.clone()).await == Some(true),
        )];
        if let Some(source) = security.certificate_source() {
            let transport = tls_transport(name, cluster.read_ca(name, source).await);
            results.push((
                format!("TLS {TLS_PORT}"),
                transport.is_some()
                    && is_served(transport, required.sasl.clone()).await == Some(true),
            ));
        }
        for (user, generation) in
            security.passwords().filter(|password| before.passwords().all(|old| old != *password))
        {
            let sasl = sasl_login(&cluster, name, user, generation).await;
            results.push((
                generation.login(user),
                sasl.is_some() && is_served(required.transport.clone(), sasl).await == Some(true),
            ));
        }
        let changed_generations = if security.super_user == before.super_user {
            Vec::new()
        } else {
            security.super_user.all().collect()
        };
        for generation in changed_generations {
            let password = cluster
                .read_super_secret(&name.namespace, &generation.secret(&name.name, SUPER_USER))
                .await
                .ok_or_debug("could not read the superuser's Secret");
            let is_accepted = match password
                .zip(resolve(required.transport.clone(), required.sasl.clone()).await)
            {
                // Before 3.7 a member can't tell.
                Some((password, hosts)) => {
                    login::is_super_password(&hosts, password.expose_secret()).await != Some(false)
                }
                None => false,
            };
            results.push((generation.login(SUPER_USER), is_accepted));
        }
        if security.requires_sasl {
            results.push((
                "no session without SASL".into(),
                is_served(required.transport.clone(), None).await == Some(false),
            ));
        }
        if !security.allows_plaintext() {
            // A port-forward would arrive on the loopback address, where the port stays open.
            for (port, _) in self.lookup.member_ports(name, std::slice::from_ref(member)) {
                results.push(("no plaintext".into(), !serves_plaintext(&cluster, &port).await));
            }
        }
        results
    }
}

/// Sends a command, because a mesh's sidecar accepts connections to a closed port too. Only its end
/// without a response shows that.
async fn serves_plaintext(cluster: &Cluster, port: &PodPort) -> bool {
    let Some(stream) = cluster.open_directly(port).await else { return false };
    !matches!(
        four_letter::srvr(stream, PLAINTEXT_TIMEOUT).await,
        Err(CommandError::UnexpectedEof(0) | CommandError::Io(_))
    )
}

async fn required_access(
    cluster: &Cluster,
    name: &EnsembleName,
    security: &Security,
) -> MemberAccess {
    let mut access = MemberAccess::default();
    // Also while the plaintext port is open, because Menagerie's sessions carry passwords and data.
    if let Some(source) = security.certificate_source() {
        access.has_tls = true;
        access.transport = tls_transport(name, cluster.read_ca_and_certificate(name, source).await);
    }
    if security.requires_sasl {
        access.sasl = sasl_login(cluster, name, MENAGERIE_USER, security.super_user.current).await;
    }
    access
}

/// Accepts a member whose certificate is one of the trusted ones, even if that has expired, or a
/// valid one that they have signed.
fn tls_transport(
    name: &EnsembleName,
    trusted: Result<Option<String>, WriteError>,
) -> Option<(u16, Tls)> {
    let trusted = trusted.inspect_err(
        |error| warn!(ensemble.name = %name, %error, "could not read the members' certificates"),
    );
    Some((TLS_PORT, Tls::new(Certificates::parse(&trusted.ok()??).ok()?.config)))
}

async fn sasl_login(
    cluster: &Cluster,
    name: &EnsembleName,
    user: &str,
    generation: Generation,
) -> Option<SaslLogin> {
    let password = cluster.read_sasl_password(name, user, generation).await;
    let password = password
        .inspect_err(|error| warn!(ensemble.name = %name, %error, "could not read a SASL password"))
        .ok()?;
    Some(SaslLogin { user: generation.login(user), password })
}
