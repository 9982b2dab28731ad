//! A proxy to the test node's API server that can be disconnected and reconnected, and a kubeconfig
//! that uses it.

use std::net::SocketAddr;

use kube::config::Kubeconfig;
use menagerie_core::config::ClusterConfig;
use tempfile::{NamedTempFile, TempDir};
use tokio::{
    io::copy_bidirectional,
    net::{TcpListener, TcpStream},
    task::{JoinHandle, JoinSet},
};

use super::{identity::changed_kubeconfig, kube::server_kubeconfig, member_proxy::MemberProxy};

/// A TCP proxy in front of the API server.
pub struct ApiProxy {
    dir: TempDir,
    address: SocketAddr,
    upstream: String,
    task: Option<JoinHandle<()>>,
}

impl ApiProxy {
    /// Starts a proxy to this cluster's API server.
    pub async fn start(cluster: &ClusterConfig) -> Self {
        let mut kubeconfig = Kubeconfig::read_from(cluster.kubeconfig.as_ref().unwrap()).unwrap();
        let listener = TcpListener::bind(("127.0.0.1", 0)).await.unwrap();
        let address = listener.local_addr().unwrap();
        let entry = kubeconfig.clusters[0].cluster.as_mut().unwrap();
        let upstream = entry
            .server
            .replace(format!("https://{address}"))
            .unwrap()
            .trim_start_matches("https://")
            .to_owned();
        entry.tls_server_name = upstream.split(':').next().map(str::to_owned);
        let dir = tempfile::tempdir().unwrap();
        std::fs::write(dir.path().join("kubeconfig"), serde_json::to_string(&kubeconfig).unwrap())
            .unwrap();
        let mut proxy = Self { dir, address, upstream, task: None };
        proxy.serve(listener);
        proxy
    }

    /// Returns `base` with a kubeconfig that goes through this proxy.
    pub fn cluster(&self, base: &ClusterConfig) -> ClusterConfig {
        ClusterConfig { kubeconfig: Some(self.dir.path().join("kubeconfig")), ..base.clone() }
    }

    /// Drops every connection and refuses new ones.
    pub async fn disconnect(&mut self) {
        let task = self.task.take().unwrap();
        task.abort();
        drop(task.await);
    }

    /// Accepts connections again.
    pub async fn reconnect(&mut self) {
        let listener = TcpListener::bind(self.address).await.unwrap();
        self.serve(listener);
    }

    fn serve(&mut self, listener: TcpListener) {
        let upstream = self.upstream.clone();
        self.task = Some(tokio::spawn(async move {
            let mut connections = JoinSet::new();
            while let Ok((mut client, _)) = listener.accept().await {
                let upstream = upstream.clone();
                connections.spawn(async move {
                    if let Ok(mut server) = TcpStream::connect(upstream).await {
                        drop(copy_bidirectional(&mut client, &mut server).await);
                    }
                });
            }
        }));
    }
}

/// Returns a fault-injecting proxy to the test cluster, and a kubeconfig that goes through it.
pub async fn proxied_kubeconfig() -> (MemberProxy, NamedTempFile) {
    let server = Kubeconfig::read_from(server_kubeconfig()).unwrap().clusters[0]
        .cluster
        .clone()
        .unwrap()
        .server
        .unwrap();
    let address: SocketAddr = server.trim_start_matches("https://").parse().unwrap();
    let proxy = MemberProxy::start(address).await;
    let file = changed_kubeconfig(|kubeconfig| {
        let cluster = kubeconfig.clusters[0].cluster.as_mut().unwrap();
        cluster.server = Some(format!("https://{}", proxy.address));
        cluster.tls_server_name = Some(address.ip().to_string());
    });
    (proxy, file)
}
