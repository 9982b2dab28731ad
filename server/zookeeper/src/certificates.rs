//! Parses pasted PEM text for TLS ensembles: trusted CAs, and optionally a client certificate with its key.

mod trust;

use std::sync::Arc;

use menagerie_model::access::{PemFault, TlsFault};
use rustls::{
    AlertDescription, CertificateError, ClientConfig, Error,
    crypto::{CryptoProvider, ring},
    pki_types::{
        CertificateDer, PrivateKeyDer,
        pem::{self, PemObject},
    },
    sign::{CertifiedKey, SingleCertAndKey},
};

use self::trust::Trust;

/// The TLS client settings for an ensemble.
#[derive(Clone, Debug)]
pub struct Certificates {
    pub config: Arc<ClientConfig>,
    pub signs_in: bool,
}

impl Certificates {
    /// Parses PEM blocks in any order, ignoring the text between them.
    pub fn read(text: &str) -> Result<Self, PemFault> {
        let provider = Arc::new(ring::default_provider());
        let mut given: Vec<CertificateDer<'static>> = CertificateDer::pem_slice_iter(text.as_bytes()).filter_map(Result::ok).collect();
        let own = match own_key(text)? {
            Some(key) => Some(own(&provider, key, &mut given)?),
            None => None,
        };
        let trust = Trust::new(provider, given).ok_or(PemFault::NoAuthority)?;
        let config = ClientConfig::builder().dangerous().with_custom_certificate_verifier(Arc::new(trust));
        let signs_in = own.is_some();
        let config = match own {
            Some(own) => config.with_client_cert_resolver(Arc::new(SingleCertAndKey::from(own))),
            None => config.with_no_client_auth(),
        };
        Ok(Self { config: Arc::new(config), signs_in })
    }
}

fn own_key(text: &str) -> Result<Option<PrivateKeyDer<'static>>, PemFault> {
    match PrivateKeyDer::from_pem_slice(text.as_bytes()) {
        Ok(_) if text.contains("Proc-Type: 4,ENCRYPTED") => Err(PemFault::EncryptedKey),
        Ok(key) => Ok(Some(key)),
        Err(pem::Error::NoItemsFound) if text.contains("BEGIN ENCRYPTED PRIVATE KEY") => Err(PemFault::EncryptedKey),
        Err(pem::Error::NoItemsFound) => Ok(None),
        Err(_) => Err(PemFault::BadKey),
    }
}

/// Removes the certificate that matches the key, so that it isn't trusted as a CA. The others are sent as its chain.
fn own(provider: &CryptoProvider, key: PrivateKeyDer<'static>, given: &mut Vec<CertificateDer<'static>>) -> Result<CertifiedKey, PemFault> {
    let key = provider.key_provider.load_private_key(key).map_err(|_| PemFault::BadKey)?;
    let belongs = |one: &CertificateDer<'static>| CertifiedKey::new(vec![one.clone()], key.clone()).keys_match().is_ok();
    let place = given.iter().position(belongs).ok_or(PemFault::OtherKey)?;
    let mut chain = vec![given.remove(place)];
    chain.extend(given.iter().cloned());
    Ok(CertifiedKey::new(chain, key))
}

/// Classifies a handshake error that a user can fix.
pub fn fault(error: &Error) -> Option<TlsFault> {
    match error {
        Error::InvalidCertificate(
            CertificateError::Expired
            | CertificateError::ExpiredContext { .. }
            | CertificateError::NotValidYet
            | CertificateError::NotValidYetContext { .. },
        ) => Some(TlsFault::Expired),
        Error::InvalidCertificate(_) => Some(TlsFault::Untrusted),
        Error::AlertReceived(
            AlertDescription::BadCertificate
            | AlertDescription::CertificateRequired
            | AlertDescription::CertificateUnknown
            | AlertDescription::CertificateExpired
            | AlertDescription::CertificateRevoked
            | AlertDescription::UnsupportedCertificate
            | AlertDescription::UnknownCA
            | AlertDescription::AccessDenied
            | AlertDescription::HandshakeFailure,
        ) => Some(TlsFault::Refused),
        _ => None,
    }
}

#[cfg(test)]
mod tests;
