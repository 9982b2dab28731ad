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
use super::{Cluster, PodPort};

/// A session uses one connection, and a second while it reconnects.
const MAX_CONNECTIONS: usize = 4;
/// TLS connections authenticate as Menagerie. Allowing only one keeps other local processes out while the session is connected.
const MAX_TLS_CONNECTIONS: usize = 1;

pub(super) struct Bridge {
    pub address: SocketAddr,
    task: JoinHandle<()>,
}

impl Bridge {
    pub(super) async fn open(cluster: Arc<Cluster>, target: PodPort, tls: Option<Tls>) -> io::Result<Self> {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await?;
        let address = listener.local_addr()?;
        let task = tokio::spawn(serve(listener, cluster, target, tls));
        Ok(Self { address, task })
    }
}

impl Drop for Bridge {
    fn drop(&mut self) {
        self.task.abort();
    }
}

async fn serve(listener: TcpListener, cluster: Arc<Cluster>, target: PodPort, tls: Option<Tls>) {
    let max = if tls.is_some() { MAX_TLS_CONNECTIONS } else { MAX_CONNECTIONS };
    // Dropped with this task, which ends the connections.
    let mut connections = JoinSet::new();
    while let Ok((client, _)) = listener.accept().await {
        while connections.try_join_next().is_some() {}
        if connections.len() >= max {
            connections.join_next().await;
        }
        connections.spawn(proxy(client, cluster.clone(), target.clone(), tls.clone()));
    }
}

/// Proxies one connection. If the member is unreachable, the client sees the connection close, as it would without the bridge.
async fn proxy(mut client: TcpStream, cluster: Arc<Cluster>, target: PodPort, tls: Option<Tls>) {
    match (cluster.open_stream(&target).await, tls) {
        (Ok(member), Some(tls)) => tls.proxy(&mut client, member).await,
        (Ok(mut member), None) => drop(copy_bidirectional(&mut client, &mut member).await),
        (Err(error), _) => debug!(cluster.name = cluster.name(), pod.name = %target.pod, error = %error, "could not bridge to a member"),
    }
}
