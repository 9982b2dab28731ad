use std::{
    io,
    net::Ipv4Addr,
    sync::{Arc, Mutex, PoisonError},
};

use rustls::{ClientConfig, Error, pki_types::ServerName};
use tokio::{io::copy_bidirectional, net::TcpStream};
use tokio_rustls::TlsConnector;

use crate::MemberStream;

/// How TLS begins with a member, and what went wrong with it last.
#[derive(Clone, Debug)]
pub struct Tls {
    config: Arc<ClientConfig>,
    trouble: Arc<Mutex<Option<Error>>>,
}

impl Tls {
    /// Nothing went wrong yet.
    pub fn new(config: Arc<ClientConfig>) -> Self {
        Self { config, trouble: Arc::default() }
    }

    /// What the two sides did not agree on.
    pub fn trouble(&self) -> Option<Error> {
        self.trouble.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    pub(super) async fn carry(&self, client: &mut TcpStream, member: Box<dyn MemberStream>) {
        // Members are found by Kubernetes, not by a name.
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
