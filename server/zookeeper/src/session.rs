//! A client session for znode access, and how it is opened on one of the members.

mod pool;

use std::{
    any::Any,
    net::SocketAddr,
    sync::{Arc, Weak},
    time::Duration,
};

use menagerie_model::{
    access::{Credential, CredentialId, Scheme, TlsError},
    znodes::ZnodePath,
};

use secrecy::{ExposeSecret, SecretString};
use tokio::{sync::Semaphore, time::timeout};
use zookeeper_client::{Client, Connector, Error, SaslOptions};

pub use self::pool::Sessions;
use super::{identity::Identity, relay::Relay, request_limit::RequestLimit};

/// The timeout for one member to accept a session. That is a quorum write, which takes seconds if
/// the ensemble is overloaded.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(4);
/// Added to the timeouts of opening for TLS. A server's first handshake takes seconds, and the
/// plaintext port, which is tried next, can't authenticate by certificate.
const HANDSHAKE_TIMEOUT: Duration = Duration::from_secs(6);
/// The time until the ensemble expires the session of a crashed replica. It must allow for a large
/// transaction on a slow disk, which takes seconds: the connection counts as lost after 40% of this
/// time without a response.
const SESSION_TIMEOUT: Duration = Duration::from_secs(20);
/// The rounds of reads that all walks of a session have in flight together. Replies come in order,
/// so every other request waits behind them.
const MAX_WALK_ROUNDS: usize = 4;
/// The bulk reads of ACLs that a session has in flight. A server stops reading from all its clients
/// at `globalOutstandingLimit`, which is 1,000 and divided among the followers.
pub const MAX_ACL_READS: usize = 192;
/// Those of large ACLs, whose replies may have a megabyte each.
const MAX_LARGE_ACL_READS: usize = 8;

/// A member that a session can connect to.
#[derive(Clone, Debug)]
pub struct Host {
    pub pod: String,
    /// The address at which this replica can reach the member.
    pub address: SocketAddr,
    pub uses_tls: bool,
    /// Multi-reads need ZooKeeper 3.6 or later.
    pub supports_multi_read: bool,
    /// Whether it runs 3.4, which lacks `create2`. The library creates with nothing else in a
    /// transaction.
    pub lacks_create2: bool,
    /// Menagerie's own login, if the member refuses clients without SASL.
    pub sasl: Option<SaslLogin>,
}

/// A user name and password for DIGEST-MD5.
#[derive(Clone, Debug)]
pub struct SaslLogin {
    pub user: String,
    pub password: SecretString,
}

impl Host {
    /// Returns a connector that this member accepts.
    pub fn connector(&self) -> Connector {
        let connector = Client::connector();
        match &self.sasl {
            Some(login) => connector.with_sasl(SaslOptions::digest_md5(
                login.user.clone(),
                login.password.expose_secret().to_owned(),
            )),
            None => connector,
        }
    }
}

/// The members to try, and the resources that keep their addresses valid, such as a port-forward
/// bridge.
pub struct Hosts {
    /// In order of preference.
    pub hosts: Vec<Host>,
    /// Dropped with the session.
    pub resources: Box<dyn Any + Send + Sync>,
}

/// The parameters of a new session.
pub struct SessionParams {
    pub hosts: Hosts,
    /// The credentials to authenticate with, and their passwords. Lacks those whose password
    /// couldn't be read.
    pub logins: Vec<(Credential, SecretString)>,
    pub tenant: Option<TenantAccess>,
}

/// Confines a session to a chroot. The hosts have its login.
pub struct TenantAccess {
    pub chroot: ZnodePath,
    /// The name that ACLs see.
    pub user: String,
}

/// A failure to open a session with any member.
#[derive(Clone, Debug, thiserror::Error)]
#[error("no member accepted the session")]
pub struct SessionError {
    /// The error from the last member that was tried, if any.
    source: Option<Error>,
    tls: Option<TlsError>,
}

impl SessionError {
    const fn new(source: Option<Error>) -> Self {
        Self { source, tls: None }
    }

    /// Attaches the error of the TLS connection, if any.
    pub fn with_tls_error(self, tls: Option<TlsError>) -> Self {
        Self { tls, ..self }
    }

    /// Returns the TLS error that prevented the connection, if any.
    pub const fn tls_error(&self) -> Option<TlsError> {
        self.tls
    }

    /// Returns whether the ensemble rejected the credentials.
    pub const fn is_auth_failure(&self) -> bool {
        matches!(self.source, Some(Error::AuthFailed))
    }
}

/// An open session.
#[derive(Clone)]
pub struct Session {
    pub(super) client: Client,
    /// The same session, without its chroot.
    pub(super) root_client: Client,
    pub(super) chroot: Option<ZnodePath>,
    pub(super) relay: Arc<Relay>,
    /// The pod that the session is connected to.
    pub pod: String,
    pub(super) supports_multi_read: bool,
    pub(super) lacks_create2: bool,
    pub credential_ids: CredentialIds,
    /// The user names that the session has authenticated as.
    pub user_names: Arc<[String]>,
    pub identity: Arc<Identity>,
    pub request_limit: Arc<RequestLimit>,
    pub(super) walk_rounds: Arc<Semaphore>,
    pub(super) acl_reads: Arc<Semaphore>,
    pub(super) large_acl_reads: Arc<Semaphore>,
    /// Shared by all clones, so that running work keeps its connection when the pool lets go of the
    /// session.
    _resources: Arc<dyn Any + Send + Sync>,
}

