//! Creates the first administrator, and signs them in by a one-time secret in single-user mode.

use std::time::Duration;

use menagerie_core::{
    config::FirstAdminConfig,
    error::{Error, Result},
};
use menagerie_model::{
    access::{AccountKind, Binding, Role, Scope},
    audit::AuditAction,
    error::AppError,
};
use menagerie_store::AuditIntent;
use secrecy::{ExposeSecret, SecretString};
use serde_json::json;
use tracing::info;

use super::{Accounts, User, Visitor, sign_in_intent};
use crate::{
    access::{secret, validate},
    boxed,
};

/// The lifetime of a link that creates the first administrator. A restart issues a new link.
const SETUP_LINK_TTL_MS: i64 = 86_400_000;
/// The interval between checks for the first account.
const POLL_INTERVAL: Duration = Duration::from_millis(100);

impl Accounts {
    /// Creates the first administrator if no account exists. Idempotent.
    #[boxed]
    pub async fn ensure_first_admin(&self, config: &FirstAdminConfig) -> Result<()> {
        if self.store.has_accounts().await? {
            return self.refresh().await;
        }
        let password = config.read_password().map_err(|e| {
            Error::internal("could not read the first administrator's password").with_source(e)
        })?;
        validate::password(password.expose_secret())?;
        let hash = self.passwords.hash(password).await?;
        if self.store.ensure_first_admin(&config.name, &hash, self.clock.now()).await? {
            info!(account.name = config.name, "created the first administrator `{}`", config.name);
        }
        self.refresh().await
    }

    /// Stores a link for creating the first administrator, and returns its secret. Returns `None`
    /// if an account exists.
    #[boxed]
    pub async fn create_setup_link(&self) -> Result<Option<String>> {
        self.refresh().await?;
        if self.store.has_accounts().await? {
            return Ok(None);
        }
        let link_secret = secret::generate_url_safe();
        self.store
            .add_setup_link(
                &secret::sha256(&link_secret),
                self.clock.now().plus_ms(SETUP_LINK_TTL_MS),
            )
            .await?;
        Ok(Some(link_secret))
    }

    /// Creates the first administrator through a setup link. They then sign in as usual.
    #[boxed]
    pub async fn redeem_setup_link(
        &self,
        visitor: &Visitor,
        secret: &str,
        name: &str,
        password: SecretString,
    ) -> Result<()> {
        let name = validate::name(name)?;
        validate::password(password.expose_secret())?;
        let hash = self.passwords.hash(password).await?;
        let after = json!({
            "account": name,
            "kind": AccountKind::User,
            "binding": Binding { role: Role::Admin, scope: Scope::Everything },
        });
        let intent = sign_in_intent(visitor, &name, self.clock.now());
        let intent = AuditIntent { action: AuditAction::AddAccount, ..intent }
            .with_change(None, Some(after));
        if !self.store.redeem_setup_link(&secret::sha256(secret), &hash, &intent).await? {
            return Err(Error::new(
                AppError::TokenRefused,
                "could not create the first administrator: link expired or account exists",
            ));
        }
        self.refresh().await
    }

    /// Creates a one-time secret that signs in as the first administrator, in single-user mode.
    /// Waits until that account exists.
    #[boxed]
    pub async fn create_sign_in_secret(&self) -> String {
        while !self.is_loaded() || self.cache.borrow().accounts.is_empty() {
            tokio::time::sleep(POLL_INTERVAL).await;
        }
        let link_secret = secret::generate_url_safe();
        *self.sign_in_secret.lock() = Some(secret::sha256(&link_secret));
        link_secret
    }

    /// Signs in with a secret from [`Self::create_sign_in_secret`].
    #[boxed]
    pub async fn sign_in_with_secret(&self, visitor: &Visitor, secret: &str) -> Result<User> {
        let is_valid =
            self.sign_in_secret.lock().take_if(|hash| *hash == secret::sha256(secret)).is_some();
        let first = self
            .cache
            .borrow()
            .accounts
            .iter()
            .min_by_key(|(id, _)| **id)
            .map(|(id, account)| (*id, account.name.clone()));
        match first {
            Some((account, name)) if is_valid => self.sign_in_as(visitor, account, name).await,
            _ => Err(Error::new(
                AppError::TokenRefused,
                "could not sign in: the link is invalid or has been used",
            )),
        }
    }
}
