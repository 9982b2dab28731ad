//! Parses pasted PEM text for TLS ensembles: trusted CAs, and optionally a client certificate with
//! its key.

mod verifier;

use std::sync::Arc;

use menagerie_core::tls;
use menagerie_model::access::{PemError, TlsError};
use rustls::{
    AlertDescription, CertificateError, ClientConfig, Error,
    crypto::CryptoProvider,
    pki_types::{
        CertificateDer, PrivateKeyDer,
        pem::{self, PemObject},
    },
    sign::{CertifiedKey, SingleCertAndKey},
};

use self::verifier::ServerVerifier;

/// The TLS client settings for an ensemble.
#[derive(Clone, Debug)]
pub struct Certificates {
    pub config: Arc<ClientConfig>,
    pub has_client_certificate: bool,
}

impl Certificates {
    /// Parses PEM blocks in any order, ignoring the text between them.
    pub fn parse(text: &str) -> Result<Self, PemError> {
        let provider = tls::provider();
        let mut certificates: Vec<CertificateDer<'static>> =
            CertificateDer::pem_slice_iter(text.as_bytes()).filter_map(Result::ok).collect();
        let identity = match parse_key(text)? {
            Some(key) => Some(take_client_identity(&provider, key, &mut certificates)?),
            None => None,
        };
        let verifier = ServerVerifier::new(provider, certificates).ok_or(PemError::NoAuthority)?;
        let config =
            tls::client_config().dangerous().with_custom_certificate_verifier(Arc::new(verifier));
        let has_client_certificate = identity.is_some();
        let config = match identity {
            Some(identity) => {
                config.with_client_cert_resolver(Arc::new(SingleCertAndKey::from(identity)))
            }
            None => config.with_no_client_auth(),
        };
        Ok(Self { config: Arc::new(config), has_client_certificate })
    }
}

fn parse_key(text: &str) -> Result<Option<PrivateKeyDer<'static>>, PemError> {
    match PrivateKeyDer::from_pem_slice(text.as_bytes()) {
        Ok(_) if text.contains("Proc-Type: 4,ENCRYPTED") => Err(PemError::EncryptedKey),
        Ok(key) => Ok(Some(key)),
        Err(pem::Error::NoItemsFound) if text.contains("BEGIN ENCRYPTED PRIVATE KEY") => {
            Err(PemError::EncryptedKey)
        }
        Err(pem::Error::NoItemsFound) => Ok(None),
        Err(_) => Err(PemError::BadKey),
    }
}

/// Removes the certificate that matches the key, so that it isn't trusted as a CA. The others are
/// sent as its chain.
fn take_client_identity(
    provider: &CryptoProvider,
    key: PrivateKeyDer<'static>,
    certificates: &mut Vec<CertificateDer<'static>>,
) -> Result<CertifiedKey, PemError> {
    let key = provider.key_provider.load_private_key(key).map_err(|_| PemError::BadKey)?;
    let matches_key = |certificate: &CertificateDer<'static>| {
        CertifiedKey::new(vec![certificate.clone()], key.clone()).keys_match().is_ok()
    };
    let index = certificates.iter().position(matches_key).ok_or(PemError::OtherKey)?;
    let mut chain = vec![certificates.remove(index)];
    chain.extend(certificates.iter().cloned());
    Ok(CertifiedKey::new(chain, key))
}

/// Classifies a handshake error that a user can fix.
pub fn classify_error(error: &Error) -> Option<TlsError> {
    match error {
        Error::InvalidCertificate(
            CertificateError::Expired
            | CertificateError::ExpiredContext { .. }
            | CertificateError::NotValidYet
            | CertificateError::NotValidYetContext { .. },
        ) => Some(TlsError::Expired),
        Error::InvalidCertificate(_) => Some(TlsError::Untrusted),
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
        ) => Some(TlsError::Refused),
        _ => None,
    }
}

#[cfg(test)]
mod tests;