impl Session {
    pub fn id(&self) -> i64 {
        self.client.session_id().0
    }

    pub fn connection(&self) -> Connection {
        Connection(Arc::downgrade(&self.relay))
    }

    /// Returns the same session with all paths relative to `chroot`, or `None` if the client
    /// library refuses that path.
    pub fn confined_to(&self, chroot: &ZnodePath) -> Option<Self> {
        let Ok(client) = self.root_client.clone().chroot(chroot.as_str()) else { return None };
        Some(Self { client, chroot: Some(chroot.clone()), ..self.clone() })
    }

    pub const fn supports_multi_read(&self) -> bool {
        self.supports_multi_read
    }

    /// Batches reads from now on. A server before 3.6 would close the session for that.
    pub const fn enable_multi_read(&mut self) {
        self.supports_multi_read = true;
    }

    pub const fn has_chroot(&self) -> bool {
        self.chroot.is_some()
    }

    pub(super) fn without_chroot(&self) -> Self {
        Self { client: self.root_client.clone(), chroot: None, ..self.clone() }
    }
}

/// A session's way to its server. It doesn't keep the session open.
pub struct Connection(Weak<Relay>);

impl Connection {
    pub fn is_in_use(&self) -> bool {
        self.0.strong_count() > 0
    }

    /// Disconnects the session for good, which fails the requests of all its clones.
    pub fn cut(&self) {
        if let Some(relay) = self.0.upgrade() {
            relay.cut.cancel();
        }
    }
}

impl PartialEq for Connection {
    fn eq(&self, other: &Self) -> bool {
        self.0.ptr_eq(&other.0)
    }
}

/// The credentials of a session.
pub type CredentialIds = Arc<[CredentialId]>;

async fn connect(
    params: SessionParams,
    credential_ids: CredentialIds,
) -> Result<Session, SessionError> {
    let SessionParams { hosts: Hosts { hosts, resources }, logins, tenant } = params;
    let tenant_user = tenant.as_ref().map(|tenant| tenant.user.clone());
    let mut last_error = None;
    for host in &hosts {
        let credentials = logins
            .iter()
            .map(|(credential, _)| credential)
            .filter(|credential| host.uses_tls || credential.scheme != Scheme::Tls);
        let user_names = credentials
            .map(|credential| credential.user.clone())
            .chain(tenant_user.clone())
            .collect();
        let Ok(relay) = Relay::open(host.address).await.map(Arc::new) else { continue };
        let address = relay.address.to_string();
        // A SASL credential among the logins replaces the host's.
        let connector = host
            .connector()
            .with_session_timeout(SESSION_TIMEOUT)
            .with_readonly(true)
            .with_fail_eagerly();
        let connector =
            if host.lacks_create2 { connector.with_server_version(3, 4, 0) } else { connector };
        let connector = logins.iter().fold(connector, add_auth);
        let time_limit =
            if host.uses_tls { CONNECT_TIMEOUT + HANDSHAKE_TIMEOUT } else { CONNECT_TIMEOUT };
        match timeout(time_limit, connector.connect(&address)).await {
            Ok(Ok(client)) => {
                let usable = logins
                    .iter()
                    .filter(|(credential, _)| host.uses_tls || credential.scheme != Scheme::Tls);
                let identity = Arc::new(Identity::from_logins(usable, tenant_user));
                let session = Session {
                    root_client: client.clone(),
                    client,
                    chroot: None,
                    relay,
                    pod: host.pod.clone(),
                    supports_multi_read: host.supports_multi_read,
                    lacks_create2: host.lacks_create2,
                    credential_ids,
                    user_names,
                    identity,
                    request_limit: Arc::default(),
                    walk_rounds: Arc::new(Semaphore::new(MAX_WALK_ROUNDS)),
                    acl_reads: Arc::new(Semaphore::new(MAX_ACL_READS)),
                    large_acl_reads: Arc::new(Semaphore::new(MAX_LARGE_ACL_READS)),
                    _resources: resources.into(),
                };
                let Some(tenant) = tenant else { return Ok(session) };
                return session.confined_to(&tenant.chroot).ok_or(SessionError::new(None));
            }
            Ok(Err(error)) => last_error = Some(error),
            Err(_) => last_error = Some(Error::Timeout),
        }
    }
    Err(SessionError::new(last_error))
}

fn add_auth(
    connector: Connector,
    (credential, password): &(Credential, SecretString),
) -> Connector {
    let user = credential.user.clone();
    let password = password.expose_secret();
    match credential.scheme {
        Scheme::Sasl => connector.with_sasl(SaslOptions::digest_md5(user, password.to_owned())),
        Scheme::Digest | Scheme::Super => {
            connector.with_auth("digest", format!("{user}:{password}").as_bytes())
        }
        // The TLS connection presents the certificate.
        Scheme::Tls => connector,
    }
}
