//! An ensemble as on virtual machines: servers on loopback that list each other by IP address,
//! without Kubernetes.

use std::{net::SocketAddr, path::PathBuf, time::Duration};

use serde_json::{Value, json};
use tokio::{
    io::{AsyncReadExt, AsyncWriteExt},
    net::TcpStream,
    time::timeout,
};

use super::{
    loopback::{LoopbackEnsemble, Server, ServerConfig, log_tails, server_folder},
    operations::wait_until,
    users::{ApiClient, status_and_json},
};

pub struct Machines {
    name: String,
    addresses: LoopbackEnsemble,
    configs: Vec<ServerConfig>,
    servers: Vec<Option<Server>>,
}

impl Machines {
    /// Starts the servers, and waits until all serve. A single one is standalone.
    pub async fn start(version: &str, count: u8) -> Self {
        let machines = Self::spawn(count, |_| ServerConfig {
            version: version.into(),
            files: Default::default(),
            jvm_flags: Vec::new(),
        });
        machines.wait_until_serving().await;
        machines
    }

    pub async fn wait_until_serving(&self) {
        for ordinal in 0..self.servers.len() as u8 {
            wait_until("the server serves", 120, async || self.mode(ordinal).await.is_some()).await;
        }
    }

    pub fn data_folder(&self, ordinal: u8) -> PathBuf {
        server_folder(&self.name, ordinal).join("data")
    }

    /// Starts servers whose `zoo.cfg` gets the addresses in addition to what `configure` gives it.
    pub fn spawn(count: u8, configure: impl Fn(SocketAddr) -> ServerConfig) -> Self {
        Self::spawn_with_ids(&Vec::from_iter(1..=count.into()), configure)
    }

    pub fn spawn_with_ids(ids: &[u16], configure: impl Fn(SocketAddr) -> ServerConfig) -> Self {
        Self::spawn_half_grown(ids, ids.len(), configure)
    }

    /// The first `old` servers list only each other.
    pub fn spawn_half_grown(
        ids: &[u16],
        old: usize,
        configure: impl Fn(SocketAddr) -> ServerConfig,
    ) -> Self {
        let name = format!("machines-{}", uuid::Uuid::now_v7());
        let addresses = LoopbackEnsemble::new(&name);
        let line = |(ordinal, id)| {
            format!(
                "server.{id}={}:2888:3888
",
                addresses.address(ordinal)
            )
        };
        let to_config = |(ordinal, id): (u8, &u16)| {
            let listed = if usize::from(ordinal) < old { &ids[..old] } else { ids };
            let list: String =
                if ids.len() > 1 { (0..).zip(listed).map(line).collect() } else { String::new() };
            let ip = addresses.address(ordinal);
            let mut config = configure((ip, 2181).into());
            let own = format!(
                "tickTime=2000\ninitLimit=20\nsyncLimit=10\ndataDir=/data\nclientPort=2181\n\
                 clientPortAddress={ip}\n{list}"
            );
            config.files.entry("zoo.cfg".into()).or_default().push_str(&own);
            config.files.insert("myid".into(), id.to_string());
            config
        };
        let configs: Vec<ServerConfig> = (0..).zip(ids).map(to_config).collect();
        let servers =
            (0..).zip(&configs).map(|(ordinal, config)| Some(addresses.start(ordinal, config)));
        let servers = servers.collect();
        Self { name, addresses, configs, servers }
    }

    pub fn address(&self, ordinal: u8) -> SocketAddr {
        (self.addresses.address(ordinal), 2181).into()
    }

    /// Returns the subnet that has all the servers, and no others.
    pub fn subnet(&self) -> String {
        format!("{}/29", self.addresses.address(0))
    }

    pub fn connect_string(&self) -> String {
        (0..self.servers.len() as u8)
            .map(|ordinal| self.address(ordinal).to_string())
            .collect::<Vec<_>>()
            .join(",")
    }

    /// Returns `leader`, `follower` or `standalone` if the server says that it serves.
    pub async fn mode(&self, ordinal: u8) -> Option<String> {
        let mut stream = TcpStream::connect(self.address(ordinal)).await.ok()?;
        stream.write_all(b"srvr").await.ok()?;
        let mut response = String::new();
        timeout(Duration::from_secs(5), stream.read_to_string(&mut response)).await.ok()?.ok()?;
        response.lines().find_map(|line| line.strip_prefix("Mode: ")).map(str::to_owned)
    }

    pub fn kill(&mut self, ordinal: u8) {
        self.servers[usize::from(ordinal)] = None;
    }

    /// Starts a killed server again, with its data.
    pub fn restart(&mut self, ordinal: u8) {
        let index = usize::from(ordinal);
        self.servers[index] = Some(self.addresses.start(ordinal, &self.configs[index]));
    }
}

impl Drop for Machines {
    fn drop(&mut self) {
        if std::thread::panicking() {
            eprintln!("{}", log_tails(&self.name));
        }
    }
}

pub async fn allow(admin: &ApiClient, pattern: &str) {
    let (status, body) = admin.post("/allowed-addresses", &json!({"pattern": pattern})).await;
    assert_eq!(status, 200, "{body}");
}

/// Saves the address of `by_address/vm/NAME`.
pub async fn save_address(admin: &ApiClient, name: &str, body: &Value) -> (u16, Value) {
    status_and_json(
        admin.request("PUT", &format!("/addresses/vm/{name}")).json(body).send().await.unwrap(),
    )
    .await
}
