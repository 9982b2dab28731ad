//! A pool of client sessions for znode access, with at most one per ensemble and set of credentials.
//!
//! A session is opened on first use, closed when idle, and replaced if it has ended or lost its connection. The caller supplies the
//! members' addresses.

use std::{
    any::Any,
    collections::HashMap,
    fmt,
    net::SocketAddr,
    sync::{Arc, PoisonError, RwLock},
    time::Duration,
};

use menagerie_model::{
    EnsembleName,
    access::{Credential, CredentialId, Scheme, TlsFault},
};
use secrecy::{ExposeSecret, SecretString};
use tokio::{
    sync::Mutex,
    time::{Instant, sleep_until, timeout, timeout_at},
};
use zookeeper_client::{Client, Connector, Error, SaslOptions, SessionState};

use super::{identity::Identity, relay::Relay, request_limit::RequestLimit};

/// A session that is unused for this long is closed.
const IDLE: Duration = Duration::from_secs(60);
/// The timeout for one member to accept a session. That is a quorum write, which usually takes 3.5 ms, and 18 ms at worst (3.8).
const CONNECT: Duration = Duration::from_secs(2);
/// The total timeout for finding routes to the members and trying each of them.
const OPEN: Duration = Duration::from_secs(3);
/// Added to both timeouts for TLS. A server's first handshake takes seconds, and the plaintext port, which is tried next, can't
/// authenticate by certificate.
const HANDSHAKE: Duration = Duration::from_secs(6);
/// The time until the ensemble expires the session of a crashed replica. It must allow for a large transaction on a slow disk, which takes
/// seconds: the connection counts as lost after 40% of this time without a response.
const SESSION_TIMEOUT: Duration = Duration::from_secs(20);

/// A member that a session can connect to.
#[derive(Clone, Debug)]
pub struct Host {
    pub pod: String,
    /// The address at which this replica can reach the member.
    pub address: SocketAddr,
    pub by_tls: bool,
    /// Multi-reads need ZooKeeper 3.6 or later.
    pub reads_many: bool,
}

/// The members to try, and the resources that keep their addresses valid, such as a port-forward bridge.
pub struct Hosts {
    /// In order of preference.
    pub hosts: Vec<Host>,
    /// Dropped with the session.
    pub keep: Box<dyn Any + Send + Sync>,
}

/// The parameters of a new session.
pub struct Opening {
    pub hosts: Hosts,
    /// The credentials to authenticate with, and their passwords.
    pub logins: Vec<(Credential, SecretString)>,
}

/// A failure to open a session with any member.
#[derive(Debug, thiserror::Error)]
#[error("no member accepted the session")]
pub struct NoSession {
    /// The error from the last member that was tried, if any.
    source: Option<Error>,
    tls: Option<TlsFault>,
}

impl NoSession {
    const fn because(source: Option<Error>) -> Self {
        Self { source, tls: None }
    }

    /// Attaches the error of the TLS connection, if any.
    pub fn by_tls(self, tls: Option<TlsFault>) -> Self {
        Self { tls, ..self }
    }

    /// Returns the TLS error that prevented the connection, if any.
    pub const fn tls(&self) -> Option<TlsFault> {
        self.tls
    }

    /// Returns whether the ensemble rejected the credentials.
    pub const fn is_refusal(&self) -> bool {
        matches!(self.source, Some(Error::AuthFailed))
    }
}

/// An open session.
#[derive(Clone)]
pub struct Session {
    pub(super) client: Client,
    pub(super) relay: Arc<Relay>,
    /// The pod that the session is connected to.
    pub pod: String,
    pub(super) reads_many: bool,
    pub known_as: KnownAs,
    /// The user names that the session has authenticated as.
    pub names: Arc<[String]>,
    pub identity: Arc<Identity>,
    pub request_limit: Arc<RequestLimit>,
}

/// The credentials of a session.
pub type KnownAs = Arc<[CredentialId]>;

/// The sessions of all ensembles.
#[derive(Default)]
pub struct Sessions {
    slots: RwLock<HashMap<(EnsembleName, KnownAs), Arc<Slot>>>,
}

type Slot = Mutex<Option<Open>>;

struct Open {
    session: Session,
    used_at: Instant,
    _keep: Box<dyn Any + Send + Sync>,
}

impl fmt::Debug for Sessions {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Sessions").finish_non_exhaustive()
    }
}

