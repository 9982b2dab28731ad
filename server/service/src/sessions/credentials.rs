//! Selects the credentials that a caller may use, and reads their passwords.

use std::time::Duration;

use menagerie_core::error::{LogError, Result};
use menagerie_kubernetes::{Cluster, LiveLogin, WriteError};
use menagerie_model::{
    EnsembleName, Verb,
    access::{Credential, Rights, Scheme, Scope},
    ensemble::driver::DriverKind,
    znodes::ZnodePath,
};
use menagerie_store::EncryptedCredential;
use menagerie_zookeeper::{login, session::Hosts};
use secrecy::SecretString;
use tokio::time::timeout;
use tracing::warn;

use super::{Login, SessionService};

/// Leaves most of the time for opening a session to the session itself.
const LOGIN_CHECK_TIMEOUT: Duration = Duration::from_secs(1);

impl SessionService {
    pub(super) fn select_credentials<'a>(
        &self,
        usable: &'a [EncryptedCredential],
        rights: &Rights,
        name: &EnsembleName,
        path: &ZnodePath,
    ) -> Vec<&'a EncryptedCredential> {
        let has_super =
            self.state.observed(name).is_some_and(|observed| observed.super_secret.is_some());
        let mut selected: Vec<&EncryptedCredential> = usable
            .iter()
            .filter(|encrypted| encrypted.credential.applies_to(rights, name, path))
            .collect();
        if !has_super {
            selected.retain(|encrypted| {
                let credential = &encrypted.credential;
                credential.scheme != Scheme::Super || self.is_platform_user(name, credential)
            });
        }
        // A session supports one SASL identity and one client certificate. Use those with the
        // narrowest scope.
        for scheme in [Scheme::Sasl, Scheme::Tls] {
            let has_scheme =
                |encrypted: &&EncryptedCredential| encrypted.credential.scheme == scheme;
            let narrowest = selected
                .iter()
                .copied()
                .rfind(has_scheme)
                .map(|encrypted| &encrypted.credential.id);
            selected.retain(|encrypted| {
                !has_scheme(encrypted) || Some(&encrypted.credential.id) == narrowest
            });
        }
        selected
    }

    /// Returns the user names of the digest credentials that also cover ensembles which the caller
    /// has no permission to change.
    ///
    /// Their hashes must stay hidden: a znode created with `auth::cdrwa` gets them, and a weak
    /// password can be guessed from its hash.
    pub(crate) fn users_of_wider_credentials(
        &self,
        rights: &Rights,
        name: &EnsembleName,
    ) -> Vec<String> {
        let credentials =
            self.access.usable_credentials(name).into_iter().map(|encrypted| encrypted.credential);
        credentials
            .filter(|credential| credential.scheme == Scheme::Digest)
            .filter(|credential| !matches!(credential.scope, Scope::Ensemble(_)))
            .filter(|credential| !rights.may_within(Verb::ZnodeWrite, &credential.scope))
            .map(|credential| credential.user)
            .collect()
    }

    /// Returns the caller's credentials that an AdminServer accepts.
    pub(crate) async fn digest_logins(
        &self,
        rights: &Rights,
        name: &EnsembleName,
    ) -> Vec<(Credential, SecretString)> {
        let usable = self.access.usable_credentials(name);
        let selected: Vec<&EncryptedCredential> = usable
            .iter()
            .filter(|encrypted| encrypted.credential.applies_to(rights, name, &ZnodePath::root()))
            .filter(|encrypted| {
                matches!(encrypted.credential.scheme, Scheme::Digest | Scheme::Super)
            })
            .collect();
        self.logins(name, &selected).await
    }

    /// Pairs credentials with their passwords. A credential whose password can't be read is
    /// skipped, and logged by name to explain the missing access.
    pub(super) async fn logins(
        &self,
        name: &EnsembleName,
        selected: &[&EncryptedCredential],
    ) -> Vec<(Credential, SecretString)> {
        let mut logins = Vec::with_capacity(selected.len());
        for encrypted in selected {
            let credential = &encrypted.credential;
            let password = match credential.scheme {
                Scheme::Super if self.is_platform_user(name, credential) => continue,
                Scheme::Super => self.super_password(name).await,
                Scheme::Digest | Scheme::Sasl | Scheme::Tls => {
                    self.access.credentials().password(encrypted)
                }
            };
            match password {
                Some(password) => logins.push((credential.clone(), password)),
                None => {
                    warn!(
                        ensemble = %name,
                        credential = credential.user,
                        scope = %credential.scope,
                        "could not read the password of a credential"
                    )
                }
            }
        }
        logins
    }

    /// Returns whether the credential stands for the SASL user of OpenSaola's package.
    ///
    /// It must name the ensemble. A wider one was added for Menagerie's own ensembles, and must not
    /// grant more than that.
    pub(super) fn is_platform_user(&self, name: &EnsembleName, credential: &Credential) -> bool {
        credential.scheme == Scheme::Super
            && matches!(credential.scope, Scope::Ensemble(_))
            && self
                .state
                .observed(name)
                .is_some_and(|observed| observed.driver == DriverKind::OpenSaola)
    }

    /// Returns `None` if a member refuses the login. That would cost the session, and with it the
    /// znodes that anyone may read.
    pub(super) async fn login_of_middleware(
        &self,
        name: &EnsembleName,
        credential: &Credential,
        hosts: &Hosts,
    ) -> Option<Login> {
        let live = self
            .platform_login(&*self.clusters.find(&name.cluster)?, name)
            .await
            .ok_or_debug("could not read the platform's login")?;
        let result = timeout(
            LOGIN_CHECK_TIMEOUT,
            login::first_accepts_sasl(hosts, &live.user, &live.password),
        )
        .await;
        if result == Ok(Some(false)) {
            return None;
        }
        let credential = Credential { scheme: Scheme::Sasl, user: live.user, ..credential.clone() };
        Some((credential, live.password))
    }

    pub(super) async fn super_password(&self, name: &EnsembleName) -> Option<SecretString> {
        let secret = self.state.observed(name)?.super_secret.clone()?;
        self.clusters
            .find(&name.cluster)?
            .read_super_secret(&name.namespace, &secret)
            .await
            .ok_or_debug("could not read the superuser's Secret")
    }

    /// Fetches the user from the ensemble's `Middleware`.
    pub async fn platform_login(
        &self,
        cluster: &Cluster,
        name: &EnsembleName,
    ) -> Result<LiveLogin, WriteError> {
        let gone = || WriteError::NotFound { object: format!("Middleware {}", name.name) };
        let (status, observed) = self.lookup.ensemble_state(name).map_err(|_| gone())?;
        cluster
            .fetch_login(
                &name.namespace,
                &observed.size.as_ref().ok_or_else(gone)?.name,
                &status.uid,
            )
            .await
    }
}
