//! Credentials for ensembles whose ACLs require authentication.
//!
//! An administrator of a scope manages its credentials. Passwords are stored encrypted, and
//! decrypted only to start a session.
//!
//! # Invariants
//!
//! - A stored password is sent only to the ensembles for which it was confirmed.

use std::sync::Arc;

use menagerie_core::{
    cipher::Cipher,
    context::RequestContext,
    error::{Error, LogError, Result},
};
use menagerie_model::{
    EnsembleName, Uid,
    access::{Credential, CredentialId, Scheme, Scope, Verb},
    audit::AuditAction,
    error::AppError,
    form_field::{Field, FieldError},
    name::is_temporary,
};
use menagerie_store::{AuditIntent, EncryptedCredential};
use menagerie_view::access::credential::{CredentialForm, CredentialRow, CredentialsPage};
use menagerie_zookeeper::certificates::Certificates;
use secrecy::{ExposeSecret, SecretString};
use serde::Deserialize;
use serde_json::{Value, json};
use tokio::sync::watch;
use uuid::Uuid;

use super::{AccessService, validate};
use crate::{boxed, input::invalid};

/// The secret part of a credential form. Only one of the fields is used.
#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub struct Secrets {
    pub password: SecretString,
    /// PEM certificates with a private key.
    pub certificates: SecretString,
}

/// A cache of the fleet's credentials, with the cipher for their passwords if an encryption key is
/// configured.
pub struct Credentials {
    cached: watch::Sender<Arc<Vec<EncryptedCredential>>>,
    cipher: Option<Cipher>,
}

impl Credentials {
    pub fn new(key: Option<&SecretString>) -> Self {
        Self { cached: watch::Sender::default(), cipher: key.map(Cipher::from_secret) }
    }

    pub(crate) const fn cipher(&self) -> Option<&Cipher> {
        self.cipher.as_ref()
    }

    pub fn all(&self) -> Arc<Vec<EncryptedCredential>> {
        self.cached.borrow().clone()
    }

    /// Decrypts a credential's password or certificates.
    ///
    /// Returns `None` if another key encrypted them, or if the ciphertext was moved to a row with
    /// another scope or user.
    pub fn password(&self, encrypted: &EncryptedCredential) -> Option<SecretString> {
        let (scope, user, password) = self
            .cipher
            .as_ref()?
            .decrypt::<(Scope, String, String)>(encrypted.password.as_deref()?)?;
        if scope != encrypted.credential.scope || user != encrypted.credential.user {
            return None;
        }
        Some(password.into())
    }
}

impl AccessService {
    /// Reloads the credentials. This replica's changes apply immediately, another replica's at the
    /// next periodic refresh.
    #[boxed]
    pub async fn refresh_credentials(&self) -> Result<()> {
        self.credentials.cached.send_replace(Arc::new(self.store.credentials().await?));
        Ok(())
    }

    /// Reloads the credentials after a change. If that fails, the change still stands, and applies
    /// from the next periodic refresh on.
    async fn refresh_credentials_after_commit(&self) {
        self.refresh_credentials().await.ok_or_warn("could not reload the credentials");
    }

    /// Loads the credentials page.
    pub fn get_credentials(&self, cx: &RequestContext) -> Result<CredentialsPage> {
        let can_store_passwords = self.credentials.cipher.is_some();
        Ok(CredentialsPage {
            rows: self.list_credentials(cx)?,
            scopes: self.scopes_for(cx, Verb::View),
            can_store_passwords,
            now: self.clock.now(),
        })
    }

    /// Lists the credentials within the scopes that the caller administers.
    pub fn list_credentials(&self, cx: &RequestContext) -> Result<Vec<CredentialRow>> {
        cx.authorize_somewhere(Verb::Admin)?;
        let rights = cx.rights();
        let cached = self.credentials.all();
        let managed = cached
            .iter()
            .filter(|encrypted| rights.may_within(Verb::Admin, &encrypted.credential.scope));
        Ok(managed.map(|encrypted| self.credential_row(encrypted)).collect())
    }

