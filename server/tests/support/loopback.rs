//! Real ZooKeeper servers as plain processes, each on a loopback address of its own.

use std::{
    collections::BTreeMap,
    fs::{self, File},
    net::Ipv4Addr,
    os::unix::process::CommandExt,
    path::{Path, PathBuf},
    process::{Child, Command, Stdio},
};

use serde_json::{Value, json};

use super::environment::{Tier, kubeconfig, repository};

/// The size of the block of addresses that an ensemble gets.
const MAX_SERVERS: u8 = 8;

/// A server's configuration as its pod would see it: data in `/data`, files in `/conf`, clients on
/// port 2181.
pub struct ServerConfig {
    pub version: String,
    /// `zoo.cfg` and the other configuration files, by name.
    pub files: BTreeMap<String, String>,
    pub jvm_flags: Vec<String>,
}

/// The addresses and folders of the servers `zk-0`, `zk-1`, … of one namespace.
pub struct LoopbackEnsemble {
    namespace: String,
    first_address: Ipv4Addr,
}

/// A running server. It is killed when dropped.
pub struct Server(Child);

impl Server {
    pub fn is_running(&mut self) -> bool {
        self.0.try_wait().unwrap().is_none()
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        drop(self.0.kill());
        drop(self.0.wait());
    }
}

impl LoopbackEnsemble {
    pub fn new(namespace: &str) -> Self {
        Self { namespace: namespace.into(), first_address: reserve_addresses() }
    }

    pub fn address(&self, ordinal: u8) -> Ipv4Addr {
        assert!(ordinal < MAX_SERVERS, "an ensemble on loopback has at most {MAX_SERVERS} servers");
        Ipv4Addr::from_bits(self.first_address.to_bits() + u32::from(ordinal))
    }

    /// Empties a server's data folder if its claim isn't the one that it last had.
    pub fn mount_claim(&self, ordinal: u8, claim_uid: &str) {
        let folder = server_folder(&self.namespace, ordinal);
        if fs::read_to_string(folder.join("claim")).is_ok_and(|previous| previous != claim_uid) {
            fs::remove_dir_all(folder.join("data")).unwrap();
        }
        fs::create_dir_all(&folder).unwrap();
        fs::write(folder.join("claim"), claim_uid).unwrap();
    }

    /// Starts a server, reusing the data of any earlier server with this ordinal.
    pub fn start(&self, ordinal: u8, config: &ServerConfig) -> Server {
        let folder = server_folder(&self.namespace, ordinal);
        self.write_files(&folder, ordinal, config);
        let log = File::options().create(true).append(true).open(folder.join("log")).unwrap();
        let child = Command::new(repository("end2end/services/zookeeper.sh"))
            .args(["run", &config.version])
            .arg(folder.join("conf/zoo.cfg"))
            .arg(format!("-Djdk.net.hosts.file={}", folder.join("hosts").display()))
            .args(config.jvm_flags.iter().map(|flag| relocate(flag, &folder)))
            .stdin(Stdio::null())
            .stdout(log.try_clone().unwrap())
            .stderr(log)
            // The shared ensemble outlives the test that started it. `services.sh` stops it by the
            // PID file.
            .process_group(0)
            .spawn()
            .unwrap();
        fs::write(folder.join("pid"), child.id().to_string()).unwrap();
        Server(child)
    }

    fn write_files(&self, folder: &Path, ordinal: u8, config: &ServerConfig) {
        fs::create_dir_all(folder.join("conf")).unwrap();
        fs::create_dir_all(folder.join("data/log")).unwrap();
        fs::write(
            folder.join("data/myid"),
            config.files.get("myid").cloned().unwrap_or_else(|| (ordinal + 1).to_string()),
        )
        .unwrap();
        fs::write(folder.join("hosts"), self.hosts()).unwrap();
        for (name, text) in &config.files {
            fs::write(folder.join("conf").join(name), text).unwrap();
        }
        fs::write(
            folder.join("conf/zoo.cfg"),
            relocate(&self.zoo_cfg(ordinal, &config.files["zoo.cfg"]), folder),
        )
        .unwrap();
    }

    /// Binds every port to the server's own address, where a pod would listen on all of its
    /// addresses.
    fn zoo_cfg(&self, ordinal: u8, pod_config: &str) -> String {
        let address = self.address(ordinal);
        let mut lines = vec![format!("admin.serverAddress={address}")];
        for line in pod_config.lines() {
            let myid = line
                .strip_prefix("server.")
                .and_then(|rest| rest.split_once('=')?.0.parse::<u8>().ok());
            lines.push(match myid {
                Some(myid) => line.replace(';', &format!(";{}:", self.address(myid - 1))),
                None => line.to_owned(),
            });
            if line.starts_with("secureClientPort=") {
                lines.push(format!("secureClientPortAddress={address}"));
            }
        }
        lines.join("\n") + "\n"
    }

    /// Lists the names that the cluster's DNS would resolve.
    fn hosts(&self) -> String {
        let line = |ordinal| {
            let name = format!("zk-{ordinal}.zk-headless");
            format!(
                "{} {name}.{}.svc.cluster.local {name}\n",
                self.address(ordinal),
                self.namespace
            )
        };
        (0..MAX_SERVERS).map(line).chain(["127.0.0.1 localhost\n".to_owned()]).collect()
    }
}

/// Returns the mount that a pod on loopback needs in addition to `/data`.
///
/// A server reports the real path of its data. If no volume is mounted there, Menagerie rightly
/// refuses to restart it.
pub fn data_mount(namespace: &str) -> Option<Value> {
    (crate::TIER == Tier::Loopback).then(|| json!({"name": "data", "mountPath": folder(namespace)}))
}

/// Returns the last lines that each server of a namespace logged.
pub fn log_tails(namespace: &str) -> String {
    let mut tails = String::new();
    for server in fs::read_dir(folder(namespace)).into_iter().flatten().flatten() {
        let log = fs::read_to_string(server.path().join("log")).unwrap_or_default();
        let lines: Vec<_> = log.lines().collect();
        tails += &format!(
            "{}:\n{}\n",
            server.file_name().display(),
            lines[lines.len().saturating_sub(30)..].join("\n")
        );
    }
    tails
}

/// Returns the folder with a server's `data`, `conf`, `log` and `pid`.
pub fn server_folder(namespace: &str, ordinal: u8) -> PathBuf {
    folder(namespace).join(format!("zk-{ordinal}"))
}

/// Returns the folder that has one for each server of a namespace.
pub fn folder(namespace: &str) -> PathBuf {
    kubeconfig().with_file_name("pods").join(namespace)
}

/// Points the paths of a container's volumes into a server's folder.
fn relocate(text: &str, folder: &Path) -> String {
    let folder = folder.display();
    text.replace("=/data", &format!("={folder}/data"))
        .replace("=/conf/", &format!("={folder}/conf/"))
}

/// Picks a block of addresses that no other ensemble of this run has. It is random so that other
/// checkouts are unlikely to use it.
fn reserve_addresses() -> Ipv4Addr {
    let reserved = kubeconfig().with_file_name("addresses");
    fs::create_dir_all(&reserved).unwrap();
    loop {
        let first = Ipv4Addr::new(
            127,
            rand::random_range(1..=250),
            rand::random(),
            rand::random_range(1..=30) * MAX_SERVERS,
        );
        if File::create_new(reserved.join(first.to_string())).is_ok() {
            return first;
        }
    }
}
