//! Menagerie as it runs in production: two unmodified replicas, each a process with its own proxies to the API server and Postgres.

mod auth;
mod configuration;

use std::{
    fs,
    fs::{File, Permissions},
    net::SocketAddr,
    os::unix::fs::PermissionsExt,
    path::{Path, PathBuf},
    process::{Child, Command, Stdio},
};

pub use auth::create_token;
pub use configuration::{CLUSTER, UNPULLABLE_VERSION};
use parking_lot::Mutex;

use crate::{
    ChaosResult,
    node::run_command,
    proxy::{Mode, Proxy},
};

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
        let (kubeconfig, upstream) = configuration::proxied_kubeconfig(paths.kubeconfig)?;
        let (api, proxy_address) = Proxy::tcp(upstream).await?;
        fs::write(folder.join("kubeconfig"), kubeconfig(proxy_address)?)?;
        let socket = ".s.PGSQL.5432";
        let postgres = Proxy::unix(folder.join(socket), paths.postgres.join(socket))?;
        // Pick a port that is free now. The replica keeps it for the whole run.
        let listen: SocketAddr = std::net::TcpListener::bind(("127.0.0.1", 0))?.local_addr()?;
        fs::write(folder.join("menagerie.toml"), configuration::render(listen, &folder, paths.password))?;
        let process = Mutex::new(None);
        Ok(Self { name, url: format!("http://{listen}"), program: paths.program.into(), folder, process, api, postgres })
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
