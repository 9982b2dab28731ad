//! A pool of client sessions for znode access, with at most one per ensemble and set of
//! credentials.
//!
//! A session is opened on first use, closed when idle, and replaced if it has ended or lost its
//! connection, or once a login that it lacks can be read. The caller supplies the members'
//! addresses.

use std::{
    collections::HashMap,
    fmt,
    sync::{Arc, Weak},
    time::Duration,
};

use menagerie_model::EnsembleName;
use parking_lot::RwLock;
use tokio::{
    sync::Mutex,
    time::{Instant, sleep_until, timeout_at},
};
use zookeeper_client::SessionState;

use super::{CredentialIds, HANDSHAKE_TIMEOUT, Session, SessionError, SessionParams, connect};

/// A session that is unused for this long is closed.
const IDLE_TIMEOUT: Duration = Duration::from_secs(60);
/// The time until the missing logins of a session in use are read again. Their passwords may be in
/// a cluster that was unreachable.
const FIRST_LOGIN_RETRY_DELAY: Duration = Duration::from_secs(5);
/// The longest delay between retries. The delay doubles, because requests wait for each retry, and
/// members log each refused login.
const MAX_LOGIN_RETRY_DELAY: Duration = Duration::from_secs(160);
/// The timeout for one retry. It is short, because requests wait for it although their session
/// works.
const LOGIN_RETRY_TIMEOUT: Duration = Duration::from_secs(3);
/// The total timeout for finding routes to the members and trying them. It leaves time for a third
/// if two stall.
const OPEN_TIMEOUT: Duration = Duration::from_secs(12);

/// The sessions of all ensembles.
#[derive(Default)]
pub struct Sessions {
    slots: RwLock<HashMap<(EnsembleName, CredentialIds), Arc<Slot>>>,
}

type Slot = Mutex<SlotState>;

#[derive(Default)]
enum SlotState {
    #[default]
    Empty,
    Open(Box<PooledSession>),
    /// The last attempt to open a session failed.
    Failed {
        at: Instant,
        error: SessionError,
    },
}

struct PooledSession {
    session: Session,
    used_at: Instant,
    login_count: usize,
    logins_read_at: Instant,
    login_retry_delay: Duration,
}

impl PooledSession {
    async fn open(
        read_params: impl AsyncFnOnce() -> SessionParams,
        credential_ids: CredentialIds,
    ) -> Result<Self, SessionError> {
        let deadline = Instant::now() + OPEN_TIMEOUT;
        let params =
            timeout_at(deadline, read_params()).await.map_err(|_| SessionError::new(None))?;
        Self::connect(params, credential_ids, deadline).await
    }

    async fn connect(
        params: SessionParams,
        credential_ids: CredentialIds,
        deadline: Instant,
    ) -> Result<Self, SessionError> {
        let login_count = params.logins.len();
        let deadline = if params.hosts.hosts.iter().any(|host| host.uses_tls) {
            deadline + HANDSHAKE_TIMEOUT
        } else {
            deadline
        };
        let session = timeout_at(deadline, connect(params, credential_ids))
            .await
            .unwrap_or(Err(SessionError::new(None)))?;
        let now = Instant::now();
        Ok(Self {
            session,
            used_at: now,
            login_count,
            logins_read_at: now,
            login_retry_delay: FIRST_LOGIN_RETRY_DELAY,
        })
    }

    /// Replaces the session if more of its logins can be read by now. Otherwise it stays, and still
    /// reads what it could before.
    async fn retry_missing_logins(&mut self, open: impl AsyncFnOnce() -> SessionParams) {
        if self.login_count >= self.session.credential_ids.len()
            || self.logins_read_at.elapsed() < self.login_retry_delay
        {
            return;
        }
        self.logins_read_at = Instant::now();
        self.login_retry_delay = MAX_LOGIN_RETRY_DELAY.min(2 * self.login_retry_delay);
        let deadline = Instant::now() + LOGIN_RETRY_TIMEOUT;
        if let Ok(params) = timeout_at(deadline, open()).await
            && params.logins.len() > self.login_count
            && let Ok(replacement) =
                Self::connect(params, self.session.credential_ids.clone(), deadline).await
        {
            *self = replacement;
        }
    }
}

impl fmt::Debug for Sessions {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Sessions").finish_non_exhaustive()
    }
}

impl Sessions {
    /// Returns the ensemble's session for these credentials, and opens one if none is connected.
    /// Concurrent callers wait while it is being opened, and share a failure, so that their
    /// timeouts don't add up.
    pub async fn get(
        &self,
        name: &EnsembleName,
        credential_ids: CredentialIds,
        open: impl AsyncFnOnce() -> SessionParams,
    ) -> Result<Session, SessionError> {
        let slot = self.slot((name.clone(), credential_ids.clone()));
        let requested_at = Instant::now();
        let mut state = slot.lock().await;
        match &mut *state {
            SlotState::Open(pooled) if is_connected(&pooled.session) => {
                Box::pin(pooled.retry_missing_logins(open)).await;
                pooled.used_at = Instant::now();
                return Ok(pooled.session.clone());
            }
            SlotState::Failed { at, error } if *at > requested_at => return Err(error.clone()),
            _ => *state = SlotState::Empty,
        }
        match PooledSession::open(open, credential_ids).await {
            Ok(pooled) => {
                let session = pooled.session.clone();
                *state = SlotState::Open(Box::new(pooled));
                tokio::spawn(close_when_idle(Arc::downgrade(&slot)));
                Ok(session)
            }
            Err(error) => {
                *state = SlotState::Failed { at: Instant::now(), error: error.clone() };
                Err(error)
            }
        }
    }

    /// Closes an ensemble's sessions, because the ensemble was removed or a session stopped
    /// responding.
    pub fn close(&self, name: &EnsembleName) {
        self.slots.write().retain(|(ensemble, _), _| ensemble != name);
    }

    fn slot(&self, key: (EnsembleName, CredentialIds)) -> Arc<Slot> {
        if let Some(slot) = self.slots.read().get(&key) {
            return slot.clone();
        }
        self.slots.write().entry(key).or_default().clone()
    }
}

/// Returns whether the session is usable. A disconnected one would reconnect by itself, but its
/// address may be stale.
fn is_connected(session: &Session) -> bool {
    matches!(session.client.state(), SessionState::SyncConnected | SessionState::ConnectedReadOnly)
}

/// Closes the slot's session once it is idle, then exits. Each new session spawns its own task.
async fn close_when_idle(slot: Weak<Slot>) {
    let mut check_at = Instant::now() + IDLE_TIMEOUT;
    loop {
        sleep_until(check_at).await;
        let Some(slot) = slot.upgrade() else { return };
        let mut state = slot.lock().await;
        let SlotState::Open(pooled) = &*state else { return };
        check_at = pooled.used_at + IDLE_TIMEOUT;
        if check_at <= Instant::now() {
            *state = SlotState::Empty;
            return;
        }
    }
}