impl Sessions {
    /// Returns the ensemble's session for these credentials, and opens one if none is connected. Concurrent callers wait while it is being
    /// opened.
    pub async fn get(&self, name: &EnsembleName, known_as: KnownAs, open: impl AsyncFnOnce() -> Opening) -> Result<Session, NoSession> {
        let slot = self.slot((name.clone(), known_as.clone()));
        let mut place = slot.lock().await;
        if let Some(open) = place.as_mut().filter(|open| works(&open.session)) {
            open.used_at = Instant::now();
            return Ok(open.session.clone());
        }
        *place = None;
        let until = Instant::now() + OPEN;
        let Opening { hosts: Hosts { hosts, keep }, logins } = timeout_at(until, open()).await.map_err(|_| NoSession::because(None))?;
        let until = if hosts.iter().any(|host| host.by_tls) { until + HANDSHAKE } else { until };
        let session = timeout_at(until, connect(&hosts, &logins, known_as)).await.unwrap_or(Err(NoSession::because(None)))?;
        *place = Some(Open { session: session.clone(), used_at: Instant::now(), _keep: keep });
        drop(place);
        tokio::spawn(close_when_idle(slot));
        Ok(session)
    }

    /// Closes an ensemble's sessions, because the ensemble was removed or a session stopped responding.
    pub fn forget(&self, name: &EnsembleName) {
        self.slots.write().unwrap_or_else(PoisonError::into_inner).retain(|(ensemble, _), _| ensemble != name);
    }

    fn slot(&self, of: (EnsembleName, KnownAs)) -> Arc<Slot> {
        if let Some(slot) = self.slots.read().unwrap_or_else(PoisonError::into_inner).get(&of) {
            return slot.clone();
        }
        self.slots.write().unwrap_or_else(PoisonError::into_inner).entry(of).or_default().clone()
    }
}

/// Returns whether the session is usable. A disconnected one would reconnect by itself, but its address may be stale.
fn works(session: &Session) -> bool {
    matches!(session.client.state(), SessionState::SyncConnected | SessionState::ConnectedReadOnly)
}

async fn connect(hosts: &[Host], logins: &[(Credential, SecretString)], known_as: KnownAs) -> Result<Session, NoSession> {
    let mut last = None;
    for host in hosts {
        let told = logins.iter().map(|(credential, _)| credential).filter(|credential| host.by_tls || credential.scheme != Scheme::Tls);
        let names = told.map(|credential| credential.user.clone()).collect();
        let Ok(relay) = Relay::open(host.address).await.map(Arc::new) else { continue };
        let address = relay.address.to_string();
        let connector = Client::connector().with_session_timeout(SESSION_TIMEOUT).with_readonly(true).with_fail_eagerly();
        let connector = logins.iter().fold(connector, signed_in);
        let connecting = connector.connect(&address);
        match timeout(if host.by_tls { CONNECT + HANDSHAKE } else { CONNECT }, connecting).await {
            Ok(Ok(client)) => {
                let identity =
                    Arc::new(Identity::of(logins.iter().filter(|(credential, _)| host.by_tls || credential.scheme != Scheme::Tls)));
                return Ok(Session {
                    client,
                    relay,
                    pod: host.pod.clone(),
                    reads_many: host.reads_many,
                    known_as,
                    names,
                    identity,
                    request_limit: Arc::default(),
                });
            }
            Ok(Err(error)) => last = Some(error),
            Err(_) => last = Some(Error::Timeout),
        }
    }
    Err(NoSession::because(last))
}

fn signed_in(connector: Connector, (credential, password): &(Credential, SecretString)) -> Connector {
    let (user, password) = (credential.user.clone(), password.expose_secret());
    match credential.scheme {
        Scheme::Sasl => connector.with_sasl(SaslOptions::digest_md5(user, password.to_owned())),
        Scheme::Digest | Scheme::Super => connector.with_auth("digest", format!("{user}:{password}").as_bytes()),
        // The TLS connection presents the certificate.
        Scheme::Tls => connector,
    }
}

/// Closes the slot's session once it is idle, then exits. Each new session spawns its own task.
async fn close_when_idle(slot: Arc<Slot>) {
    let slot = Arc::downgrade(&slot);
    let mut look_at = Instant::now() + IDLE;
    loop {
        sleep_until(look_at).await;
        let Some(slot) = slot.upgrade() else { return };
        let mut place = slot.lock().await;
        match place.as_ref().map(|open| open.used_at + IDLE) {
            Some(until) if until > Instant::now() => look_at = until,
            _ => {
                *place = None;
                return;
            }
        }
    }
}
