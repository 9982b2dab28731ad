//! Client sessions for znodes: at most one per ensemble and credentials, opened when somebody browses, closed when nobody did for a while, and made
//! anew when it ended or its connection broke. It reads through members whose addresses are handed in.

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

/// A session that nobody used for so long is closed.
const IDLE: Duration = Duration::from_secs(60);
/// The time for a member to take a session. It is a write of the whole ensemble: 3.5 ms usually, 18 ms at worst (3.8).
const CONNECT: Duration = Duration::from_secs(2);
/// The time for finding a way to a member and a session through it, all members tried.
const OPEN: Duration = Duration::from_secs(3);
/// More time for both by TLS: a server's first handshake takes seconds, and the port without TLS, tried next, knows no certificate.
const HANDSHAKE: Duration = Duration::from_secs(6);
/// How soon the ensemble forgets the session of a panel that died. After two fifths of it without an answer the connection counts as lost, and a large
/// transaction on a slow disk takes seconds.
const SESSION_TIMEOUT: Duration = Duration::from_secs(20);

/// A member that a session may go through.
#[derive(Clone, Debug)]
pub struct Host {
    /// The pod.
    pub pod: String,
    /// Where it takes connections, as seen from here.
    pub address: SocketAddr,
    /// Whether the way there is by TLS.
    pub by_tls: bool,
    /// Whether it answers many reads in one request: since 3.6.
    pub reads_many: bool,
}

/// Members to try in order, and whatever must live as long as their addresses (a bridge through a port-forward).
pub struct Hosts {
    /// In order of preference.
    pub hosts: Vec<Host>,
    /// Dropped with the session.
    pub keep: Box<dyn Any + Send + Sync>,
}

/// What a new session needs.
pub struct Opening {
    /// Where it goes.
    pub hosts: Hosts,
    /// Who it says it is, each with its password.
    pub logins: Vec<(Credential, SecretString)>,
}

/// No member took the session.
#[derive(Debug, thiserror::Error)]
#[error("no member took the session")]
pub struct NoSession {
    /// What the last one said, where there was one.
    source: Option<Error>,
    tls: Option<TlsFault>,
}

impl NoSession {
    const fn because(source: Option<Error>) -> Self {
        Self { source, tls: None }
    }

    /// The same, with what is known of the way there.
    pub fn by_tls(self, tls: Option<TlsFault>) -> Self {
        Self { tls, ..self }
    }

    /// Why there is no way in by TLS, where that is why.
    pub const fn tls(&self) -> Option<TlsFault> {
        self.tls
    }

    /// Whether the ensemble refused whoever came, and not the session.
    pub const fn is_refusal(&self) -> bool {
        matches!(self.source, Some(Error::AuthFailed))
    }
}

/// An open session.
#[derive(Clone)]
pub struct Session {
    pub(super) client: Client,
    pub(super) relay: Arc<Relay>,
    /// The pod that it goes through.
    pub pod: String,
    pub(super) reads_many: bool,
    /// The credentials that it is for.
    pub known_as: KnownAs,
    /// The names by which the ensemble knows it.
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
    /// The ensemble's session with these credentials, opened anew where there is none that works. Who comes while it is being opened waits for it.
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

    /// Closes an ensemble's sessions: it is gone, or one did not answer.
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

/// Whether requests have a chance. One that lost its connection would come back by itself, but perhaps through an address that is no more.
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
        // The way there tells it.
        Scheme::Tls => connector,
    }
}

/// Ends with the session that it watches; the next session brings its own watcher.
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
