//! Menagerie as it runs in production: two unmodified replicas, each a process with its own proxies to the API server and Postgres.

mod configuration;
mod door;

use std::{
    fs::{self, File, Permissions},
    net::SocketAddr,
    os::unix::fs::PermissionsExt,
    path::{Path, PathBuf},
    process::{Child, Command, Stdio},
    sync::Mutex,
};

pub use configuration::{CLUSTER, NOWHERE};
pub use door::token;

use crate::{
    Outcome,
    node::said,
    story::held,
    wire::{Mode, Wire},
};

pub struct Replica {
    pub name: &'static str,
    pub url: String,
    program: PathBuf,
    folder: PathBuf,
    process: Mutex<Option<Child>>,
    pub api: Wire,
    pub postgres: Wire,
}

/// The paths needed to set up a replica.
pub struct Parts<'a> {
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
    pub async fn new(name: &'static str, parts: &Parts<'_>) -> Outcome<Self> {
        let folder = parts.folder.join(name);
        drop(fs::remove_dir_all(&folder));
        fs::create_dir_all(&folder)?;
        fs::set_permissions(&folder, Permissions::from_mode(0o700))?;
        let (kubeconfig, there) = configuration::over_a_wire(parts.kubeconfig)?;
        let (api, near) = Wire::tcp(there).await?;
        fs::write(folder.join("kubeconfig"), kubeconfig(near)?)?;
        let socket = ".s.PGSQL.5432";
        let postgres = Wire::unix(folder.join(socket), parts.postgres.join(socket))?;
        // Pick a port that is free now. The replica keeps it for the whole run.
        let listen: SocketAddr = std::net::TcpListener::bind(("127.0.0.1", 0))?.local_addr()?;
        fs::write(folder.join("menagerie.toml"), configuration::text(listen, &folder, parts.password))?;
        let process = Mutex::new(None);
        Ok(Self { name, url: format!("http://{listen}"), program: parts.program.into(), folder, process, api, postgres })
    }

    pub fn configuration(&self) -> PathBuf {
        self.folder.join("menagerie.toml")
    }

    /// Starts the process, appending to its log.
    pub fn start(&self) -> Outcome {
        let log = File::options().create(true).append(true).open(self.folder.join("log"))?;
        let mut command = Command::new(&self.program);
        command.args(["serve", "--config"]).arg(self.configuration());
        command.stdin(Stdio::null()).stdout(log.try_clone()?).stderr(log);
        *held(&self.process) = Some(command.spawn()?);
        Ok(())
    }

    /// Kills the process with SIGKILL.
    pub fn kill(&self) {
        if let Some(mut child) = held(&self.process).take() {
            drop(child.kill());
            drop(child.wait());
        }
    }

    pub fn signal(&self, signal: &str) -> Outcome {
        let Some(pid) = held(&self.process).as_ref().map(Child::id) else { return Ok(()) };
        let mut command = Command::new("kill");
        command.args([signal, &pid.to_string()]);
        said(command, "").map(drop)
    }

    /// Returns whether the process has exited on its own, which should never happen.
    pub fn gave_up(&self) -> bool {
        held(&self.process).as_mut().is_some_and(|child| matches!(child.try_wait(), Ok(Some(_))))
    }

    pub fn wires(&self, mode: Mode) {
        self.api.becomes(mode);
        self.postgres.becomes(mode);
    }
}

impl Drop for Replica {
    fn drop(&mut self) {
        self.kill();
    }
}
