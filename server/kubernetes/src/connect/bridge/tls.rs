use std::{io, net::Ipv4Addr, sync::Arc};

use parking_lot::Mutex;
use rustls::{ClientConfig, Error, pki_types::ServerName};
use tokio::{io::copy_bidirectional, net::TcpStream};
use tokio_rustls::TlsConnector;

use crate::MemberStream;

/// The TLS client configuration for a member, and the last TLS error.
#[derive(Clone, Debug)]
pub struct Tls {
    config: Arc<ClientConfig>,
    last_error: Arc<Mutex<Option<Error>>>,
}

impl Tls {
    pub fn new(config: Arc<ClientConfig>) -> Self {
        Self { config, last_error: Arc::default() }
    }

    /// Returns the last TLS protocol error.
    pub fn last_error(&self) -> Option<Error> {
        self.last_error.lock().clone()
    }

    pub(super) async fn proxy(&self, client: &mut TcpStream, member: Box<dyn MemberStream>) {
        // Members are located through Kubernetes, so there is no host name.
        let server_name = ServerName::IpAddress(Ipv4Addr::UNSPECIFIED.into());
        let transfer = async {
            let mut member = TlsConnector::from(self.config.clone()).connect(server_name, member).await?;
            copy_bidirectional(client, &mut member).await
        };
        if let Err(error) = transfer.await {
            self.record_error(&error);
        }
    }

    fn record_error(&self, error: &io::Error) {
        let tls_error = error.get_ref().and_then(|cause| cause.downcast_ref::<Error>());
        if let Some(tls_error) = tls_error {
            *self.last_error.lock() = Some(tls_error.clone());
        }
    }
}
