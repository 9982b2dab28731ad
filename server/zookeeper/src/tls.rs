//! Detects and connects to TLS client ports. Such a port doesn't respond to a plaintext four-letter
//! word, so it is identified by the first byte of its response to a `ClientHello`.

use std::{io, net::Ipv4Addr, sync::Arc, time::Duration};

use menagerie_core::tls;
use rustls::{
    ClientConfig, ClientConnection, DigitallySignedStruct, Error, RootCertStore, SignatureScheme,
    client::danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier},
    pki_types::{CertificateDer, ServerName, UnixTime},
};
use tokio::{
    io::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt},
    time::timeout,
};
use tokio_rustls::{TlsConnector, client::TlsStream};

/// The TLS record types for alert and handshake.
const RECORD_TYPES: [u8; 2] = [21, 22];

/// Sends a `ClientHello`, and returns whether the server responds with TLS, or `None` on timeout. A
/// closed connection counts as not TLS.
pub async fn detect(
    mut stream: impl AsyncRead + AsyncWrite + Unpin,
    time_limit: Duration,
) -> Option<bool> {
    let hello = client_hello()?;
    let exchange = async {
        stream.write_all(&hello).await.ok()?;
        stream.flush().await.ok()?;
        stream.read_u8().await.ok()
    };
    timeout(time_limit, exchange)
        .await
        .ok()
        .map(|first| first.is_some_and(|first| RECORD_TYPES.contains(&first)))
}

/// Opens a TLS connection for four-letter words, using the stored certificates if there are any.
///
/// Without them the server isn't verified, just as on a plaintext port. A poll sends no secrets.
pub async fn connect<S: AsyncRead + AsyncWrite + Unpin>(
    stream: S,
    stored: Option<Arc<ClientConfig>>,
) -> io::Result<TlsStream<S>> {
    let anonymous = || {
        tls::client_config()
            .dangerous()
            .with_custom_certificate_verifier(Arc::new(NoVerifier))
            .with_no_client_auth()
    };
    let connector = TlsConnector::from(stored.unwrap_or_else(|| Arc::new(anonymous())));
    connector.connect(ServerName::IpAddress(Ipv4Addr::UNSPECIFIED.into()), stream).await
}

#[derive(Debug)]
struct NoVerifier;

impl ServerCertVerifier for NoVerifier {
    fn verify_server_cert(
        &self,
        _: &CertificateDer<'_>,
        _: &[CertificateDer<'_>],
        _: &ServerName<'_>,
        _: &[u8],
        _: UnixTime,
    ) -> Result<ServerCertVerified, Error> {
        Ok(ServerCertVerified::assertion())
    }

    fn verify_tls12_signature(
        &self,
        _: &[u8],
        _: &CertificateDer<'_>,
        _: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        Ok(HandshakeSignatureValid::assertion())
    }

    fn verify_tls13_signature(
        &self,
        _: &[u8],
        _: &CertificateDer<'_>,
        _: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        Ok(HandshakeSignatureValid::assertion())
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        tls::provider().signature_verification_algorithms.supported_schemes()
    }
}

fn client_hello() -> Option<Vec<u8>> {
    let config =
        tls::client_config().with_root_certificates(RootCertStore::empty()).with_no_client_auth();
    let mut connection =
        ClientConnection::new(Arc::new(config), "zookeeper".try_into().ok()?).ok()?;
    let mut hello = Vec::new();
    connection.write_tls(&mut hello).ok()?;
    Some(hello)
}

#[cfg(test)]
mod tests {
    use tokio::io::duplex;

    use super::*;

    #[tokio::test]
    async fn detect_requires_a_tls_record() {
        for (response, is_tls) in
            [(&[21, 3, 3][..], true), (&[22, 3, 3], true), (b"This ZooKeeper", false), (&[], false)]
        {
            let (client_end, mut server_end) = duplex(4096);
            let server = tokio::spawn(async move {
                let mut hello = [0; 5];
                server_end.read_exact(&mut hello).await.unwrap();
                assert_eq!(hello[..2], [22, 3], "expected a handshake record");
                server_end.write_all(response).await.unwrap();
            });
            assert_eq!(
                detect(client_end, Duration::from_secs(5)).await,
                Some(is_tls),
                "{response:?}"
            );
            server.await.unwrap();
        }
    }
}
