//! Credentials for ensembles whose ACLs require authentication.
//!
//! An administrator of a scope manages its credentials. Passwords are stored encrypted, and decrypted only to start a session.

use std::sync::Arc;

use menagerie_core::{
    context::OpContext,
    error::{Error, Result},
    seal::Seal,
};
use menagerie_model::{
    EnsembleName,
    access::{Credential, CredentialForm, CredentialId, CredentialRow, CredentialsPage, Scheme, Scope, Verb},
    action::create::{Field, FieldFault},
    audit::AuditAction,
    error::AppError,
};
use menagerie_store::{AuditIntent, Sealed};
use menagerie_zookeeper::certificates::Certificates;
use secrecy::{ExposeSecret, SecretString};
use serde::Deserialize;
use serde_json::{Value, json};
use tokio::sync::watch;
use uuid::Uuid;

use super::{super::operation::invalid, Services, check};

/// The secret part of a credential form. Only one of the fields is used.
#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub struct Secrets {
    pub password: SecretString,
    /// PEM certificates with a private key.
    pub certificates: SecretString,
}

/// A cache of the fleet's credentials, with the cipher for their passwords if an encryption key is configured.
pub struct Credentials {
    known: watch::Sender<Arc<Vec<Sealed>>>,
    seal: Option<Seal>,
}

impl Credentials {
    pub fn new(key: Option<&SecretString>) -> Self {
        Self { known: watch::Sender::default(), seal: key.map(Seal::of) }
    }

    pub fn known(&self) -> Arc<Vec<Sealed>> {
        self.known.borrow().clone()
    }

    /// Decrypts a credential's password or certificates.
    ///
    /// Returns `None` if another key encrypted them, or if the ciphertext was moved to a row with another scope or user.
    pub fn password(&self, sealed: &Sealed) -> Option<SecretString> {
        let (scope, user, password) = self.seal.as_ref()?.open::<(Scope, String, String)>(sealed.password.as_deref()?)?;
        (scope == sealed.credential.scope && user == sealed.credential.user).then(|| password.into())
    }
}

impl Services {
    /// Reloads the credentials. This replica's changes apply immediately, another replica's at the next periodic refresh.
    pub async fn refresh_credentials(&self) -> Result<()> {
        self.credentials.known.send_replace(Arc::new(self.store.credentials().await?));
        Ok(())
    }

    /// Loads the credentials page.
    pub fn get_credentials(&self, cx: &OpContext) -> Result<CredentialsPage> {
        let keeps_passwords = self.credentials.seal.is_some();
        Ok(CredentialsPage {
            rows: self.list_credentials(cx)?,
            scopes: self.scopes_for(cx, Verb::View),
            keeps_passwords,
            now: self.clock.now(),
        })
    }

    /// Lists the credentials within the scopes that the caller administers.
    pub fn list_credentials(&self, cx: &OpContext) -> Result<Vec<CredentialRow>> {
        cx.authorize_somewhere(Verb::Admin)?;
        let rights = cx.rights();
        let known = self.credentials.known();
        let own = known.iter().filter(|sealed| rights.may_within(Verb::Admin, &sealed.credential.scope));
        let row = |sealed: &Sealed| {
            let names = self.ensembles_in(&sealed.credential.scope).into_iter().map(|(name, _)| name);
            CredentialRow {
                credential: sealed.credential.clone(),
                unconfirmed: names.filter(|name| !self.is_confirmed(sealed, name)).collect(),
            }
        };
        Ok(own.map(row).collect())
    }

    /// Returns the credentials that may be sent to the ensemble that has this name now, the narrowest scopes last.
    pub(crate) fn usable_credentials(&self, name: &EnsembleName) -> Vec<Sealed> {
        let known = self.credentials.known();
        known.iter().filter(|sealed| sealed.credential.scope.covers(name) && self.is_confirmed(sealed, name)).cloned().collect()
    }

    fn is_confirmed(&self, sealed: &Sealed, name: &EnsembleName) -> bool {
        // Certificates and an ensemble's own super-user reveal nothing to an impostor.
        let has_password = matches!(sealed.credential.scheme, Scheme::Digest | Scheme::Sasl);
        let is_for_one = matches!(sealed.credential.scope, Scope::Ensemble(_));
        let Some(observed) = self.present.observed(name) else { return false };
        let is_older = sealed.confirmed_before.is_some_and(|before| observed.began_at().is_none_or(|began_at| began_at <= before));
        !(has_password || is_for_one) || is_older || sealed.confirmed_uids.contains(&qualified(name, &observed.uid))
    }

    /// Returns names and qualified UIDs.
    fn ensembles_in(&self, scope: &Scope) -> Vec<(EnsembleName, String)> {
        let statuses = self.present.board.statuses();
        statuses
            .iter()
            .filter(|status| scope.covers(&status.name))
            .map(|status| (status.name.clone(), qualified(&status.name, &status.uid)))
            .collect()
    }

