//! Chooses the members and credentials for a ZooKeeper session.
//!
//! Sessions connect to serving members, followers first to spare the leader, with the credentials
//! that the user may use.

mod addresses;
mod connections;
mod secured;
mod tls;

use std::{sync::Arc, time::Duration};

use menagerie_core::{
    context::RequestContext,
    error::{LogError, Result},
};
use menagerie_kubernetes::{
    Cluster, Clusters, LiveLogin, MemberEndpoint, PodPort, Tls, WriteError,
};
use menagerie_model::{
    EnsembleKind, EnsembleName, Member, MemberState, Verb,
    access::{Binding, Credential, CredentialId, Rights, Role, Scheme, Scope},
    ensemble::{driver::DriverKind, release::parse_version, security::SUPER_USER},
    znodes::ZnodePath,
};
use menagerie_state::FleetState;
use menagerie_store::EncryptedCredential;
use menagerie_zookeeper::{
    login,
    session::{
        Host, Hosts, SaslLogin, Session, SessionError, SessionParams, Sessions, TenantAccess,
    },
};
use moka::future::Cache;
use secrecy::SecretString;
use tokio::time::timeout;
use tracing::warn;
use typed_builder::TypedBuilder;

use self::{connections::AddressConnections, tls::TlsPolicy};
use crate::{access::AccessService, lookup::Lookup};

/// Leaves most of the time for opening a session to the session itself.
const LOGIN_CHECK_TIMEOUT: Duration = Duration::from_secs(1);

/// The sessions that this replica has used lately, by ensemble and ID.
struct OwnSessions {
    pooled: Cache<(EnsembleName, i64), ()>,
    /// Apart, because a fleet's canaries would push the others out.
    brief: Cache<(EnsembleName, i64), ()>,
}

impl Default for OwnSessions {
    fn default() -> Self {
        Self {
            // A backup or a comparison uses its session for long without asking for it again.
            pooled: Cache::builder()
                .max_capacity(2_000)
                .time_to_idle(Duration::from_secs(3_600))
                .build(),
            // For as long as the survey may find them in a log.
            brief: Cache::builder().time_to_live(Duration::from_secs(660)).build(),
        }
    }
}

/// The stored credentials that an ensemble has refused lately, and can be read without. Its members
/// log each failed login.
struct RefusedCredentials(Cache<(EnsembleName, Vec<CredentialId>), ()>);

impl Default for RefusedCredentials {
    fn default() -> Self {
        Self(Cache::builder().time_to_live(Duration::from_secs(600)).build())
    }
}

/// A credential with its password.
pub(crate) type Login = (Credential, SecretString);

/// The roles that together may use every credential.
pub(crate) const BACKUP_ROLES: &[Role] = &[Role::Admin, Role::Editor];

/// Grants these roles on every scope. Used to choose credentials for background work, which has no
/// user.
pub(crate) fn global_rights(roles: &[Role]) -> Rights {
    Rights::new(
        roles.iter().map(|role| Binding { role: *role, scope: Scope::Everything }).collect(),
    )
}

/// Opens ZooKeeper sessions.
#[derive(TypedBuilder)]
pub struct SessionService {
    clusters: Clusters,
    state: Arc<FleetState>,
    lookup: Arc<Lookup>,
    access: Arc<AccessService>,
    /// At most one session for each ensemble and set of credentials.
    #[builder(default, setter(skip))]
    pool: Sessions,
    #[builder(default, setter(skip))]
    own_sessions: OwnSessions,
    #[builder(default, setter(skip))]
    refused_credentials: RefusedCredentials,
    #[builder(default, setter(skip))]
    address_connections: AddressConnections,
}

impl SessionService {
    /// Returns the session through which the user reads and writes znodes at and below `path`.
    pub(crate) async fn session(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        path: &ZnodePath,
    ) -> Result<Session, SessionError> {
        self.session_for(&cx.rights(), name, path).await
    }

    /// Returns the session for a caller with these permissions.
    pub(crate) async fn session_for(
        &self,
        rights: &Rights,
        name: &EnsembleName,
        path: &ZnodePath,
    ) -> Result<Session, SessionError> {
        self.session_with_login(rights, name, path, None).await
    }

    /// Returns a session with an extra login that isn't stored. Sessions with and without that
    /// login are never shared.
    pub(crate) async fn session_with_login(
        &self,
        rights: &Rights,
        name: &EnsembleName,
        path: &ZnodePath,
        extra: Option<&Login>,
    ) -> Result<Session, SessionError> {
        let usable = self.access.usable_credentials(name);
        self.session_with(
            &self.pool,
            name,
            self.select_credentials(&usable, rights, name, path),
            extra,
            None,
        )
        .await
    }

