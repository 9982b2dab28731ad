//! The panel as it runs in life: two replicas, each a process with wires of its own. They know nothing of this program.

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

use crate::{
    Outcome,
    node::said,
    story::held,
    wire::{Mode, Wire},
};

pub use configuration::{CLUSTER, NOWHERE};
pub use door::token;

/// One replica.
pub struct Replica {
    pub name: &'static str,
    pub url: String,
    program: PathBuf,
    folder: PathBuf,
    process: Mutex<Option<Child>>,
    pub api: Wire,
    pub postgres: Wire,
}

/// What a replica is made from.
pub struct Parts<'a> {
    /// `menagerie`.
    pub program: &'a Path,
    /// The kubeconfig that the panel has.
    pub kubeconfig: &'a Path,
    /// The folder of Postgres' socket.
    pub postgres: &'a Path,
    /// A folder of this run.
    pub folder: &'a Path,
    /// A file with the first administrator's password.
    pub password: &'a Path,
}

impl Replica {
    /// A replica that does not run yet.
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
        // A port that was free a moment ago; it stays the replica's for the whole run.
        let listen: SocketAddr = std::net::TcpListener::bind(("127.0.0.1", 0))?.local_addr()?;
        fs::write(folder.join("menagerie.toml"), configuration::text(listen, &folder, parts.password))?;
        let process = Mutex::new(None);
        Ok(Self { name, url: format!("http://{listen}"), program: parts.program.into(), folder, process, api, postgres })
    }

    pub fn configuration(&self) -> PathBuf {
        self.folder.join("menagerie.toml")
    }

    /// Starts it; its log goes on where it was.
    pub fn start(&self) -> Outcome {
        let log = File::options().create(true).append(true).open(self.folder.join("log"))?;
        let mut command = Command::new(&self.program);
        command.args(["serve", "--config"]).arg(self.configuration());
        command.stdin(Stdio::null()).stdout(log.try_clone()?).stderr(log);
        *held(&self.process) = Some(command.spawn()?);
        Ok(())
    }

    /// `kill -9`.
    pub fn kill(&self) {
        if let Some(mut child) = held(&self.process).take() {
            drop(child.kill());
            drop(child.wait());
        }
    }

    /// Sends it a signal.
    pub fn signal(&self, signal: &str) -> Outcome {
        let Some(pid) = held(&self.process).as_ref().map(Child::id) else { return Ok(()) };
        let mut command = Command::new("kill");
        command.args([signal, &pid.to_string()]);
        said(command, "").map(drop)
    }

    /// Whether it ended by itself, which it never should.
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
