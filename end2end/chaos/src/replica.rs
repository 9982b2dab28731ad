//! Menagerie as it runs in production: two unmodified replicas, each a process with its own proxies
//! to the API server and Postgres.

use std::{
    fs,
    fs::{File, Permissions},
    net::SocketAddr,
    os::unix::fs::PermissionsExt,
    path::{Path, PathBuf},
    process::{Child, Command, Stdio},
};

use kube::config::Kubeconfig;
use parking_lot::Mutex;

use crate::{
    BoxError, ChaosResult,
    node::run_command,
    proxy::{Mode, Proxy},
};

/// The cluster's name in Menagerie.
pub const CLUSTER: &str = "chaos";
/// A version whose image can't be pulled, because nothing listens at its registry's address.
pub const UNPULLABLE_VERSION: &str = "3.9.99";
const DEAD_REGISTRY: &str = "127.0.0.1:1";
/// The version, image and driver of each offered release.
const VERSIONS: [(&str, &str, &str); 8] = [
    (UNPULLABLE_VERSION, "zookeeper:3.9.99", "stateful_set"),
    ("3.9.7", "docker.io/local/zookeeper:3.9.7", "stateful_set"),
    ("3.8.6", "docker.io/local/zookeeper:3.8.6", "stateful_set"),
    (UNPULLABLE_VERSION, "pravega-zookeeper:3.9.99", "pravega"),
    ("3.9.7", "docker.io/local/pravega-zookeeper:3.9.7", "pravega"),
    ("3.8.6", "docker.io/local/pravega-zookeeper:3.8.6", "pravega"),
    ("3.7.2", "saola.local/middleware/zookeeper:3.7.2", "open_saola"),
    ("3.7.1", "saola.local/middleware/zookeeper:3.7.1-2", "open_saola"),
];

pub struct Replica {
    pub name: &'static str,
    pub url: String,
    program: PathBuf,
    folder: PathBuf,
    process: Mutex<Option<Child>>,
    pub api: Proxy,
    pub postgres: Proxy,
}

/// The paths needed to set up a replica.
pub struct ReplicaPaths<'a> {
    /// The `menagerie` binary.
    pub program: &'a Path,
    /// The kubeconfig that Menagerie uses.
    pub kubeconfig: &'a Path,
    /// The directory of the Postgres socket.
    pub postgres: &'a Path,
    /// The working directory of this run.
    pub folder: &'a Path,
    /// A file with the first administrator's password.
    pub password: &'a Path,
}

impl Replica {
    /// Sets up a replica without starting it.
    pub async fn new(name: &'static str, paths: &ReplicaPaths<'_>) -> ChaosResult<Self> {
        let folder = paths.folder.join(name);
        drop(fs::remove_dir_all(&folder));
        fs::create_dir_all(&folder)?;
        fs::set_permissions(&folder, Permissions::from_mode(0o700))?;
        let (kubeconfig, upstream) = proxied_kubeconfig(paths.kubeconfig)?;
        let (api, proxy_address) = Proxy::tcp(upstream).await?;
        fs::write(folder.join("kubeconfig"), kubeconfig(proxy_address)?)?;
        let socket = ".s.PGSQL.5432";
        let postgres = Proxy::unix(folder.join(socket), paths.postgres.join(socket))?;
        // Pick a port that is free now. The replica keeps it for the whole run.
        let listen: SocketAddr = std::net::TcpListener::bind(("127.0.0.1", 0))?.local_addr()?;
        fs::write(folder.join("menagerie.toml"), render_config(listen, &folder, paths.password))?;
        let process = Mutex::new(None);
        Ok(Self {
            name,
            url: format!("http://{listen}"),
            program: paths.program.into(),
            folder,
            process,
            api,
            postgres,
        })
    }

    pub fn config_path(&self) -> PathBuf {
        self.folder.join("menagerie.toml")
    }

