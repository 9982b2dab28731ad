//! Selects the credentials that a caller may use.

use menagerie_model::{
    EnsembleName, Verb,
    access::{Credential, Rights, Scheme, Scope},
    ensemble::driver::DriverKind,
    znodes::ZnodePath,
};
use menagerie_store::EncryptedCredential;
use secrecy::SecretString;

use super::SessionService;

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
}
