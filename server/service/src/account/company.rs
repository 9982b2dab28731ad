//! Coming in by the company's sign-in: who the provider says somebody is becomes an account here, and stays so as long as the provider says it.

use std::time::Duration;

use menagerie_core::error::{Error, Result};
use menagerie_integrations::company::{Arrived, Company, Fault, Returned};
use menagerie_model::{error::AppError, timestamp::HOUR};
use menagerie_store::{CompanySession, Identity};
use serde_json::{Value, json};
use tower_sessions::session::Id;
use tracing::{info, warn};

use super::{Accounts, Person, Visitor, sign_in_intent, web_session::key_of};

/// A replica that takes a session to renew it has so long; then another one tries.
const TAKEN_MS: i64 = 60_000;
/// Renewals that a provider may answer with errors before the session ends. dex answers so for a person who was removed.
const MAX_FAILED_RENEWALS: i64 = 3;

/// Somebody who is let in, and what their session will need.
#[derive(Debug)]
pub struct Entered {
    /// For the session.
    pub person: Person,
    /// Where they wanted to go.
    pub next: String,
    who: Identity,
    kept: String,
    renews: bool,
}

impl Accounts {
    /// The provider, if there is one.
    pub const fn company(&self) -> Option<&Company> {
        self.company.as_ref()
    }

    fn provider(&self) -> Result<&Company> {
        self.company().ok_or_else(|| Error::new(AppError::NoPage, "could not use a company's sign-in: none is configured"))
    }

    /// Where to send somebody, and what their browser keeps meanwhile.
    pub async fn begin_company(&self, next: &str) -> Result<(String, String)> {
        self.provider()?.begin(next).await.map_err(failed)
    }

    /// Lets in who came back from there. A refusal of an account is recorded, those of the provider are its own.
    pub async fn enter_by_company(&self, visitor: &Visitor, brought: &str, returned: Returned) -> Result<Entered> {
        let (arrived, next) = self.provider()?.arrive(brought, returned).await.map_err(failed)?;
        let (who, kept, renews) = identity(arrived);
        let after = json!({ "issuer": who.issuer, "groups": who.groups });
        let intent = sign_in_intent(visitor, &who.name, self.clock.now()).changing(None, Some(after));
        let known = self.store.enter_by_company(&who, &intent).await?;
        if known.is_disabled {
            self.store.record_refused(&intent, AppError::AccountDisabled.key()).await?;
            return Err(Error::new(AppError::AccountDisabled, "could not let somebody in: the account is disabled"));
        }
        // Who comes in for the first time has what their groups give at once.
        let _ = self.refresh().await;
        let person = Person { account: known.account, name: known.name, origin: visitor.origin.clone() };
        Ok(Entered { person, next, who, kept, renews })
    }

    /// Keeps what renews and ends the web session that was begun for them.
    pub async fn keep_company(&self, id: &Id, entered: &Entered) -> Result<()> {
        let renew_at = entered.renews.then(|| self.next_renewal());
        Ok(self.store.keep_company_session(&key_of(id), &entered.who, &entered.kept, renew_at).await?)
    }

    /// Revokes a web session's refresh token, and returns the cookie that ends the session at the provider. Without Postgres there is none.
    pub async fn company_session(&self, id: &Id) -> Option<String> {
        let company = self.company()?;
        company.sign_out(&self.store.company_session(&key_of(id)).await.ok()??).await
    }

    /// Asks the provider again about everybody whose time has come. Who is not known there any more is out here, too; a provider that does not answer
    /// changes nothing.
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
                    warn!("could not ask the company's sign-in for user info: {cause}");
                    self.store.replace_company_tokens(&session.key, &kept).await?;
                }
                Err(Fault::Forgotten) => self.ended(&session, "it was kept with another secret of the client").await?,
                Err(fault) => warn!("could not ask the company's sign-in about a session: {fault}"),
            }
        }
        Ok(())
    }

    async fn renewed(&self, session: &CompanySession, arrived: Arrived) -> Result<()> {
        let (who, kept, _) = identity(arrived);
        if who.subject != session.subject {
            return self.ended(session, "the provider answers for somebody else").await;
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
    Error::new(kind, "could not sign somebody in by the company's sign-in").because(fault)
}
