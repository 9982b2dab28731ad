//! OIDC sign-in. An identity from the provider becomes an account, which stays valid as long as the
//! provider confirms it.
//!
//! # Invariants
//!
//! - The provider only identifies users. Their groups grant roles only through enforced rules.
//! - A sign-in never takes over an existing account with the same name, and only the browser that
//!   began it can finish it.
//! - A provider that is unreachable signs no user out.

use std::time::Duration;

use menagerie_core::error::{Error, LogError, Result};
use menagerie_integrations::oidc::{CallbackParams, OidcError, OidcIdentity, OidcProvider};
use menagerie_model::error::AppError;
use menagerie_store::{Identity, OidcSession};
use serde_json::{Value, json};
use tower_sessions::session::Id;
use tracing::{info, warn};

use super::{Accounts, User, Visitor, sign_in_intent, web_session::storage_key};
use crate::boxed;

/// The time that a replica has to renew a session it has claimed. After that another replica tries.
const RENEWAL_CLAIM_MS: i64 = 60_000;
/// The number of renewal intervals after the last success at which a provider error ends the
/// session.
///
/// For a deleted user, the provider Dex responds with such an error instead of a refusal.
const MAX_FAILED_RENEWALS: i64 = 3;

/// A successful OIDC sign-in, with the data that its web session needs.
#[derive(Debug)]
pub struct OidcSignIn {
    pub user: User,
    /// The URL to redirect to.
    pub next: String,
    identity: Identity,
    tokens: String,
    is_renewable: bool,
}

impl Accounts {
    /// Returns the OIDC provider, if one is configured.
    pub const fn oidc(&self) -> Option<&OidcProvider> {
        self.oidc.as_ref()
    }

    fn provider(&self) -> Result<&OidcProvider> {
        self.oidc().ok_or_else(|| {
            Error::new(AppError::NoPage, "could not use OIDC: no provider is configured")
        })
    }

    /// Starts a sign-in. Returns the provider's URL and the cookie that the browser holds until the
    /// callback.
    #[boxed]
    pub async fn begin_oidc_sign_in(&self, next: &str) -> Result<(String, String)> {
        self.provider()?.start_sign_in(next).await.map_err(map_error)
    }

    /// Handles the provider's callback. Audits the refusal of a disabled account, but not refusals
    /// by the provider.
    #[boxed]
    pub async fn finish_oidc_sign_in(
        &self,
        visitor: &Visitor,
        cookie: &str,
        callback: CallbackParams,
    ) -> Result<OidcSignIn> {
        let (verified, next) =
            self.provider()?.finish_sign_in(cookie, callback).await.map_err(map_error)?;
        let (identity, tokens, is_renewable) = split_identity(verified);
        let after = json!({ "issuer": identity.issuer, "groups": identity.groups });
        let intent = sign_in_intent(visitor, &identity.name, self.clock.now())
            .with_change(None, Some(after));
        let stored = self.store.sign_in_with_oidc(&identity, &intent).await?;
        if stored.is_disabled {
            self.store.record_refused(&intent, AppError::AccountDisabled.into_str()).await?;
            return Err(Error::new(
                AppError::AccountDisabled,
                "could not sign in: the account is disabled",
            ));
        }
        // Apply a new user's group roles immediately.
        self.refresh_after_commit().await;
        let user = User {
            account: stored.account,
            name: stored.name,
            origin: visitor.origin.clone(),
            must_change_password: false,
        };
        Ok(OidcSignIn { user, next, identity, tokens, is_renewable })
    }

    /// Stores the tokens needed to renew and end the new web session.
    #[boxed]
    pub async fn save_oidc_session(&self, id: &Id, sign_in: &OidcSignIn) -> Result<()> {
        let renew_at = sign_in.is_renewable.then(|| self.next_renewal());
        Ok(self
            .store
            .save_oidc_session(&storage_key(id), &sign_in.identity, &sign_in.tokens, renew_at)
            .await?)
    }