    /// Starts the process, appending to its log.
    pub fn start(&self) -> ChaosResult {
        let log = File::options().create(true).append(true).open(self.folder.join("log"))?;
        let mut command = Command::new(&self.program);
        command.args(["serve", "--config"]).arg(self.config_path());
        command.stdin(Stdio::null()).stdout(log.try_clone()?).stderr(log);
        *self.process.lock() = Some(command.spawn()?);
        Ok(())
    }

    /// Kills the process with SIGKILL.
    pub fn kill(&self) {
        if let Some(mut child) = self.process.lock().take() {
            drop(child.kill());
            drop(child.wait());
        }
    }

    pub fn signal(&self, signal: &str) -> ChaosResult {
        let Some(pid) = self.process.lock().as_ref().map(Child::id) else { return Ok(()) };
        let mut command = Command::new("kill");
        command.args([signal, &pid.to_string()]);
        run_command(command, "").map(drop)
    }

    /// Returns whether the process has exited on its own, which should never happen.
    pub fn has_exited(&self) -> bool {
        self.process.lock().as_mut().is_some_and(|child| matches!(child.try_wait(), Ok(Some(_))))
    }

    pub fn set_proxy_mode(&self, mode: Mode) {
        self.api.set_mode(mode);
        self.postgres.set_mode(mode);
    }
}

impl Drop for Replica {
    fn drop(&mut self) {
        self.kill();
    }
}

/// Returns a function that rewrites the kubeconfig for a proxy's address, and the API server
/// address to forward to.
fn proxied_kubeconfig(
    kubeconfig: &Path,
) -> ChaosResult<(impl FnOnce(SocketAddr) -> ChaosResult<String>, String)> {
    let config = Kubeconfig::read_from(kubeconfig)?;
    let entry = config
        .clusters
        .first()
        .and_then(|entry| entry.cluster.as_ref())
        .ok_or("the kubeconfig names no cluster")?;
    let upstream =
        entry.server.as_deref().unwrap_or_default().trim_start_matches("https://").to_owned();
    let host = upstream.split(':').next().map(str::to_owned);
    let rewrite = move |proxy_address: SocketAddr| {
        let mut config = config;
        for cluster in config.clusters.iter_mut().filter_map(|entry| entry.cluster.as_mut()) {
            cluster.server = Some(format!("https://{proxy_address}"));
            cluster.tls_server_name.clone_from(&host);
        }
        serde_json::to_string(&config).map_err(BoxError::from)
    };
    Ok((rewrite, upstream))
}

/// Returns the contents of `menagerie.toml`: short timeouts and leases, both proxies, shared
/// backups and the offered versions.
fn render_config(listen: SocketAddr, folder: &Path, password: &Path) -> String {
    let folder = folder.display();
    let password = password.display();
    let settings = format!(
        "listen = '{listen}'\ndatabase_url = 'postgres:///menagerie?host={folder}&user=menagerie'\n\
         first_admin = {{ name = 'admin', password_file = '{password}' }}\nsession = {{ \
         secure_cookie = false }}\nlimits = {{ per_second = 1000, burst = 10000 }}\noperation = {{ \
         steady_s = 4, watch_s = 2, lease_s = 4, step_timeout_s = 240 }}\nlog = {{ format = \
         'text', filter = 'warn,menagerie_engine=info' }}\nbackup = {{ folder = \
         '{folder}/../backups', ensembles = [], exact = {{ ensembles = ['*'], ship_logs = ['*'], \
         ship_every_s = 5 }} }}\n[[clusters]]\nname = '{CLUSTER}'\nkubeconfig = \
         '{folder}/kubeconfig'\n"
    );
    let version_entry = |(version, image, driver): (&str, &str, &str)| {
        let image = if version == UNPULLABLE_VERSION {
            format!("{DEAD_REGISTRY}/{image}")
        } else {
            image.to_owned()
        };
        format!("[[versions]]\nversion = '{version}'\nimage = '{image}'\ndriver = '{driver}'\n")
    };
    settings + &VERSIONS.map(version_entry).concat()
}
