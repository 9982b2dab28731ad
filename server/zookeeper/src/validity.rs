//! Reads the validity period of a member's certificate. The handshake is then aborted, so the
//! server is never trusted and no data is sent.

use std::{
    sync::{Arc, OnceLock},
    time::Duration,
};

use menagerie_core::tls;
use menagerie_model::{Timestamp, ensemble::diagnostics::Validity};
use rustls::{
    CertificateError, DigitallySignedStruct, Error, SignatureScheme,
    client::danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier},
    pki_types::{CertificateDer, ServerName, UnixTime},
};
use tokio::{
    io::{AsyncRead, AsyncWrite},
    time::timeout,
};
use tokio_rustls::TlsConnector;
use x509_cert::{Certificate, der::Decode, time::Time};

/// Returns the validity period of the port's certificate, or `None` if it presents none in time.
pub async fn fetch(
    stream: impl AsyncRead + AsyncWrite + Unpin,
    time_limit: Duration,
) -> Option<Validity> {
    let verifier = Arc::new(RecordingVerifier::default());
    let config = tls::client_config()
        .dangerous()
        .with_custom_certificate_verifier(verifier.clone())
        .with_no_client_auth();
    drop(
        timeout(
            time_limit,
            TlsConnector::from(Arc::new(config)).connect("zookeeper".try_into().ok()?, stream),
        )
        .await,
    );
    verifier.0.get().copied().flatten()
}

/// A verifier that records a certificate's validity period, then rejects it.
#[derive(Debug, Default)]
struct RecordingVerifier(OnceLock<Option<Validity>>);

const REFUSED: Error = Error::InvalidCertificate(CertificateError::ApplicationVerificationFailure);

impl ServerCertVerifier for RecordingVerifier {
    fn verify_server_cert(
        &self,
        end_entity: &CertificateDer<'_>,
        _: &[CertificateDer<'_>],
        _: &ServerName<'_>,
        _: &[u8],
        _: UnixTime,
    ) -> Result<ServerCertVerified, Error> {
        let to_timestamp = |time: Time| {
            Some(Timestamp::from_ms(time.to_unix_duration().as_millis().try_into().ok()?))
        };
        self.0.get_or_init(|| {
            let validity =
                Certificate::from_der(end_entity).ok()?.tbs_certificate().validity().to_owned();
            Some(Validity {
                from: to_timestamp(validity.not_before)?,
                until: to_timestamp(validity.not_after)?,
            })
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
        tls::provider().signature_verification_algorithms.supported_schemes()
    }
}