    fn credential_row(&self, encrypted: &EncryptedCredential) -> CredentialRow {
        let names =
            self.ensembles_in(&encrypted.credential.scope).into_iter().map(|(name, _)| name);
        CredentialRow {
            credential: encrypted.credential.clone(),
            unconfirmed: names.filter(|name| !self.is_confirmed(encrypted, name)).collect(),
        }
    }

    /// Returns the credentials that may be sent to the ensemble that has this name now, the
    /// narrowest scopes last.
    pub(crate) fn usable_credentials(&self, name: &EnsembleName) -> Vec<EncryptedCredential> {
        // A credential would let a member's snapshot or a daily measurement show another ensemble's
        // znodes.
        if is_temporary(name) {
            return Vec::new();
        }
        let cached = self.credentials.all();
        cached
            .iter()
            .filter(|encrypted| {
                encrypted.credential.scope.covers(name) && self.is_confirmed(encrypted, name)
            })
            .cloned()
            .collect()
    }

    fn is_confirmed(&self, encrypted: &EncryptedCredential, name: &EnsembleName) -> bool {
        // Certificates and an ensemble's own super-user reveal nothing to an impostor.
        let has_password = matches!(encrypted.credential.scheme, Scheme::Digest | Scheme::Sasl);
        let is_ensemble_scoped = matches!(encrypted.credential.scope, Scope::Ensemble(_));
        let Some(observed) = self.state.observed(name) else { return false };
        let is_older = encrypted.confirmed_before.is_some_and(|before| {
            observed.started_at().is_none_or(|started_at| started_at <= before)
        });
        !(has_password || is_ensemble_scoped)
            || is_older
            || encrypted.confirmed_uids.contains(&qualified_uid(name, &observed.uid))
    }

    /// Returns the name and qualified UID of each ensemble in the scope.
    fn ensembles_in(&self, scope: &Scope) -> Vec<(EnsembleName, String)> {
        let statuses = self.state.statuses.statuses();
        statuses
            .iter()
            .filter(|status| scope.covers(&status.name))
            .map(|status| (status.name.clone(), qualified_uid(&status.name, &status.uid)))
            .collect()
    }

    /// Lets a credential be used for an ensemble that appeared after it was added.
    #[boxed]
    pub async fn confirm_credential(
        &self,
        cx: &RequestContext,
        id: &CredentialId,
        ensemble: &str,
    ) -> Result<()> {
        let credential = self.find_credential(cx, id)?;
        cx.authorize_grant(&credential.scope)?;
        let found = self
            .ensembles_in(&credential.scope)
            .into_iter()
            .find(|(name, _)| name.to_string() == ensemble.trim());
        let (name, uid) = found.ok_or_else(|| validate::not_offered(Field::Scope, ensemble))?;
        let mut after = audit_json(&credential);
        after["confirmed_uid"] = uid.as_str().into();
        let intent = AuditIntent::new(cx, AuditAction::AddCredential, self.clock.now())
            .with_ensemble(&name)
            .with_change(Some(audit_json(&credential)), Some(after));
        self.store
            .confirm_credential(validate::id(&id.0, AppError::NoSuchGrant)?, &uid, &intent)
            .await?;
        self.refresh_credentials_after_commit().await;
        Ok(())
    }

    fn find_credential(&self, cx: &RequestContext, id: &CredentialId) -> Result<Credential> {
        cx.authorize_somewhere(Verb::Admin)?;
        let cached = self.credentials.all();
        let found = cached
            .iter()
            .map(|encrypted| &encrypted.credential)
            .find(|credential| credential.id == *id);
        found
            .filter(|credential| cx.rights().may_within(Verb::Admin, &credential.scope))
            .cloned()
            .ok_or_else(not_found)
    }

