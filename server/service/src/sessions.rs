//! Chooses the members and credentials for a ZooKeeper session.
//!
//! Sessions connect to serving members, followers first to spare the leader, with the credentials
//! that the user may use.

mod addresses;
mod connections;
mod credentials;
mod hosts;
mod passwords;
mod secured;
mod tls;

use std::{sync::Arc, time::Duration};

use menagerie_core::{context::RequestContext, error::Result};
use menagerie_kubernetes::Clusters;
use menagerie_model::{
    EnsembleKind, EnsembleName, Verb,
    access::{Binding, Credential, CredentialId, Rights, Role, Scheme, Scope},
    ensemble::security::SUPER_USER,
    znodes::ZnodePath,
};
use menagerie_state::FleetState;
use menagerie_store::EncryptedCredential;
use menagerie_zookeeper::session::{Session, SessionError, SessionParams, Sessions, TenantAccess};
use moka::future::Cache;
use secrecy::SecretString;
use typed_builder::TypedBuilder;

use self::connections::AddressConnections;
use crate::{access::AccessService, lookup::Lookup};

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
        let mut session = sessions
            .get(name, credential_ids, open)
            .await
            .map_err(|error| error.with_tls_error(tls_policy.error()))?;
        match name.kind() {
            EnsembleKind::ByAddress => self.track_connection(name, uid, &session),
            EnsembleKind::Kubernetes | EnsembleKind::Tenant => {}
        }
        let host = tenant.as_ref().map_or(name, |tenant| &tenant.host);
        // The session may have been opened before the first poll told the server's version.
        if !session.supports_multi_read() && self.is_known_to_multi_read(host, &session.pod) {
            session.enable_multi_read();
        }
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
}
