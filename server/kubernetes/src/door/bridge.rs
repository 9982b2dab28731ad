//! A loopback listener that proxies to one member, through a port-forward or over TLS. Dropping it closes all its connections.

mod tls;

use std::{
    io,
    net::{Ipv4Addr, SocketAddr},
    sync::Arc,
};

use tokio::{
    io::copy_bidirectional,
    net::{TcpListener, TcpStream},
    task::{JoinHandle, JoinSet},
};
use tracing::debug;

pub use self::tls::Tls;
use super::{Cluster, Place};

/// A session uses one connection, and a second while it reconnects.
const CONNECTIONS: usize = 4;
/// TLS connections authenticate as Menagerie. Allowing only one keeps other local processes out while the session is connected.
const SIGNED_IN: usize = 1;

pub(super) struct Bridge {
    pub address: SocketAddr,
    task: JoinHandle<()>,
}

impl Bridge {
    pub(super) async fn open(cluster: Arc<Cluster>, place: Place, tls: Option<Tls>) -> io::Result<Self> {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await?;
        let address = listener.local_addr()?;
        let task = tokio::spawn(serve(listener, cluster, place, tls));
        Ok(Self { address, task })
    }
}

impl Drop for Bridge {
    fn drop(&mut self) {
        self.task.abort();
    }
}

async fn serve(listener: TcpListener, cluster: Arc<Cluster>, place: Place, tls: Option<Tls>) {
    let most = if tls.is_some() { SIGNED_IN } else { CONNECTIONS };
    // Dropped with this task, which ends the connections.
    let mut connections = JoinSet::new();
    while let Ok((client, _)) = listener.accept().await {
        while connections.try_join_next().is_some() {}
        if connections.len() >= most {
            connections.join_next().await;
        }
        connections.spawn(carry(client, cluster.clone(), place.clone(), tls.clone()));
    }
}

/// Proxies one connection. If the member is unreachable, the client sees the connection close, as it would without the bridge.
async fn carry(mut client: TcpStream, cluster: Arc<Cluster>, place: Place, tls: Option<Tls>) {
    match (cluster.open(&place).await, tls) {
        (Ok(member), Some(tls)) => tls.carry(&mut client, member).await,
        (Ok(mut member), None) => drop(copy_bidirectional(&mut client, &mut member).await),
        (Err(error), _) => debug!(cluster.name = cluster.name(), pod.name = %place.pod, error = %error, "could not bridge to a member"),
    }
}
