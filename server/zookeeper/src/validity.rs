//! Reads the validity period of a member's certificate. The handshake is then aborted, so the server is never trusted and no data is sent.

use std::{
    sync::{Arc, OnceLock},
    time::Duration,
};

use menagerie_model::{Timestamp, ensemble::survey::Validity};
use rustls::{
    CertificateError, ClientConfig, DigitallySignedStruct, Error, SignatureScheme,
    client::danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier},
    crypto::ring,
    pki_types::{CertificateDer, ServerName, UnixTime},
};
use tokio::{
    io::{AsyncRead, AsyncWrite},
    time::timeout,
};
use tokio_rustls::TlsConnector;
use x509_cert::{Certificate, der::Decode, time::Time};

/// Returns the validity period of the port's certificate, or `None` if it presents none in time.
pub async fn shown(stream: impl AsyncRead + AsyncWrite + Unpin, limit: Duration) -> Option<Validity> {
    let reader = Arc::new(Reader::default());
    let config = ClientConfig::builder().dangerous().with_custom_certificate_verifier(reader.clone()).with_no_client_auth();
    drop(timeout(limit, TlsConnector::from(Arc::new(config)).connect("zookeeper".try_into().ok()?, stream)).await);
    reader.0.get().copied().flatten()
}

/// A verifier that records a certificate's validity period, then rejects it.
#[derive(Debug, Default)]
struct Reader(OnceLock<Option<Validity>>);

const REFUSED: Error = Error::InvalidCertificate(CertificateError::ApplicationVerificationFailure);

impl ServerCertVerifier for Reader {
    fn verify_server_cert(
        &self,
        own: &CertificateDer<'_>,
        _: &[CertificateDer<'_>],
        _: &ServerName<'_>,
        _: &[u8],
        _: UnixTime,
    ) -> Result<ServerCertVerified, Error> {
        let moment = |time: Time| Some(Timestamp::from_ms(time.to_unix_duration().as_millis().try_into().ok()?));
        self.0.get_or_init(|| {
            let validity = Certificate::from_der(own).ok()?.tbs_certificate.validity;
            Some(Validity { from: moment(validity.not_before)?, until: moment(validity.not_after)? })
        });
        Err(REFUSED)
    }

    fn verify_tls12_signature(
        &self,
        _: &[u8],
        _: &CertificateDer<'_>,
        _: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        Err(REFUSED)
    }

    fn verify_tls13_signature(
        &self,
        _: &[u8],
        _: &CertificateDer<'_>,
        _: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        Err(REFUSED)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        ring::default_provider().signature_verification_algorithms.supported_schemes()
    }
}
