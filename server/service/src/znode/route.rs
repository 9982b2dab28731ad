//! Through which members an ensemble's znodes are read, and as whom: those that serve, followers first, so that the leader is spared; with the credentials
//! that are for whoever asks.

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

/// Roles that have every credential between them.
pub(super) const OF_BACKUPS: &[Role] = &[Role::Admin, Role::Editor];

/// The rights by which credentials are chosen where nobody asks.
pub(super) fn everywhere(roles: &[Role]) -> Rights {
    Rights::new(roles.iter().map(|role| Binding { role: *role, scope: Scope::Everything }).collect())
}

impl Services {
    /// The session through which an ensemble's znodes are read and written for somebody, at and below `path`.
    pub(super) async fn session(&self, cx: &OpContext, name: &EnsembleName, path: &ZnodePath) -> Result<Session, NoSession> {
        self.session_for(&cx.rights(), name, path).await
    }

    /// The same for whoever has these rights.
    pub(super) async fn session_for(&self, rights: &Rights, name: &EnsembleName, path: &ZnodePath) -> Result<Session, NoSession> {
        self.session_also_as(rights, name, path, None).await
    }

    /// The same, with one more login that isn't stored. Sessions with and without it are never shared.
    pub(super) async fn session_also_as(
        &self,
        rights: &Rights,
        name: &EnsembleName,
        path: &ZnodePath,
        extra: Option<&Login>,
    ) -> Result<Session, NoSession> {
        let known = self.usable_credentials(name);
        // Only ensembles that were made here have a super-user whose password is known.
        let has_super = self.present.observed(name).is_some_and(|observed| observed.super_secret.is_some());
        let is_meant = |credential: &Credential| credential.is_for(rights, name, path) && (has_super || credential.scheme != Scheme::Super);
        let mut own: Vec<&Sealed> = known.iter().filter(|sealed| is_meant(&sealed.credential)).collect();
        // A session takes one name by SASL, and begins with one certificate: those that are meant for the fewest ensembles.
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

    /// Returns the users of the digest credentials that also open ensembles which these rights don't let somebody change.
    ///
    /// Their hashes must stay hidden: a znode that is created with `auth::cdrwa` gets them, and a weak password can be guessed from one.
    pub(super) fn users_of_wider_credentials(&self, rights: &Rights, name: &EnsembleName) -> Vec<String> {
        let credentials = self.usable_credentials(name).into_iter().map(|sealed| sealed.credential);
        let is_wider = |credential: &Credential| {
            credential.scheme == Scheme::Digest
                && !matches!(credential.scope, Scope::Ensemble(_))
                && !rights.may_within(Verb::ZnodeWrite, &credential.scope)
        };
        credentials.filter(is_wider).map(|credential| credential.user).collect()
    }

    /// Those of somebody's credentials that an AdminServer takes.
    pub(crate) async fn digest_logins(&self, rights: &Rights, name: &EnsembleName) -> Vec<(Credential, SecretString)> {
        let known = self.usable_credentials(name);
        let is_meant = |credential: &Credential| {
            credential.is_for(rights, name, &ZnodePath::root()) && matches!(credential.scheme, Scheme::Digest | Scheme::Super)
        };
        let own: Vec<&Sealed> = known.iter().filter(|sealed| is_meant(&sealed.credential)).collect();
        self.logins(name, &own).await
    }

    /// The credentials with their passwords. One without is left out: whoever sees too little finds it by its name in the log.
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

    /// The members to try, in order, with whatever leads to them.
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
