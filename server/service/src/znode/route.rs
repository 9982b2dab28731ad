//! Chooses the members and credentials for a ZooKeeper session.
//!
//! Sessions connect to serving members, followers first to spare the leader, with the credentials that the user may use.

mod tls;

use menagerie_core::context::OpContext;
use menagerie_kubernetes::{Place, Reached, Tls};
use menagerie_model::{
    EnsembleName, Member, MemberState, Verb,
    access::{Binding, Credential, Rights, Role, Scheme, Scope},
    ensemble::release::number,
    znode::ZnodePath,
};
use menagerie_store::Sealed;
use menagerie_zookeeper::session::{Host, Hosts, NoSession, Opening, Session, Sessions};
use secrecy::SecretString;
use tracing::warn;

use self::tls::ByTls;
use crate::Services;

/// A credential with its password.
pub(super) type Login = (Credential, SecretString);

/// The roles that together may use every credential.
pub(super) const OF_BACKUPS: &[Role] = &[Role::Admin, Role::Editor];

/// Grants these roles on every scope. Used to choose credentials for background work, which has no user.
pub(super) fn everywhere(roles: &[Role]) -> Rights {
    Rights::new(roles.iter().map(|role| Binding { role: *role, scope: Scope::Everything }).collect())
}

impl Services {
    /// Returns the session through which the user reads and writes znodes at and below `path`.
    pub(super) async fn session(&self, cx: &OpContext, name: &EnsembleName, path: &ZnodePath) -> Result<Session, NoSession> {
        self.session_for(&cx.rights(), name, path).await
    }

    /// Returns the session for a caller with these permissions.
    pub(super) async fn session_for(&self, rights: &Rights, name: &EnsembleName, path: &ZnodePath) -> Result<Session, NoSession> {
        self.session_also_as(rights, name, path, None).await
    }

    /// Returns a session with an extra login that isn't stored. Sessions with and without that login are never shared.
    pub(super) async fn session_also_as(
        &self,
        rights: &Rights,
        name: &EnsembleName,
        path: &ZnodePath,
        extra: Option<&Login>,
    ) -> Result<Session, NoSession> {
        let known = self.usable_credentials(name);
        // The super-user's password is known only for ensembles that Menagerie created.
        let has_super = self.present.observed(name).is_some_and(|observed| observed.super_secret.is_some());
        let is_meant = |credential: &Credential| credential.is_for(rights, name, path) && (has_super || credential.scheme != Scheme::Super);
        let mut own: Vec<&Sealed> = known.iter().filter(|sealed| is_meant(&sealed.credential)).collect();
        // A session supports one SASL identity and one client certificate. Use those with the narrowest scope.
        for single in [Scheme::Sasl, Scheme::Tls] {
            let is_such = |sealed: &&Sealed| sealed.credential.scheme == single;
            let narrowest = own.iter().copied().rfind(is_such).map(|sealed| &sealed.credential.id);
            own.retain(|sealed| !is_such(sealed) || Some(&sealed.credential.id) == narrowest);
        }
        self.session_with(&self.browsing.sessions, name, own, extra).await
    }

    /// Opens another session with the same credentials, which lasts as long as `sessions`.
    pub(super) async fn spare_session(&self, sessions: &Sessions, name: &EnsembleName, like: &Session) -> Result<Session, NoSession> {
        let known = self.usable_credentials(name);
        self.session_with(sessions, name, known.iter().filter(|sealed| like.known_as.contains(&sealed.credential.id)).collect(), None).await
    }

    async fn session_with(
        &self,
        sessions: &Sessions,
        name: &EnsembleName,
        mut own: Vec<&Sealed>,
        extra: Option<&Login>,
    ) -> Result<Session, NoSession> {
        let by_tls = self.by_tls(name, &own);
        if !by_tls.is_used() {
            own.retain(|sealed| sealed.credential.scheme != Scheme::Tls);
        }
        let known_as = own
            .iter()
            .map(|sealed| &sealed.credential)
            .chain(extra.map(|(credential, _)| credential))
            .map(|credential| credential.id.clone())
            .collect();
        let open = async || {
            let mut logins = self.logins(name, &own).await;
            logins.extend(extra.cloned());
            Opening { hosts: self.hosts(name, &by_tls).await, logins }
        };
        sessions.get(name, known_as, open).await.map_err(|error| error.by_tls(by_tls.fault()))
    }

