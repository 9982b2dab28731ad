//! A single ZooKeeper server on a folder of the test's own, without Kubernetes.

use std::{
    fs,
    net::SocketAddr,
    path::{Path, PathBuf},
    time::{Duration, Instant},
};

use menagerie_datadir::{AclId, Lifetime, SnapshotWriter, Stat, StoredAcl};
use menagerie_model::{Zxid, znodes::Acl};
use tokio::{
    io::{AsyncReadExt, AsyncWriteExt},
    net::TcpStream,
    time::{sleep, timeout},
};

use super::loopback::{LoopbackEnsemble, Server, ServerConfig, log_tails};

/// Any client reads everything, and neither a session nor a container nor a TTL znode ends during a
/// test.
const FLAGS: [&str; 4] = [
    "-Dzookeeper.skipACL=yes",
    "-Dzookeeper.extendedTypesEnabled=true",
    "-Dznode.container.checkIntervalMs=36000000",
    "-Dzookeeper.preAllocSize=64",
];
const START_TIMEOUT: Duration = Duration::from_secs(180);

pub struct Standalone {
    pub address: String,
    /// Its `version-2` folder.
    pub files: PathBuf,
    _server: Server,
}

impl Standalone {
    /// Starts a server whose `dataDir` is `folder`, and waits until it serves. Fails with its log
    /// if it ends instead.
    pub async fn start(version: &str, folder: &Path, flags: &[&str]) -> Self {
        fs::create_dir_all(folder).unwrap();
        let name = format!("standalone-{}", uuid::Uuid::now_v7());
        let addresses = LoopbackEnsemble::new(&name);
        let address = SocketAddr::from((addresses.address(0), 2181));
        let zoo_cfg = format!(
            "tickTime=60000\ndataDir = {}\nclientPort=2181\nclientPortAddress={}\n\
             admin.enableServer=false\n",
            folder.display(),
            address.ip()
        );
        let jvm_flags = FLAGS.iter().chain(flags).map(|flag| (*flag).to_owned()).collect();
        let mut server = addresses.start(
            0,
            &ServerConfig {
                version: version.into(),
                files: [("zoo.cfg".into(), zoo_cfg)].into(),
                jvm_flags,
            },
        );
        let started = Instant::now();
        while last_zxid(address).await.is_none() {
            assert!(
                server.is_running() && started.elapsed() < START_TIMEOUT,
                "ZooKeeper {version} didn't start: {}",
                log_tails(&name)
            );
            sleep(Duration::from_millis(50)).await;
        }
        Self { address: address.to_string(), files: folder.join("version-2"), _server: server }
    }

    pub async fn zxid(&self) -> Zxid {
        last_zxid(self.address.parse().unwrap()).await.expect("the server serves")
    }
}

/// Returns the zxid in the response to `srvr`, if the server serves.
async fn last_zxid(address: SocketAddr) -> Option<Zxid> {
    let mut stream = TcpStream::connect(address).await.ok()?;
    stream.write_all(b"srvr").await.ok()?;
    let mut response = String::new();
    // A server that is starting can accept the connection and never close it.
    timeout(Duration::from_secs(20), stream.read_to_string(&mut response)).await.ok()?.ok()?;
    response.lines().find_map(|line| Zxid::parse_hex(line.strip_prefix("Zxid:")?))
}

/// Writes a snapshot with a znode `/wide`, whose ACL has an ID that a server with the default
/// `jute.maxbuffer` can't read.
pub fn write_unreadable_snapshot(file: &Path) {
    let zxid = Zxid(0);
    let stat = Stat {
        czxid: zxid,
        mzxid: zxid,
        pzxid: zxid,
        ctime_ms: 0,
        mtime_ms: 0,
        version: 0,
        created_children: 0,
        aversion: 0,
        lifetime: Lifetime::Persistent,
    };
    let wide = Acl {
        scheme: "digest".into(),
        id: "x".repeat(3_000_000),
        ..StoredAcl::open().entries().next().unwrap()
    };
    let mut writer =
        SnapshotWriter::new(fs::File::create(file).unwrap(), std::iter::empty(), 1).unwrap();
    let wide = writer.write_acl(&StoredAcl::from_iter([wide])).unwrap();
    for (path, acl) in [
        ("/", AclId::OPEN),
        ("/zookeeper", AclId::OPEN),
        ("/zookeeper/quota", AclId::OPEN),
        ("/wide", wide),
    ] {
        writer.write_znode(path, None, acl, &stat).unwrap();
    }
    writer.finish().unwrap();
}
