//! Decides whether a session uses TLS, and on which port.
//!
//! TLS is used if the members accept nothing else, or on the secure port if the caller has a client
//! certificate.

use std::sync::Arc;

use menagerie_kubernetes::Tls;
use menagerie_model::{
    EnsembleName, Member,
    access::{Scheme, TlsError},
};
use menagerie_store::EncryptedCredential;
use menagerie_zookeeper::certificates::{self, Certificates};
use rustls::ClientConfig;
use secrecy::ExposeSecret;

use super::SessionService;

/// The TLS settings for connecting to an ensemble.
#[derive(Default)]
pub(super) struct TlsPolicy {
    endpoint: Option<(u16, Tls)>,
    /// Whether the members accept only TLS.
    is_required: bool,
    /// Whether the session sends passwords.
    pub has_passwords: bool,
}

impl TlsPolicy {
    pub(super) fn for_passwords() -> Self {
        Self { has_passwords: true, ..Self::default() }
    }

    pub(super) const fn is_used(&self) -> bool {
        self.endpoint.is_some()
    }

    /// Returns the transports to try, in order. `None` means plaintext.
    ///
    /// A session with passwords never falls back to plaintext, or an attacker who disrupts TLS
    /// could read them.
    pub(super) fn transports(&self) -> Vec<Option<(u16, Tls)>> {
        let mut transports = Vec::new();
        if self.is_used() {
            transports.push(self.endpoint.clone());
        }
        let protects_passwords = self.is_used() && self.has_passwords;
        if !self.is_required && !protects_passwords {
            transports.push(None);
        }
        transports
    }

    /// Returns why the TLS connection failed, if it did.
    pub(super) fn error(&self) -> Option<TlsError> {
        match &self.endpoint {
            Some((_, tls)) => certificates::classify_error(&tls.last_error()?),
            None if self.is_required => Some(TlsError::NoCertificates),
            None => None,
        }
    }
}

impl SessionService {
    pub(super) fn tls_policy(
        &self,
        name: &EnsembleName,
        credentials: &[&EncryptedCredential],
    ) -> TlsPolicy {
        let Some(observed) = self.state.observed(name) else { return TlsPolicy::default() };
        let row = self.state.statuses.find(name);
        let mut members = row.iter().flat_map(|row| &row.status.members);
        let is_required = self.requires_tls(name);
        let found_port = members
            .find_map(|member| self.state.tls_port(name, &member.pod, &member.facts.as_ref()?.uid));
        let encrypted =
            credentials.iter().find(|encrypted| encrypted.credential.scheme == Scheme::Tls);
        let certificates =
            encrypted.and_then(|encrypted| self.access.credentials().password(encrypted));
        let certificates =
            certificates.and_then(|text| Certificates::parse(text.expose_secret()).ok());
        let has_client_certificate =
            certificates.as_ref().is_some_and(|certificates| certificates.has_client_certificate);
        let port = if is_required {
            Some(found_port.unwrap_or(observed.client_port))
        } else if has_client_certificate {
            observed.startup.secure_port
        } else {
            None
        };
        let has_passwords =
            credentials.iter().any(|encrypted| encrypted.credential.scheme != Scheme::Tls);
        TlsPolicy {
            is_required,
            has_passwords,
            endpoint: port
                .zip(certificates)
                .map(|(port, certificates)| (port, Tls::new(certificates.config))),
        }
    }

    /// Returns whether the members accept only TLS, and sessions need a stored certificate for it.
    pub(super) fn requires_tls(&self, name: &EnsembleName) -> bool {
        let Some((observed, row)) = self.state.observed(name).zip(self.state.statuses.find(name))
        else {
            return false;
        };
        // Menagerie knows the CA of the ensembles to which it gave TLS.
        observed.startup.security.is_none()
            && row.status.members.iter().any(|member| self.is_tls_only(name, member))
    }

    /// Returns the ensemble's stored certificates with the narrowest scope. A poll reads no znodes,
    /// so it doesn't matter which users they are for.
    pub fn certificates_for_polls(&self, name: &EnsembleName) -> Option<Arc<ClientConfig>> {
        let usable = self.access.usable_credentials(name);
        let narrowest =
            usable.iter().rfind(|encrypted| encrypted.credential.scheme == Scheme::Tls)?;
        let text = self.access.credentials().password(narrowest)?;
        Certificates::parse(text.expose_secret()).ok().map(|certificates| certificates.config)
    }

    /// Returns whether a probe found that the member accepts only TLS.
    pub(super) fn is_tls_only(&self, name: &EnsembleName, member: &Member) -> bool {
        member
            .facts
            .as_ref()
            .is_some_and(|facts| self.state.is_tls_only(name, &member.pod, &facts.uid))
    }
}
