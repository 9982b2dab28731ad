//! Reads the passwords of credentials, from Postgres or from Kubernetes.

use std::time::Duration;

use menagerie_core::error::{LogError, Result};
use menagerie_kubernetes::{Cluster, LiveLogin, WriteError};
use menagerie_model::{
    EnsembleName,
    access::{Credential, Scheme},
};
use menagerie_store::EncryptedCredential;
use menagerie_zookeeper::{login, session::Hosts};
use secrecy::SecretString;
use tokio::time::timeout;
use tracing::warn;

use super::{Login, SessionService};
use crate::boxed;

/// Leaves most of the time for opening a session to the session itself.
const LOGIN_CHECK_TIMEOUT: Duration = Duration::from_secs(1);

impl SessionService {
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
    #[boxed]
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
