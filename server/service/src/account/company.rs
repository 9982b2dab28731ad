//! OIDC sign-in. An identity from the provider becomes an account, which stays valid as long as the provider confirms it.

use std::time::Duration;

use menagerie_core::error::{Error, Result};
use menagerie_integrations::company::{Arrived, Company, Fault, Returned};
use menagerie_model::{error::AppError, timestamp::HOUR};
use menagerie_store::{CompanySession, Identity};
use serde_json::{Value, json};
use tower_sessions::session::Id;
use tracing::{info, warn};

use super::{Accounts, Person, Visitor, sign_in_intent, web_session::key_of};

/// The time that a replica has to renew a session it has claimed. After that another replica tries.
const TAKEN_MS: i64 = 60_000;
/// The number of renewals that may fail with a provider error before the session ends. dex responds that way for a deleted user.
const MAX_FAILED_RENEWALS: i64 = 3;

/// A successful OIDC sign-in, with the data that its web session needs.
#[derive(Debug)]
pub struct Entered {
    pub person: Person,
    /// The URL to redirect to.
    pub next: String,
    who: Identity,
    kept: String,
    renews: bool,
}

impl Accounts {
    /// Returns the OIDC provider, if one is configured.
    pub const fn company(&self) -> Option<&Company> {
        self.company.as_ref()
    }

    fn provider(&self) -> Result<&Company> {
        self.company().ok_or_else(|| Error::new(AppError::NoPage, "could not use OIDC: no provider is configured"))
    }

    /// Starts a sign-in. Returns the provider's URL and the cookie that the browser holds until the callback.
    pub async fn begin_company(&self, next: &str) -> Result<(String, String)> {
        self.provider()?.begin(next).await.map_err(failed)
    }

    /// Handles the provider's callback. Audits the refusal of a disabled account, but not refusals by the provider.
    pub async fn enter_by_company(&self, visitor: &Visitor, brought: &str, returned: Returned) -> Result<Entered> {
        let (arrived, next) = self.provider()?.arrive(brought, returned).await.map_err(failed)?;
        let (who, kept, renews) = identity(arrived);
        let after = json!({ "issuer": who.issuer, "groups": who.groups });
        let intent = sign_in_intent(visitor, &who.name, self.clock.now()).changing(None, Some(after));
        let known = self.store.enter_by_company(&who, &intent).await?;
        if known.is_disabled {
            self.store.record_refused(&intent, AppError::AccountDisabled.key()).await?;
            return Err(Error::new(AppError::AccountDisabled, "could not sign in: the account is disabled"));
        }
        // Apply a new user's group roles immediately.
        let _ = self.refresh().await;
        let person = Person { account: known.account, name: known.name, origin: visitor.origin.clone() };
        Ok(Entered { person, next, who, kept, renews })
    }

    /// Stores the tokens needed to renew and end the new web session.
    pub async fn keep_company(&self, id: &Id, entered: &Entered) -> Result<()> {
        let renew_at = entered.renews.then(|| self.next_renewal());
        Ok(self.store.keep_company_session(&key_of(id), &entered.who, &entered.kept, renew_at).await?)
    }

    /// Revokes a web session's refresh token, and returns the cookie that ends the session at the provider. Without Postgres there is none.
    pub async fn company_session(&self, id: &Id) -> Option<String> {
        let company = self.company()?;
        company.sign_out(&self.store.company_session(&key_of(id)).await.ok()??).await
    }

    /// Renews every session that is due. Ends those whose user the provider no longer knows. An unreachable provider ends no session.
    pub async fn renew_company(&self) -> Result<()> {
        let Some(company) = self.company() else { return Ok(()) };
        let now = self.clock.now();
        let config = company.config();
        let renew_ms = i64::from(config.renew_s) * 1_000;
        self.store.lapse_unseen_identities(now.plus_ms(-(i64::from(config.groups_valid_hours) * HOUR).max(2 * renew_ms))).await?;
        for session in self.store.take_company_sessions(&company.config().issuer, now, now.plus_ms(TAKEN_MS)).await? {
            match company.renew(&session.sealed).await {
                Ok(arrived) => self.renewed(&session, arrived).await?,
                Err(Fault::Refused(said)) => self.refused(&config.issuer, &session, &said).await?,
                Err(Fault::Failing(said)) if session.seen_at.plus_ms(MAX_FAILED_RENEWALS * renew_ms) < now => {
                    self.ended(&session, &said).await?;
                }
                Err(Fault::NoUserInfo { kept, cause }) => {
                    warn!("could not fetch user info from the OIDC provider: {cause}");
                    self.store.replace_company_tokens(&session.key, &kept).await?;
                }
                Err(Fault::Forgotten) => self.ended(&session, "it was encrypted with a different client secret").await?,
                Err(fault) => warn!("could not renew a session at the OIDC provider: {fault}"),
            }
        }
        Ok(())
    }

    async fn renewed(&self, session: &CompanySession, arrived: Arrived) -> Result<()> {
        let (who, kept, _) = identity(arrived);
        if who.subject != session.subject {
            return self.ended(session, "the provider returned a different subject").await;
        }
        Ok(self.store.renewed_company_session(&session.key, &who, &kept, self.clock.now(), self.next_renewal()).await?)
    }

    async fn refused(&self, issuer: &str, session: &CompanySession, why: &str) -> Result<()> {
        self.ended(session, why).await?;
        Ok(self.store.lapse_refused_identity(issuer, &session.subject).await?)
    }

    async fn ended(&self, session: &CompanySession, why: &str) -> Result<()> {
        info!("ended a web session of {}: {why}", session.subject);
        Ok(self.store.delete_session(&session.key).await?)
    }

    fn next_renewal(&self) -> menagerie_model::Timestamp {
        let after = self.company().map_or(Duration::ZERO, |company| Duration::from_secs(company.config().renew_s.into()));
        self.clock.now().plus_ms(after.as_millis() as i64)
    }
}

fn identity(arrived: Arrived) -> (Identity, String, bool) {
    let Arrived { issuer, subject, name, groups, claims, kept, renews } = arrived;
    (Identity { issuer, subject, name, groups, claims: Value::Object(claims) }, kept, renews)
}

fn failed(fault: Fault) -> Error {
    let kind = match &fault {
        Fault::Refused(said) => AppError::CompanyRefused { said: said.clone() },
        Fault::Forgotten => AppError::SignInForgotten,
        Fault::Silent(_) | Fault::Unreadable(_) | Fault::Failing(_) | Fault::NoUserInfo { .. } => AppError::CompanyFails,
    };
    Error::new(kind, "could not sign in through OIDC").because(fault)
}