    /// Revokes a web session's refresh token, and returns the cookie that ends the session at the
    /// provider.
    ///
    /// Returns `None` if the session didn't come from OIDC, or if Postgres is unavailable.
    #[boxed]
    pub async fn revoke_oidc_session(&self, id: &Id) -> Option<String> {
        let oidc = self.oidc()?;
        oidc.sign_out(
            &self
                .store
                .oidc_session(&storage_key(id))
                .await
                .ok_or_warn("could not read the session at the identity provider")??,
        )
        .await
    }

    /// Renews every session that is due. Ends those whose user the provider no longer knows. An
    /// unreachable provider ends no session.
    #[boxed]
    pub async fn renew_oidc_sessions(&self) -> Result<()> {
        let Some((oidc, groups_valid_ms)) = self.oidc().zip(self.groups_valid_ms()) else {
            return Ok(());
        };
        let now = self.clock.now();
        let config = oidc.config();
        let renew_ms = i64::from(config.renew_s) * 1_000;
        self.store.expire_unseen_identities(now.plus_ms(-groups_valid_ms)).await?;
        for session in self
            .store
            .claim_oidc_renewals(&oidc.config().issuer, now, now.plus_ms(RENEWAL_CLAIM_MS))
            .await?
        {
            match oidc.renew(&session.encrypted_tokens).await {
                Ok(verified) => self.save_renewal(&session, verified).await?,
                Err(OidcError::Refused(message)) => {
                    self.handle_refusal(&config.issuer, &session, &message).await?
                }
                Err(OidcError::RenewalFailed(message))
                    if session.seen_at.plus_ms(MAX_FAILED_RENEWALS * renew_ms) < now =>
                {
                    self.end_session(&session, &message).await?;
                }
                Err(OidcError::NoUserInfo { encrypted_tokens: tokens, cause }) => {
                    warn!("could not fetch user info from the OIDC provider: {cause}");
                    self.store.replace_oidc_tokens(&session.key, &tokens).await?;
                }
                Err(OidcError::InvalidState) => {
                    self.end_session(&session, "it was encrypted with a different client secret")
                        .await?
                }
                Err(error) => warn!("could not renew a session at the OIDC provider: {error}"),
            }
        }
        Ok(())
    }

    async fn save_renewal(&self, session: &OidcSession, verified: OidcIdentity) -> Result<()> {
        let (identity, tokens, _) = split_identity(verified);
        if identity.subject != session.subject {
            return self.end_session(session, "the provider returned a different subject").await;
        }
        Ok(self
            .store
            .save_oidc_renewal(
                &session.key,
                &identity,
                &tokens,
                self.clock.now(),
                self.next_renewal(),
            )
            .await?)
    }

    async fn handle_refusal(
        &self,
        issuer: &str,
        session: &OidcSession,
        reason: &str,
    ) -> Result<()> {
        self.end_session(session, reason).await?;
        Ok(self.store.expire_refused_identity(issuer, &session.subject).await?)
    }

    async fn end_session(&self, session: &OidcSession, reason: &str) -> Result<()> {
        info!("ended a web session of {}: {reason}", session.subject);
        Ok(self.store.delete_session(&session.key).await?)
    }

    fn next_renewal(&self) -> menagerie_model::Timestamp {
        let interval = self
            .oidc()
            .map_or(Duration::ZERO, |oidc| Duration::from_secs(oidc.config().renew_s.into()));
        self.clock.now().plus_ms(interval.as_millis() as i64)
    }
}

/// Returns the identity to store, its encrypted tokens, and whether they can be renewed.
fn split_identity(verified: OidcIdentity) -> (Identity, String, bool) {
    let OidcIdentity {
        issuer,
        subject,
        name,
        groups,
        claims,
        encrypted_tokens: tokens,
        is_renewable,
    } = verified;
    (
        Identity { issuer, subject, name, groups, claims: Value::Object(claims) },
        tokens,
        is_renewable,
    )
}

fn map_error(error: OidcError) -> Error {
    let kind = match &error {
        OidcError::Refused(message) => AppError::OidcRefused { message: message.clone() },
        OidcError::InvalidState => AppError::SignInExpired,
        OidcError::Unreachable(_)
        | OidcError::InvalidResponse(_)
        | OidcError::RenewalFailed(_)
        | OidcError::NoUserInfo { .. } => AppError::OidcUnavailable,
    };
    Error::new(kind, "could not sign in through OIDC").with_source(error)
}
