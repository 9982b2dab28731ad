//! Sign-in and sign-out.
//!
//! Passwords are verified only here. They are never logged, stored or forwarded.

mod activity;
mod authenticate;
mod first_admin;
mod group_expiry;
mod oidc;
mod password;
mod web_session;

use std::{
    net::{IpAddr, Ipv6Addr},
    sync::{Arc, atomic::AtomicBool},
    time::Instant,
};

use menagerie_core::{
    clock::Clock,
    config::SessionConfig,
    context::{AccessCache, Denials, RequestContext},
    error::{Error, Result},
};
use menagerie_integrations::oidc::OidcProvider;
use menagerie_model::{Timestamp, audit::AuditAction, error::AppError};
use menagerie_store::{Account, Attempt, AuditIntent, AuditOutcome, Store};
use parking_lot::Mutex;
use secrecy::SecretString;
use serde::{Deserialize, Serialize};
use tokio::sync::watch;
use tracing::warn;
use uuid::Uuid;

use self::{activity::ActivityBuffer, password::Passwords};
use crate::boxed;

pub use crate::audit::Visitor;

pub use menagerie_integrations::oidc::CallbackParams;
pub use web_session::{USER_KEY, WebSessions};

/// Maximum characters of a submitted name that a sign-in's audit record keeps.
const MAX_AUDITED_NAME_LEN: usize = 100;

/// A signed-in user, as stored in a web session.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct User {
    pub account: Uuid,
    pub name: String,
    /// The client address from which the session was started.
    #[serde(default)]
    pub origin: String,
    /// Whether the session began with a password that someone else has set. Its pages stay closed
    /// until that is changed.
    #[serde(default)]
    pub must_change_password: bool,
}

/// Accounts and their web sessions.
#[derive(Debug)]
pub struct Accounts {
    store: Store,
    clock: Clock,
    passwords: Passwords,
    sessions: WebSessions,
    session_config: SessionConfig,
    cache: watch::Sender<Arc<AccessCache>>,
    loaded: AtomicBool,
    /// The time of the last refresh caused by a cache miss.
    last_miss_refresh: tokio::sync::Mutex<Option<Instant>>,
    oidc: Option<OidcProvider>,
    denials: Denials,
    activity: ActivityBuffer,
    /// The hash of the one-time secret that signs a user in without a password.
    sign_in_secret: Mutex<Option<[u8; 32]>>,
}

impl Accounts {
    pub fn new(
        store: Store,
        clock: Clock,
        session_config: SessionConfig,
        oidc: Option<OidcProvider>,
        denials: Denials,
    ) -> Self {
        let sessions = WebSessions::new(store.clone(), clock, &session_config);
        let cache = watch::Sender::new(Arc::default());
        Self {
            store,
            clock,
            passwords: Passwords::default(),
            sessions,
            session_config,
            cache,
            loaded: AtomicBool::default(),
            last_miss_refresh: tokio::sync::Mutex::default(),
            oidc,
            denials,
            activity: ActivityBuffer::default(),
            sign_in_secret: Mutex::default(),
        }
    }

    /// Returns the store for the session middleware.
    pub fn sessions(&self) -> &WebSessions {
        &self.sessions
    }

    /// Returns the settings for cookies and for determining client addresses.
    pub fn session_config(&self) -> &SessionConfig {
        &self.session_config
    }

    /// Verifies a name and password. Fails while Postgres is unavailable.
    ///
    /// Every attempt is counted before the password is checked, refusals are audited, and an
    /// unknown name takes as long as a wrong password.
    #[boxed]
    pub async fn sign_in(
        &self,
        visitor: &Visitor,
        name: &str,
        password: SecretString,
    ) -> Result<User> {
        let now = self.clock.now();
        let intent = sign_in_intent(visitor, name, now);
        match self.store.begin_attempt(name, &rate_limit_key(&visitor.origin), now).await? {
            Attempt::Throttled { wait_s, is_first } => {
                if is_first {
                    self.store.record_refused(&intent, "sign_in_slowed").await?;
                }
                Err(Error::new(
                    AppError::SignInThrottled { wait_s },
                    "could not sign in so soon after failures",
                ))
            }
            Attempt::Allowed { tries_left } => {
                let Some(account) = self.authenticate(name, password).await? else {
                    if !self.store.has_accounts().await? {
                        return Err(Error::new(
                            AppError::SetupRequired,
                            "could not sign in: there is no account yet",
                        ));
                    }
                    self.store.record_refused(&intent, "sign_in_refused").await?;
                    return Err(Error::new(
                        AppError::SignInRefused { tries_left },
                        "could not sign in: name and password do not match",
                    ));
                };
                let intent = AuditIntent { actor: account.name.clone(), ..intent };
                self.store.record_audit(&intent, &AuditOutcome::done(now)).await?;
                self.store.clear_attempts(name, &rate_limit_key(&visitor.origin)).await?;
                Ok(User {
                    account: account.id,
                    name: account.name,
                    origin: visitor.origin.clone(),
                    must_change_password: account.has_issued_password,
                })
            }
        }
    }

