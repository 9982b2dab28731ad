//! A loopback listener that proxies to one member, through a port-forward or over TLS. Dropping it
//! closes all its connections.

use std::{
    io,
    net::{Ipv4Addr, SocketAddr},
    sync::Arc,
};

use menagerie_core::error::LogError;
use parking_lot::Mutex;
use rustls::{ClientConfig, Error, pki_types::ServerName};
use tokio::{
    io::copy_bidirectional,
    net::{TcpListener, TcpStream},
    task::{JoinHandle, JoinSet},
};
use tokio_rustls::TlsConnector;
use tracing::debug;

use super::{MemberRoute, MemberStream, PodPort};

/// A session uses one connection, and a second while it reconnects.
const MAX_CONNECTIONS: usize = 4;
/// TLS connections authenticate as Menagerie. Allowing only one keeps other local processes out
/// while the session is connected.
const MAX_TLS_CONNECTIONS: usize = 1;

pub(super) struct Bridge {
    pub address: SocketAddr,
    task: JoinHandle<()>,
}

impl Bridge {
    pub(super) async fn open(
        route: MemberRoute,
        target: PodPort,
        tls: Option<Tls>,
    ) -> io::Result<Self> {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await?;
        let address = listener.local_addr()?;
        let task = tokio::spawn(serve(listener, route, target, tls));
        Ok(Self { address, task })
    }
}

impl Drop for Bridge {
    fn drop(&mut self) {
        self.task.abort();
    }
}

async fn serve(listener: TcpListener, route: MemberRoute, target: PodPort, tls: Option<Tls>) {
    let max = if tls.is_some() { MAX_TLS_CONNECTIONS } else { MAX_CONNECTIONS };
    // Dropped with this task, which ends the connections.
    let mut connections = JoinSet::new();
    while let Some((client, _)) =
        listener.accept().await.ok_or_warn("could not accept a connection to a member")
    {
        while connections.try_join_next().is_some() {}
        if connections.len() >= max {
            connections.join_next().await;
        }
        connections.spawn(proxy(client, route.clone(), target.clone(), tls.clone()));
    }
}

/// Proxies one connection. If the member is unreachable, the client sees the connection close, as
/// it would without the bridge.
async fn proxy(mut client: TcpStream, route: MemberRoute, target: PodPort, tls: Option<Tls>) {
    match (route.open_stream(&target).await, tls) {
        (Ok(member), Some(tls)) => tls.proxy(&mut client, member).await,
        (Ok(mut member), None) => drop(copy_bidirectional(&mut client, &mut member).await),
        (Err(error), _) => {
            debug!(
                namespace = %target.namespace,
                pod.name = %target.pod,
                error = %error,
                "could not bridge to a member"
            )
        }
    }
}

/// The TLS client configuration for a member, and the last TLS error.
#[derive(Clone, Debug)]
pub struct Tls {
    config: Arc<ClientConfig>,
    /// The unspecified address for a member that is located through Kubernetes, which needs no
    /// name.
    server_name: ServerName<'static>,
    last_error: Arc<Mutex<Option<Error>>>,
}

impl Tls {
    pub fn new(config: Arc<ClientConfig>) -> Self {
        Self {
            config,
            server_name: ServerName::IpAddress(Ipv4Addr::UNSPECIFIED.into()),
            last_error: Arc::default(),
        }
    }

    /// Also requires the certificate to name this host. Returns `None` if no certificate can.
    pub fn for_host(self, host: &str) -> Option<Self> {
        Some(Self { server_name: ServerName::try_from(host.to_owned()).ok()?, ..self })
    }

    /// Returns the last TLS protocol error.
    pub fn last_error(&self) -> Option<Error> {
        self.last_error.lock().clone()
    }

    async fn proxy(&self, client: &mut TcpStream, member: Box<dyn MemberStream>) {
        let transfer = async {
            let mut member = TlsConnector::from(self.config.clone())
                .connect(self.server_name.clone(), member)
                .await?;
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
