//! Decides whether a session uses TLS, and on which port.
//!
//! TLS is used if the members accept nothing else, or on the secure port if the caller has a client certificate.

use std::sync::Arc;

use menagerie_kubernetes::Tls;
use menagerie_model::{
    EnsembleName, Member,
    access::{Scheme, TlsFault},
};
use menagerie_store::Sealed;
use menagerie_zookeeper::{certificates, certificates::Certificates};
use rustls::ClientConfig;
use secrecy::ExposeSecret;

use crate::Services;

/// The TLS settings for connecting to an ensemble.
#[derive(Default)]
pub(super) struct ByTls {
    way: Option<(u16, Tls)>,
    /// Whether the members accept only TLS.
    is_only: bool,
    /// Whether the session sends passwords.
    has_passwords: bool,
}

impl ByTls {
    pub(super) const fn is_used(&self) -> bool {
        self.way.is_some()
    }

    /// Returns the transports to try, in order. `None` means plaintext.
    ///
    /// A session with passwords never falls back to plaintext, or an attacker who disrupts TLS could read them.
    pub(super) fn ways(&self) -> Vec<Option<(u16, Tls)>> {
        let plain = (!(self.is_only || self.is_used() && self.has_passwords)).then_some(None);
        self.way.clone().map(Some).into_iter().chain(plain).collect()
    }

    /// Returns why the TLS connection failed, if it did.
    pub(super) fn fault(&self) -> Option<TlsFault> {
        let trouble = self.way.as_ref().and_then(|(_, tls)| tls.trouble());
        trouble.and_then(|error| certificates::fault(&error)).or((self.is_only && self.way.is_none()).then_some(TlsFault::NoCertificates))
    }
}

impl Services {
    pub(super) fn by_tls(&self, name: &EnsembleName, own: &[&Sealed]) -> ByTls {
        let Some(observed) = self.present.observed(name) else { return ByTls::default() };
        let row = self.present.board.find(name);
        let members = || row.iter().flat_map(|row| &row.status.members);
        let is_only = members().any(|member| self.is_tls_only(name, member));
        let found_port = members().find_map(|member| self.present.tls_port(name, &member.pod, &member.facts.as_ref()?.uid));
        let sealed = own.iter().find(|sealed| sealed.credential.scheme == Scheme::Tls);
        let certificates = sealed.and_then(|sealed| self.credentials.password(sealed));
        let certificates = certificates.and_then(|text| Certificates::read(text.expose_secret()).ok());
        let beside = observed.startup.secure_port.filter(|_| certificates.as_ref().is_some_and(|certificates| certificates.signs_in));
        let port = if is_only { Some(found_port.unwrap_or(observed.client_port)) } else { beside };
        let has_passwords = own.iter().any(|sealed| sealed.credential.scheme != Scheme::Tls);
        ByTls { is_only, has_passwords, way: port.zip(certificates).map(|(port, certificates)| (port, Tls::new(certificates.config))) }
    }

    /// Returns the ensemble's stored certificates with the narrowest scope. A poll reads no znodes, so it doesn't matter which users they
    /// are for.
    pub fn certificates_for_polls(&self, name: &EnsembleName) -> Option<Arc<ClientConfig>> {
        let usable = self.usable_credentials(name);
        let text = self.credentials.password(usable.iter().rfind(|sealed| sealed.credential.scheme == Scheme::Tls)?)?;
        Certificates::read(text.expose_secret()).ok().map(|certificates| certificates.config)
    }

    /// Returns whether a probe found that the member accepts only TLS.
    pub(super) fn is_tls_only(&self, name: &EnsembleName, member: &Member) -> bool {
        member.facts.as_ref().is_some_and(|facts| self.present.is_tls_only(name, &member.pod, &facts.uid))
    }
}
