use std::{
    io,
    net::Ipv4Addr,
    sync::{Arc, Mutex, PoisonError},
};

use rustls::{ClientConfig, Error, pki_types::ServerName};
use tokio::{io::copy_bidirectional, net::TcpStream};
use tokio_rustls::TlsConnector;

use crate::MemberStream;

/// The TLS client configuration for a member, and the last TLS error.
#[derive(Clone, Debug)]
pub struct Tls {
    config: Arc<ClientConfig>,
    trouble: Arc<Mutex<Option<Error>>>,
}

impl Tls {
    pub fn new(config: Arc<ClientConfig>) -> Self {
        Self { config, trouble: Arc::default() }
    }

    /// Returns the last TLS protocol error.
    pub fn trouble(&self) -> Option<Error> {
        self.trouble.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    pub(super) async fn carry(&self, client: &mut TcpStream, member: Box<dyn MemberStream>) {
        // Members are located through Kubernetes, so there is no host name.
        let nobody = ServerName::IpAddress(Ipv4Addr::UNSPECIFIED.into());
        let carried = async {
            let mut member = TlsConnector::from(self.config.clone()).connect(nobody, member).await?;
            copy_bidirectional(client, &mut member).await
        };
        if let Err(error) = carried.await {
            self.note(&error);
        }
    }

    fn note(&self, error: &io::Error) {
        let told = error.get_ref().and_then(|cause| cause.downcast_ref::<Error>());
        if let Some(told) = told {
            *self.trouble.lock().unwrap_or_else(PoisonError::into_inner) = Some(told.clone());
        }
    }
}