    /// Stores a credential for the ensembles that are in its scope now. Replaces one with the same
    /// scheme, name and scope.
    #[boxed]
    pub async fn add_credential(
        &self,
        cx: &RequestContext,
        form: &CredentialForm,
        secrets: &Secrets,
    ) -> Result<CredentialId> {
        cx.authorize_somewhere(Verb::Admin)?;
        let credential = parse_form(form)?;
        cx.authorize_grant(&credential.scope)?;
        let password = if credential.scheme.needs_secret() {
            Some(self.encrypt_secret(&credential, secrets)?)
        } else {
            None
        };
        let id = Uuid::now_v7();
        let intent = AuditIntent::new(cx, AuditAction::AddCredential, self.clock.now())
            .with_change(None, Some(audit_json(&credential)));
        let confirmed_uids =
            self.ensembles_in(&credential.scope).into_iter().map(|(_, uid)| uid).collect();
        let encrypted =
            EncryptedCredential { credential, password, confirmed_uids, confirmed_before: None };
        self.store.add_credential(id, &encrypted, &intent).await?;
        self.refresh_credentials_after_commit().await;
        Ok(CredentialId(id.to_string()))
    }

    /// Removes a credential. Sessions that used it are not reused.
    #[boxed]
    pub async fn remove_credential(&self, cx: &RequestContext, id: &CredentialId) -> Result<()> {
        let credential = self.find_credential(cx, id)?;
        let intent = AuditIntent::new(cx, AuditAction::RemoveCredential, self.clock.now())
            .with_change(Some(audit_json(&credential)), None);
        if !self
            .store
            .remove_credential(validate::id(&id.0, AppError::NoSuchGrant)?, &intent)
            .await?
        {
            return Err(not_found());
        }
        self.refresh_credentials_after_commit().await;
        Ok(())
    }

    fn encrypt_secret(&self, credential: &Credential, secrets: &Secrets) -> Result<String> {
        let is_tls = credential.scheme == Scheme::Tls;
        let (field, secret) = if is_tls {
            (Field::Certificates, &secrets.certificates)
        } else {
            (Field::Password, &secrets.password)
        };
        let secret = secret.expose_secret();
        if secret.is_empty() {
            return Err(invalid(field, FieldError::Missing));
        }
        if is_tls {
            Certificates::parse(secret).map_err(|error| invalid(field, FieldError::Pem(error)))?;
        }
        let cipher = self
            .credentials
            .cipher
            .as_ref()
            .ok_or_else(|| invalid(field, FieldError::NoEncryptionKey))?;
        Ok(cipher.encrypt(&(&credential.scope, &credential.user, secret)))
    }
}

/// Prefixes a UID with the ensemble's name. Pods without a StatefulSet use their name as the UID,
/// which may recur in another namespace.
fn qualified_uid(name: &EnsembleName, uid: &Uid) -> String {
    format!("{name}/{uid}")
}

fn not_found() -> Error {
    Error::new(AppError::NoSuchGrant, "could not find a credential")
}

fn parse_form(form: &CredentialForm) -> Result<Credential> {
    let scheme = form
        .kind
        .trim()
        .parse::<Scheme>()
        .map_err(|_| validate::not_offered(Field::Kind, &form.kind))?;
    let verb =
        form.used_for.trim().parse::<Verb>().ok().filter(|verb| Credential::VERBS.contains(verb));
    let verb = verb.ok_or_else(|| validate::not_offered(Field::UsedFor, &form.used_for))?;
    let user = if scheme.needs_secret() {
        validate::name(&form.name)?
    } else {
        scheme.into_str().to_owned()
    };
    // A colon separates the name from the password.
    if user.contains(':') {
        return Err(invalid(Field::Name, FieldError::NoColon));
    }
    let scope = validate::scope(&form.scope)?;
    if scope.path().is_some() {
        return Err(invalid(Field::Scope, FieldError::PathNotAllowed));
    }
    Ok(Credential { id: CredentialId(String::new()), scope, scheme, user, verb })
}

fn audit_json(credential: &Credential) -> Value {
    json!({
        "credential": credential.user,
        "scheme": credential.scheme,
        "scope": credential.scope,
        "used_for": credential.verb,
    })
}