    /// Opens a session of its own with one member. It reads as much as Menagerie can, so what it
    /// reads must reach no user unchecked.
    pub(crate) async fn member_session(
        &self,
        name: &EnsembleName,
        pod: &str,
    ) -> Result<Session, SessionError> {
        self.privileged_session(name, Some(pod)).await
    }

    /// Like [`Self::member_session`], but with any member if there is no `pod`.
    pub(crate) async fn privileged_session(
        &self,
        name: &EnsembleName,
        pod: Option<&str>,
    ) -> Result<Session, SessionError> {
        let usable = self.access.usable_credentials(name);
        let stored = self.select_credentials(
            &usable,
            &global_rights(BACKUP_ROLES),
            name,
            &ZnodePath::root(),
        );
        let super_user = self.super_password(name).await.map(|password| {
            let id = CredentialId(SUPER_USER.into());
            (
                Credential {
                    id,
                    scope: Scope::Ensemble(name.clone()),
                    scheme: Scheme::Super,
                    user: SUPER_USER.into(),
                    verb: Verb::Admin,
                },
                password,
            )
        });
        let key = (
            name.clone(),
            stored.iter().map(|encrypted| encrypted.credential.id.clone()).collect(),
        );
        let refused = &self.refused_credentials.0;
        if !refused.contains_key(&key) {
            match self
                .session_with(&Sessions::default(), name, stored, super_user.as_ref(), pod)
                .await
            {
                // The stored credentials may be meant for other ensembles of their scope.
                Err(error) if error.is_auth_failure() => {}
                result => return result,
            }
        }
        let session = Box::pin(self.session_with(
            &Sessions::default(),
            name,
            Vec::new(),
            super_user.as_ref(),
            pod,
        ))
        .await?;
        refused.get_with(key, async {}).await;
        Ok(session)
    }

