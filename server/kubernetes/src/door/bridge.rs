//! A listener on loopback whose connections lead to one member, through the port-forward or by TLS. It ends, with all its connections, when dropped.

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

/// One session holds one connection, and a second one while it moves.
const CONNECTIONS: usize = 4;
/// What comes through says who Menagerie is: while the session is there, no other program of this machine gets in.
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

/// A client whose member cannot be reached sees its connection close, as it would without the bridge.
async fn carry(mut client: TcpStream, cluster: Arc<Cluster>, place: Place, tls: Option<Tls>) {
    match (cluster.open(&place).await, tls) {
        (Ok(member), Some(tls)) => tls.carry(&mut client, member).await,
        (Ok(mut member), None) => drop(copy_bidirectional(&mut client, &mut member).await),
        (Err(error), _) => debug!(cluster.name = cluster.name(), pod.name = %place.pod, error = %error, "could not bridge to a member"),
    }
}
