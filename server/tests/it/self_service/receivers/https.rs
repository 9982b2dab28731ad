//! Notices over HTTPS.

use std::{
    io::{self, BufRead, BufReader, Read, Write},
    net::TcpListener,
    sync::{Arc, mpsc},
    thread,
};

use menagerie_model::alerts::DeliveryError;
use rustls::{
    ServerConfig, ServerConnection, StreamOwned,
    pki_types::{CertificateDer, PrivateKeyDer, pem::PemObject},
};

use crate::support::{authority::Authority, receivers::deliver_override};

/// Starts a chat service. Returns the keys of its receiver, and the bodies that arrive.
fn start_chat(authority: &Authority) -> (String, mpsc::Receiver<String>) {
    let pem = authority.issue_for_loopback();
    let certificate = CertificateDer::from_pem_slice(pem.as_bytes()).unwrap();
    let key = PrivateKeyDer::from_pem_slice(pem.as_bytes()).unwrap();
    let builder = ServerConfig::builder_with_provider(menagerie_core::tls::provider())
        .with_safe_default_protocol_versions()
        .unwrap();
    let config =
        Arc::new(builder.with_no_client_auth().with_single_cert(vec![certificate], key).unwrap());
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let keys = format!("kind = 'slack'\nurl = 'https://{}/'", listener.local_addr().unwrap());
    let (sender, bodies) = mpsc::channel();
    thread::spawn(move || {
        while let Ok((socket, _)) = listener.accept() {
            drop(respond(
                StreamOwned::new(ServerConnection::new(config.clone()).unwrap(), socket),
                &sender,
            ));
        }
    });
    (keys, bodies)
}

fn respond(mut stream: impl Read + Write, bodies: &mpsc::Sender<String>) -> io::Result<()> {
    let mut reader = BufReader::new(&mut stream);
    let mut length = 0;
    for line in reader.by_ref().lines() {
        match line?.as_str() {
            "" => break,
            line => {
                length = line
                    .strip_prefix("content-length: ")
                    .map_or(length, |value| value.parse::<u64>().unwrap())
            }
        }
    }
    drop(bodies.send(io::read_to_string(reader.take(length))?));
    stream.write_all(b"HTTP/1.1 200 OK\r\ncontent-length: 2\r\n\r\nok")?;
    stream.flush()
}

#[tokio::test]
async fn notice_goes_over_https_only_to_a_trusted_certificate() {
    let authority = Authority::new();
    let (trusted, delivered) = start_chat(&authority);
    let (untrusted, leaked) = start_chat(&Authority::new());

    let errors =
        deliver_override(&authority, &[("trusted", trusted), ("untrusted", untrusted)]).await;

    assert_eq!(errors, [None, Some(DeliveryError::Certificate)]);
    let body = delivered.try_recv().unwrap();
    assert!(
        body.contains("/requests/r1|[Emergency override]") && body.contains("Reason: CHG-1"),
        "{body}"
    );
    assert_eq!(leaked.try_recv().ok(), None);
}