    fn select_credentials<'a>(
        &self,
        usable: &'a [EncryptedCredential],
        rights: &Rights,
        name: &EnsembleName,
        path: &ZnodePath,
    ) -> Vec<&'a EncryptedCredential> {
        let has_super =
            self.state.observed(name).is_some_and(|observed| observed.super_secret.is_some());
        let mut selected: Vec<&EncryptedCredential> = usable
            .iter()
            .filter(|encrypted| encrypted.credential.applies_to(rights, name, path))
            .collect();
        if !has_super {
            selected.retain(|encrypted| {
                let credential = &encrypted.credential;
                credential.scheme != Scheme::Super || self.is_platform_user(name, credential)
            });
        }
        // A session supports one SASL identity and one client certificate. Use those with the
        // narrowest scope.
        for scheme in [Scheme::Sasl, Scheme::Tls] {
            let has_scheme =
                |encrypted: &&EncryptedCredential| encrypted.credential.scheme == scheme;
            let narrowest = selected
                .iter()
                .copied()
                .rfind(has_scheme)
                .map(|encrypted| &encrypted.credential.id);
            selected.retain(|encrypted| {
                !has_scheme(encrypted) || Some(&encrypted.credential.id) == narrowest
            });
        }
        selected
    }

    /// Opens another session with the same credentials, which lasts as long as `sessions`.
    pub(crate) async fn spare_session(
        &self,
        sessions: &Sessions,
        name: &EnsembleName,
        original: &Session,
    ) -> Result<Session, SessionError> {
        let usable = self.access.usable_credentials(name);
        self.session_with(
            sessions,
            name,
            usable
                .iter()
                .filter(|encrypted| original.credential_ids.contains(&encrypted.credential.id))
                .collect(),
            None,
            None,
        )
        .await
    }

    /// Connects to the member in `pod`, or else to any.
    async fn session_with(
        &self,
        sessions: &Sessions,
        name: &EnsembleName,
        mut selected: Vec<&EncryptedCredential>,
        extra: Option<&Login>,
        pod: Option<&str>,
    ) -> Result<Session, SessionError> {
        let tenant = self.lookup.tenant_of(name);
        if tenant.is_some() {
            // The ACL `auth` takes the hashes of a session's credentials, and whoever has the
            // tenant's Secret can read them.
            selected.retain(|encrypted| {
                encrypted.credential.scheme == Scheme::Digest
                    && matches!(encrypted.credential.scope.ensembles(), Scope::Ensemble(_))
            });
        }
        let mut tls_policy = self.tls_policy(name, &selected);
        tls_policy.has_passwords |= extra.is_some();
        if !tls_policy.is_used() {
            selected.retain(|encrypted| encrypted.credential.scheme != Scheme::Tls);
        }
        let credential_ids = selected
            .iter()
            .map(|encrypted| &encrypted.credential)
            .chain(extra.map(|(credential, _)| credential))
            .map(|credential| credential.id.clone())
            .collect();
        let open = async || {
            let mut logins = self.logins(name, &selected).await;
            logins.extend(extra.cloned());
            if let Some(tenant) = &tenant {
                let access =
                    TenantAccess { chroot: tenant.chroot.clone(), user: tenant.user.clone() };
                return SessionParams {
                    hosts: Box::pin(self.tenant_hosts(tenant)).await,
                    logins,
                    tenant: Some(access),
                };
            }
            let hosts = self.hosts(name, &tls_policy, pod).await;
            let platform_user = selected
                .iter()
                .map(|encrypted| &encrypted.credential)
                .find(|credential| self.is_platform_user(name, credential));
            if let Some(credential) = platform_user
                && logins.iter().all(|(other, _)| other.scheme != Scheme::Sasl)
            {
                logins.extend(Box::pin(self.login_of_middleware(name, credential, &hosts)).await);
            }
            SessionParams { hosts, logins, tenant: None }
        };
        let uid = self.state.observed(name).map(|observed| observed.uid.clone());
        let session = sessions
            .get(name, credential_ids, open)
            .await
            .map_err(|error| error.with_tls_error(tls_policy.error()))?;
        match name.kind() {
            EnsembleKind::ByAddress => self.track_connection(name, uid, &session),
            EnsembleKind::Kubernetes | EnsembleKind::Tenant => {}
        }
        let host = tenant.as_ref().map_or(name, |tenant| &tenant.host);
        self.own_sessions.pooled.get_with((host.clone(), session.id()), async {}).await;
        Ok(session)
    }

    /// Closes the pooled sessions, because they may be broken, or lead to an address that the
    /// ensemble no longer has.
    pub fn close_sessions(&self, name: &EnsembleName) {
        self.pool.close(name);
    }

    /// Returns whether this replica has used the session lately.
    pub(crate) fn is_own_session(&self, name: &EnsembleName, id: i64) -> bool {
        let key = (name.clone(), id);
        self.own_sessions.pooled.contains_key(&key) || self.own_sessions.brief.contains_key(&key)
    }

    /// Lists the sessions that this replica has used lately, but for the brief ones.
    pub(crate) fn own_sessions(&self, name: &EnsembleName) -> Vec<i64> {
        let mut ids = Vec::new();
        for (key, ()) in self.own_sessions.pooled.iter() {
            let (ensemble, id) = &*key;
            if ensemble == name {
                ids.push(*id);
            }
        }
        ids
    }

    /// Labels a session that ends within seconds.
    pub(crate) async fn add_brief_session(&self, name: &EnsembleName, id: i64) {
        self.own_sessions.brief.insert((name.clone(), id), ()).await;
    }

    /// Returns the user names of the digest credentials that also cover ensembles which the caller
    /// has no permission to change.
    ///
    /// Their hashes must stay hidden: a znode created with `auth::cdrwa` gets them, and a weak
    /// password can be guessed from its hash.
    pub(crate) fn users_of_wider_credentials(
        &self,
        rights: &Rights,
        name: &EnsembleName,
    ) -> Vec<String> {
        let credentials =
            self.access.usable_credentials(name).into_iter().map(|encrypted| encrypted.credential);
        credentials
            .filter(|credential| credential.scheme == Scheme::Digest)
            .filter(|credential| !matches!(credential.scope, Scope::Ensemble(_)))
            .filter(|credential| !rights.may_within(Verb::ZnodeWrite, &credential.scope))
            .map(|credential| credential.user)
            .collect()
    }

    /// Returns the caller's credentials that an AdminServer accepts.
    pub(crate) async fn digest_logins(
        &self,
        rights: &Rights,
        name: &EnsembleName,
    ) -> Vec<(Credential, SecretString)> {
        let usable = self.access.usable_credentials(name);
        let selected: Vec<&EncryptedCredential> = usable
            .iter()
            .filter(|encrypted| encrypted.credential.applies_to(rights, name, &ZnodePath::root()))
            .filter(|encrypted| {
                matches!(encrypted.credential.scheme, Scheme::Digest | Scheme::Super)
            })
            .collect();
        self.logins(name, &selected).await
    }

    /// Returns whether the caller's sessions send their passwords by TLS.
    pub(crate) fn has_tls_sessions(&self, rights: &Rights, name: &EnsembleName) -> bool {
        let usable = self.access.usable_credentials(name);
        let selected = self.select_credentials(&usable, rights, name, &ZnodePath::root());
        let security =
            self.state.observed(name).and_then(|observed| observed.startup.security.clone());
        let has_own_tls =
            security.is_some_and(|security| security.template.certificate_source().is_some());
        has_own_tls || self.requires_tls(name) || self.tls_policy(name, &selected).is_used()
    }

    /// Pairs credentials with their passwords. A credential whose password can't be read is
    /// skipped, and logged by name to explain the missing access.
    async fn logins(
        &self,
        name: &EnsembleName,
        selected: &[&EncryptedCredential],
    ) -> Vec<(Credential, SecretString)> {
        let mut logins = Vec::with_capacity(selected.len());
        for encrypted in selected {
            let credential = &encrypted.credential;
            let password = match credential.scheme {
                Scheme::Super if self.is_platform_user(name, credential) => continue,
                Scheme::Super => self.super_password(name).await,
                Scheme::Digest | Scheme::Sasl | Scheme::Tls => {
                    self.access.credentials().password(encrypted)
                }
            };
            match password {
                Some(password) => logins.push((credential.clone(), password)),
                None => {
                    warn!(
                        ensemble = %name,
                        credential = credential.user,
                        scope = %credential.scope,
                        "could not read the password of a credential"
                    )
                }
            }
        }
        logins
    }

    /// Returns whether the credential stands for the SASL user of OpenSaola's package.
    ///
    /// It must name the ensemble. A wider one was added for Menagerie's own ensembles, and must not
    /// grant more than that.
    fn is_platform_user(&self, name: &EnsembleName, credential: &Credential) -> bool {
        credential.scheme == Scheme::Super
            && matches!(credential.scope, Scope::Ensemble(_))
            && self
                .state
                .observed(name)
                .is_some_and(|observed| observed.driver == DriverKind::OpenSaola)
    }

    /// Returns `None` if a member refuses the login. That would cost the session, and with it the
    /// znodes that anyone may read.
    async fn login_of_middleware(
        &self,
        name: &EnsembleName,
        credential: &Credential,
        hosts: &Hosts,
    ) -> Option<Login> {
        let live = self
            .platform_login(&*self.clusters.find(&name.cluster)?, name)
            .await
            .ok_or_debug("could not read the platform's login")?;
        let result = timeout(
            LOGIN_CHECK_TIMEOUT,
            login::first_accepts_sasl(hosts, &live.user, &live.password),
        )
        .await;
        if result == Ok(Some(false)) {
            return None;
        }
        let credential = Credential { scheme: Scheme::Sasl, user: live.user, ..credential.clone() };
        Some((credential, live.password))
    }

    async fn super_password(&self, name: &EnsembleName) -> Option<SecretString> {
        let secret = self.state.observed(name)?.super_secret.clone()?;
        self.clusters
            .find(&name.cluster)?
            .read_super_secret(&name.namespace, &secret)
            .await
            .ok_or_debug("could not read the superuser's Secret")
    }

    /// Like [`Self::hosts_of`], but never with the plaintext port of a member that has TLS.
    pub async fn hosts_for_passwords(&self, name: &EnsembleName) -> Hosts {
        self.hosts(name, &TlsPolicy::for_passwords(), None).await
    }

    /// Returns the members to try, in order, with the handles that keep them reachable. For
    /// sessions that send no password.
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

    async fn hosts(&self, name: &EnsembleName, tls_policy: &TlsPolicy, pod: Option<&str>) -> Hosts {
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

    async fn resolve_host(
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
        let supports_multi_read = version.is_some_and(|number| number >= (3, 6, 0));
        let lacks_create2 = version.is_some_and(|number| number < (3, 5, 0));
        Some((
            Host {
                pod: member.pod.clone(),
                address: endpoint.address,
                uses_tls,
                supports_multi_read,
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

    /// Fetches the user from the ensemble's `Middleware`.
    pub async fn platform_login(
        &self,
        cluster: &Cluster,
        name: &EnsembleName,
    ) -> Result<LiveLogin, WriteError> {
        let gone = || WriteError::NotFound { object: format!("Middleware {}", name.name) };
        let (status, observed) = self.lookup.ensemble_state(name).map_err(|_| gone())?;
        cluster
            .fetch_login(
                &name.namespace,
                &observed.size.as_ref().ok_or_else(gone)?.name,
                &status.uid,
            )
            .await
    }
}
