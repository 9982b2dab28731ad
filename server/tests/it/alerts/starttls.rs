//! Mail to a relay whose certificate nobody trusts.

use std::{
    io::{self, BufRead, BufReader, Read, Write},
    net::TcpListener,
    sync::{Arc, mpsc},
    thread,
};

use menagerie_core::config::{ReceiverConfig, ReceiverKind};
use menagerie_model::Timestamp;
use menagerie_notify::{Content, Message};
use rustls::{
    ServerConfig, ServerConnection, StreamOwned,
    pki_types::{CertificateDer, PrivateKeyDer, pem::PemObject},
};

use crate::support::{authority::Authority, receivers::receiver};

/// Answers commands until the client asks for TLS or leaves. Reports `transport` for each mail.
fn converse(
    stream: impl Read + Write,
    transport: &'static str,
    mails: &mpsc::Sender<&'static str>,
) -> io::Result<()> {
    let mut stream = BufReader::new(stream);
    loop {
        let Some(line) = stream.by_ref().lines().next() else { return Ok(()) };
        let reply = match line?.split(' ').next().unwrap() {
            "EHLO" => "250-relay\r\n250 STARTTLS\r\n",
            "STARTTLS" => return stream.get_mut().write_all(b"220 ready\r\n"),
            "DATA" => {
                stream.get_mut().write_all(b"354 go on\r\n")?;
                stream.by_ref().lines().map_while(Result::ok).find(|line| line == ".");
                mails.send(transport).unwrap();
                "250 queued\r\n"
            }
            _ => "250 ok\r\n",
        };
        stream.get_mut().write_all(reply.as_bytes())?;
    }
}

#[tokio::test]
async fn mail_without_a_user_stays_encrypted_although_the_certificate_is_unknown() {
    let pem = Authority::new().issue_for_host("another.example");
    let certificate = CertificateDer::from_pem_slice(pem.as_bytes()).unwrap();
    let key = PrivateKeyDer::from_pem_slice(pem.as_bytes()).unwrap();
    let builder = ServerConfig::builder_with_provider(menagerie_core::tls::provider())
        .with_safe_default_protocol_versions()
        .unwrap();
    let config =
        Arc::new(builder.with_no_client_auth().with_single_cert(vec![certificate], key).unwrap());
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let url = format!("smtp://{}", listener.local_addr().unwrap());
    let (sender, mails) = mpsc::channel();
    thread::spawn(move || {
        while let Ok((mut socket, _)) = listener.accept() {
            drop(
                socket
                    .write_all(b"220 relay\r\n")
                    .and_then(|()| converse(&mut socket, "plaintext", &sender)),
            );
            drop(converse(
                StreamOwned::new(ServerConnection::new(config.clone()).unwrap(), socket),
                "TLS",
                &sender,
            ));
        }
    });
    let to = ReceiverConfig {
        from: "menagerie@example.com".into(),
        to: vec!["owners@example.com".into()],
        ..receiver("mail", ReceiverKind::Email, &url)
    };

    let message = Message {
        receiver: &to,
        content: Content::Test,
        origin: "https://menagerie.example".into(),
        now: Timestamp::from_ms(0),
    };

    assert_eq!(message.send().await.error, None);
    assert_eq!(Vec::from_iter(mails.try_iter()), ["TLS"]);
}
