//! Each user's own e-mail address, and whether they get mail about requests.

use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{
    Language, Verb,
    alerts::receiver::ReceiverError,
    audit::AuditAction,
    error::AppError,
    form_field::{Field, FieldError},
};
use menagerie_store::{AccountEmail, AuditIntent};
use menagerie_view::access::email::{EmailForm, EmailSettings};
use serde_json::{Value, json};

use super::{AccessService, validate::not_offered};
use crate::{boxed, input::invalid};

impl AccessService {
    #[boxed]
    pub async fn get_own_email(&self, cx: &RequestContext) -> Result<EmailSettings> {
        Ok(self.describe_email(self.own_email(cx).await?))
    }

    /// Saves the caller's settings. An empty address returns to the one from the sign-in.
    #[boxed]
    pub async fn save_own_email(
        &self,
        cx: &RequestContext,
        form: &EmailForm,
    ) -> Result<EmailSettings> {
        let old = self.own_email(cx).await?;
        let typed = match (form.address.trim(), &self.config.mail) {
            ("", _) => Ok(None),
            // Turning mail off must work after its domain was removed from the list.
            (address, _) if !form.wanted && old.typed.as_deref() == Some(address) => {
                Ok(old.typed.clone())
            }
            (address, Some(mail)) => mail.check_recipient(address).map(Some),
            (_, None) => Err(ReceiverError::NoMailServer),
        };
        let language = match form.language.trim() {
            "" => Language::default(),
            tag => Language::from_tag(tag).ok_or_else(|| not_offered(Field::Language, tag))?,
        };
        let typed = typed.map_err(|error| invalid(Field::Email, FieldError::Receiver(error)))?;
        let new = AccountEmail { typed, is_wanted: form.wanted, language, ..old.clone() };
        if new != old {
            let intent = AuditIntent::new(cx, AuditAction::SetEmail, self.clock.now());
            self.store
                .save_account_email(
                    &new,
                    &intent.with_change(Some(audit_state(cx, &old)), Some(audit_state(cx, &new))),
                )
                .await?;
        }
        Ok(self.describe_email(new))
    }

    /// Refuses tokens, because a leaked narrow one must not send the news of all its owner's
    /// requests elsewhere.
    async fn own_email(&self, cx: &RequestContext) -> Result<AccountEmail> {
        if cx.access.token().is_some() {
            return Err(Error::forbidden(Verb::Admin));
        }
        let email = self.store.account_emails(&[cx.account()]).await?.pop();
        email.ok_or_else(|| Error::new(AppError::NoAccount, "could not find the caller's account"))
    }

    fn describe_email(&self, email: AccountEmail) -> EmailSettings {
        let mail = self.config.mail.as_ref();
        let address = if email.is_wanted { email.address() } else { None };
        EmailSettings {
            recipient: mail
                .zip(address)
                .and_then(|(mail, address)| mail.check_recipient(address).ok()),
            allowed_domains: mail.map(|mail| mail.allowed_domains.clone()).unwrap_or_default(),
            typed: email.typed.unwrap_or_default(),
            from_sign_in: email.from_sign_in,
            is_wanted: email.is_wanted,
            language: email.language.tag().into(),
        }
    }
}

fn audit_state(cx: &RequestContext, email: &AccountEmail) -> Value {
    json!({
        "account": cx.actor,
        "address": email.typed,
        "wanted": email.is_wanted,
        "language": email.language.tag(),
    })
}