    /// Returns the account if it is enabled and the password matches.
    async fn authenticate(&self, name: &str, password: SecretString) -> Result<Option<Account>> {
        let account = self.store.find_account(name).await?.filter(|account| !account.is_disabled);
        let hash = account.as_ref().map(|account| account.password_hash.clone());
        let is_match = self.passwords.matches(hash, password).await?;
        Ok(if is_match { account } else { None })
    }

    #[boxed]
    pub async fn hash_password(&self, password: SecretString) -> Result<String> {
        self.passwords.hash(password).await
    }

    /// Returns whether this is the caller's password. Attempts are rate-limited like sign-ins.
    #[boxed]
    pub async fn verify_password(
        &self,
        cx: &RequestContext,
        password: SecretString,
    ) -> Result<bool> {
        let origin = rate_limit_key(&cx.origin);
        let now = self.clock.now();
        if let Attempt::Throttled { wait_s, .. } =
            self.store.begin_attempt(&cx.actor, &origin, now).await?
        {
            return Err(Error::new(
                AppError::SignInThrottled { wait_s },
                "could not verify a password so soon after failures",
            ));
        }
        let hash = self.store.password_hash(cx.account()).await?;
        let is_match = self.passwords.matches(hash, password).await?;
        if is_match {
            self.store.clear_attempts(&cx.actor, &origin).await?;
        }
        Ok(is_match)
    }

    /// Audits a sign-out. A failure is only logged, because a database outage must not keep a user
    /// signed in.
    #[boxed]
    pub async fn sign_out(&self, cx: &RequestContext) {
        let now = self.clock.now();
        let intent = AuditIntent::new(cx, AuditAction::SignOut, now);
        if let Err(error) = self.store.record_audit(&intent, &AuditOutcome::done(now)).await {
            let error = Error::from(error);
            warn!(
                request.id = cx.request_id,
                "signed out without an audit record: {}",
                error.chain()
            );
        }
    }

    async fn sign_in_as(&self, visitor: &Visitor, account: Uuid, name: String) -> Result<User> {
        let now = self.clock.now();
        self.store
            .record_audit(&sign_in_intent(visitor, &name, now), &AuditOutcome::done(now))
            .await?;
        Ok(User { account, name, origin: visitor.origin.clone(), must_change_password: false })
    }

    /// Removes expired data: sessions, responses stored for idempotency keys, failed sign-in
    /// counts, old OpenSaola actions, records of long-deleted ensembles, and the undo data of old
    /// znode changes.
    #[boxed]
    pub async fn sweep(&self) -> Result<()> {
        self.sessions.sweep().await?;
        self.store.sweep_idempotency_keys(self.clock.now()).await?;
        self.store.sweep_attempts(self.clock.now()).await?;
        self.store.sweep_actions(self.clock.now()).await?;
        self.store.sweep_configurations(self.clock.now()).await?;
        self.store.sweep_confirmed_workloads(self.clock.now()).await?;
        self.store.sweep_znode_changes(self.clock.now()).await?;
        self.store.sweep_backups(self.clock.now()).await?;
        self.store.sweep_tree_samples(self.clock.now()).await?;
        self.store.sweep_usage(self.clock.now()).await?;
        self.store.sweep_client_sessions(self.clock.now()).await?;
        Ok(())
    }
}

fn sign_in_intent(visitor: &Visitor, name: &str, at: Timestamp) -> AuditIntent {
    AuditIntent {
        at,
        actor: name.trim().chars().take(MAX_AUDITED_NAME_LEN).collect(),
        action: AuditAction::SignIn,
        ensemble: None,
        reason: None,
        origin: visitor.origin.clone(),
        request_id: visitor.request_id.clone(),
        operation: None,
        before: None,
        after: None,
        token: None,
    }
}

/// Returns the key by which failed sign-ins and unauthenticated requests are rate-limited: the
/// address, or its /64 network for IPv6.
///
/// An IPv6 customer owns a whole /64 network, and must not get a separate allowance for each
/// address.
pub fn rate_limit_key(origin: &str) -> String {
    match origin.parse::<IpAddr>().map(|address| address.to_canonical()) {
        Ok(IpAddr::V6(address)) => {
            Ipv6Addr::from(u128::from(address) & !u128::from(u64::MAX)).to_string()
        }
        Ok(address) => address.to_string(),
        Err(_) => origin.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::rate_limit_key;

    #[test]
    fn ipv6_network_counts_as_one_origin() {
        assert_eq!(rate_limit_key("2001:db8::1"), rate_limit_key("2001:db8::ffff:2"));
        assert_ne!(rate_limit_key("2001:db8::1"), rate_limit_key("2001:db8:0:1::1"));
        assert_eq!(rate_limit_key("::ffff:203.0.113.9"), "203.0.113.9");
    }
}