    /// Returns the user names of the digest credentials that also cover ensembles which the caller has no permission to change.
    ///
    /// Their hashes must stay hidden: a znode created with `auth::cdrwa` gets them, and a weak password can be guessed from its hash.
    pub(super) fn users_of_wider_credentials(&self, rights: &Rights, name: &EnsembleName) -> Vec<String> {
        let credentials = self.usable_credentials(name).into_iter().map(|sealed| sealed.credential);
        let is_wider = |credential: &Credential| {
            credential.scheme == Scheme::Digest
                && !matches!(credential.scope, Scope::Ensemble(_))
                && !rights.may_within(Verb::ZnodeWrite, &credential.scope)
        };
        credentials.filter(is_wider).map(|credential| credential.user).collect()
    }

    /// Returns the caller's credentials that an AdminServer accepts.
    pub(crate) async fn digest_logins(&self, rights: &Rights, name: &EnsembleName) -> Vec<(Credential, SecretString)> {
        let known = self.usable_credentials(name);
        let is_meant = |credential: &Credential| {
            credential.is_for(rights, name, &ZnodePath::root()) && matches!(credential.scheme, Scheme::Digest | Scheme::Super)
        };
        let own: Vec<&Sealed> = known.iter().filter(|sealed| is_meant(&sealed.credential)).collect();
        self.logins(name, &own).await
    }

    /// Pairs credentials with their passwords. A credential whose password can't be read is skipped, and logged by name to explain the
    /// missing access.
    async fn logins(&self, name: &EnsembleName, own: &[&Sealed]) -> Vec<(Credential, SecretString)> {
        let mut logins = Vec::with_capacity(own.len());
        for sealed in own {
            let credential = &sealed.credential;
            let password = match credential.scheme {
                Scheme::Super => self.password_of_super(name).await,
                Scheme::Digest | Scheme::Sasl | Scheme::Tls => self.credentials.password(sealed),
            };
            match password {
                Some(password) => logins.push((credential.clone(), password)),
                None => {
                    warn!(ensemble = %name, credential = credential.user, scope = %credential.scope, "could not read the password of a credential")
                }
            }
        }
        logins
    }

    async fn password_of_super(&self, name: &EnsembleName) -> Option<SecretString> {
        let secret = self.present.observed(name)?.super_secret.clone()?;
        self.clusters.find(&name.cluster)?.read_super_secret(&name.namespace, &secret).await.ok()
    }

    /// Returns the members to try, in order, with the handles that keep them reachable.
    pub async fn hosts_of(&self, name: &EnsembleName) -> Hosts {
        self.hosts(name, &ByTls::default()).await
    }

    async fn hosts(&self, name: &EnsembleName, by_tls: &ByTls) -> Hosts {
        let (mut hosts, mut keep) = (Vec::new(), Vec::new());
        let members = self.answering(name);
        for way in by_tls.ways() {
            for member in &members {
                if let Some((host, reached)) = self.reach(name, member, way.clone()).await {
                    hosts.push(host);
                    keep.push(reached);
                }
            }
        }
        Hosts { hosts, keep: Box::new(keep) }
    }

    async fn reach(&self, name: &EnsembleName, member: &Member, by_tls: Option<(u16, Tls)>) -> Option<(Host, Reached)> {
        let cluster = self.clusters.find(&name.cluster)?;
        let port = self.present.observed(name)?.client_port;
        let ip = member.facts.as_ref().and_then(|facts| facts.ip.clone());
        let place = Place { namespace: name.namespace.clone(), pod: member.pod.clone(), ip, port };
        let is_by_tls = by_tls.is_some();
        let reached = match by_tls {
            Some((port, tls)) => cluster.reach_by_tls(Place { port, ..place }, tls).await,
            None => cluster.reach(place).await,
        };
        let reached = reached.ok()?;
        let reads_many = member.fresh().and_then(|srvr| number(&srvr.value.version)).is_some_and(|number| number >= (3, 6, 0));
        Some((Host { pod: member.pod.clone(), address: reached.address, by_tls: is_by_tls, reads_many }, reached))
    }

    pub(crate) fn answering(&self, name: &EnsembleName) -> Vec<Member> {
        let mut members = self.present.board.find(name).map(|row| row.status.members.clone()).unwrap_or_default();
        members.retain(|member| member.state.serves() || member.state == MemberState::ReadOnly || self.is_tls_only(name, member));
        members.sort_by_key(|member| (member.state == MemberState::ReadOnly, member.state == MemberState::Leader));
        members
    }
}