    /// Lets a credential be used for an ensemble that appeared after it was added.
    pub async fn confirm_credential(&self, cx: &OpContext, id: &CredentialId, ensemble: &str) -> Result<()> {
        let credential = self.find_credential(cx, id)?;
        let found = self.ensembles_in(&credential.scope).into_iter().find(|(name, _)| name.to_string() == ensemble.trim());
        let (name, uid) = found.ok_or_else(|| check::not_offered(Field::Scope, ensemble))?;
        let mut after = told(&credential);
        after["confirmed_uid"] = uid.as_str().into();
        let intent =
            AuditIntent::new(cx, AuditAction::AddCredential, self.clock.now()).on(&name).changing(Some(told(&credential)), Some(after));
        self.store.confirm_credential(check::id(&id.0, AppError::NoSuchGrant)?, &uid, &intent).await?;
        self.refresh_credentials().await
    }

    fn find_credential(&self, cx: &OpContext, id: &CredentialId) -> Result<Credential> {
        cx.authorize_somewhere(Verb::Admin)?;
        let known = self.credentials.known();
        let found = known.iter().map(|sealed| &sealed.credential).find(|credential| credential.id == *id);
        found.filter(|credential| cx.rights().may_within(Verb::Admin, &credential.scope)).cloned().ok_or_else(missing)
    }

    /// Stores a credential for the ensembles that are in its scope now. Replaces one with the same scheme, name and scope.
    pub async fn add_credential(&self, cx: &OpContext, form: &CredentialForm, typed: &Secrets) -> Result<CredentialId> {
        cx.authorize_somewhere(Verb::Admin)?;
        let credential = read(form)?;
        cx.authorize_within(Verb::Admin, &credential.scope)?;
        let password = if credential.scheme.is_typed() { Some(self.closed(&credential, typed)?) } else { None };
        let id = Uuid::now_v7();
        let intent = AuditIntent::new(cx, AuditAction::AddCredential, self.clock.now()).changing(None, Some(told(&credential)));
        let confirmed_uids = self.ensembles_in(&credential.scope).into_iter().map(|(_, uid)| uid).collect();
        self.store.add_credential(id, &Sealed { credential, password, confirmed_uids, confirmed_before: None }, &intent).await?;
        self.refresh_credentials().await?;
        Ok(CredentialId(id.to_string()))
    }

    /// Removes a credential. Sessions that used it are not reused.
    pub async fn remove_credential(&self, cx: &OpContext, id: &CredentialId) -> Result<()> {
        let credential = self.find_credential(cx, id)?;
        let intent = AuditIntent::new(cx, AuditAction::RemoveCredential, self.clock.now()).changing(Some(told(&credential)), None);
        if !self.store.remove_credential(check::id(&id.0, AppError::NoSuchGrant)?, &intent).await? {
            return Err(missing());
        }
        self.refresh_credentials().await
    }

    fn closed(&self, credential: &Credential, typed: &Secrets) -> Result<String> {
        let is_tls = credential.scheme == Scheme::Tls;
        let (field, secret) = if is_tls { (Field::Certificates, &typed.certificates) } else { (Field::Password, &typed.password) };
        let secret = secret.expose_secret();
        if secret.is_empty() {
            return Err(invalid(field, FieldFault::Missing));
        }
        if is_tls {
            Certificates::read(secret).map_err(|fault| invalid(field, FieldFault::Pem(fault)))?;
        }
        let seal = self.credentials.seal.as_ref().ok_or_else(|| invalid(field, FieldFault::NoEncryptionKey))?;
        Ok(seal.close(&(&credential.scope, &credential.user, secret)))
    }
}

/// Prefixes a UID with the ensemble's name. Pods without a StatefulSet use their name as the UID, which may recur in another namespace.
fn qualified(name: &EnsembleName, uid: &str) -> String {
    format!("{name}/{uid}")
}

fn missing() -> Error {
    Error::new(AppError::NoSuchGrant, "could not find a credential")
}

fn read(form: &CredentialForm) -> Result<Credential> {
    let scheme = Scheme::from_key(form.kind.trim()).ok_or_else(|| check::not_offered(Field::Kind, &form.kind))?;
    let verb = Verb::from_key(form.used_for.trim()).filter(|verb| Credential::VERBS.contains(verb));
    let verb = verb.ok_or_else(|| check::not_offered(Field::UsedFor, &form.used_for))?;
    let user = if scheme.is_typed() { check::name(&form.name)? } else { scheme.key().to_owned() };
    // A colon separates the name from the password.
    if user.contains(':') {
        return Err(invalid(Field::Name, FieldFault::NoColon));
    }
    let scope = check::scope(&form.scope)?;
    if scope.path().is_some() {
        return Err(invalid(Field::Scope, FieldFault::WholeEnsembles));
    }
    Ok(Credential { id: CredentialId(String::new()), scope, scheme, user, verb })
}

fn told(credential: &Credential) -> Value {
    json!({ "credential": credential.user, "scheme": credential.scheme, "scope": credential.scope, "used_for": credential.verb })
}
