//! Runs Menagerie as a separate process, as in production, so that tests can kill it.

use std::{
    net::{SocketAddr, TcpListener},
    os::unix::process::CommandExt,
    path::{Path, PathBuf},
    pin::pin,
    process::{Child, Command, Stdio},
    time::Duration,
};

use axum::http::Request;
use kube::{
    Client, Config,
    config::{KubeConfigOptions, Kubeconfig},
};
use menagerie_core::config::ClusterConfig;
use tempfile::TempDir;
use tokio::{
    io::{AsyncBufReadExt, BufReader, Lines},
    process::{ChildStderr, ChildStdout},
};

use super::{
    environment::{kubeconfig, repository},
    operations::wait_until,
};

/// Returns a loopback address whose port was free a moment ago.
///
/// It is below the ports that the kernel hands out, so that no outgoing connection takes it before
/// the caller listens.
pub fn free_address() -> SocketAddr {
    let listener = (0..100)
        .find_map(|_| TcpListener::bind(("127.0.0.1", rand::random_range(20_000..30_000))).ok());
    listener.expect("a free port").local_addr().unwrap()
}

/// Waits until the address accepts connections.
pub async fn wait_until_listening(address: SocketAddr) {
    for _ in 0..300 {
        if tokio::net::TcpStream::connect(address).await.is_ok() {
            return;
        }
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
    panic!("nothing is listening on {address}");
}

/// Builds a command for a program that refuses to run as root. It runs as `nobody` if the tests run
/// as root.
pub fn unprivileged(program: &Path) -> Command {
    const NOBODY: u32 = 65_534;
    let mut command = Command::new(program);
    if rustix::process::geteuid().is_root() {
        command.uid(NOBODY).gid(NOBODY);
    }
    command
}

/// A running `menagerie serve`; it is killed when dropped.
pub struct ServerProcess {
    child: Child,
    listen: SocketAddr,
    _folder: TempDir,
}

impl ServerProcess {
    /// Starts a server for this database and cluster, with short leases and waits.
    pub fn start(database_url: &str, cluster: &ClusterConfig) -> Self {
        Self::start_with_env(database_url, cluster, &[])
    }

    /// Starts a server like [`Self::start`], with extra environment variables.
    pub fn start_with_env(
        database_url: &str,
        cluster: &ClusterConfig,
        variables: &[(&str, String)],
    ) -> Self {
        let kubeconfig = cluster.kubeconfig.as_ref().unwrap().display();
        let namespace = cluster
            .namespace
            .as_ref()
            .map(|name| format!("namespace = '{name}'\n"))
            .unwrap_or_default();
        let listen = free_address();
        let text = format!(
            "listen = '{listen}'\ndatabase_url = '{database_url}'\n[[clusters]]\nname = '{}'\n\
             kubeconfig = '{kubeconfig}'\n{namespace}[operation]\nsteady_s = 4\nwatch_s = 2\n\
             lease_s = 4\n[log]\nformat = 'text'\nfilter = 'warn,menagerie_engine=info'\n",
            cluster.name
        );
        Self::start_binary(Path::new(env!("CARGO_BIN_EXE_menagerie")), listen, &text, variables)
    }

    /// Starts any Menagerie binary. `config` must make it listen on `listen`.
    pub fn start_binary(
        program: &Path,
        listen: SocketAddr,
        config: &str,
        variables: &[(&str, String)],
    ) -> Self {
        Self::start_command(
            listen,
            config,
            Command::new(program).envs(variables.iter().cloned()).stdout(Stdio::null()),
        )
    }

    /// Starts this build, after `prepare` has set its environment or piped its output. `config`
    /// must make it listen on `listen`.
    pub fn start_prepared(
        listen: SocketAddr,
        config: &str,
        prepare: impl FnOnce(&mut Command) -> &mut Command,
    ) -> Self {
        Self::start_command(
            listen,
            config,
            prepare(&mut Command::new(env!("CARGO_BIN_EXE_menagerie"))),
        )
    }

    fn start_command(listen: SocketAddr, config: &str, command: &mut Command) -> Self {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("menagerie.toml");
        std::fs::write(&file, config).unwrap();
        let child = command.args(["serve", "--config"]).arg(&file).spawn().unwrap();
        Self { child, listen, _folder: folder }
    }

    /// Waits until the server is listening, and returns its address.
    pub async fn address(&self) -> SocketAddr {
        wait_until_listening(self.listen).await;
        self.listen
    }

    /// Takes the piped standard output.
    pub fn stdout_lines(&mut self) -> Lines<BufReader<ChildStdout>> {
        BufReader::new(ChildStdout::from_std(self.child.stdout.take().unwrap()).unwrap()).lines()
    }

    /// Takes the piped log.
    pub fn stderr_lines(&mut self) -> Lines<BufReader<ChildStderr>> {
        BufReader::new(ChildStderr::from_std(self.child.stderr.take().unwrap()).unwrap()).lines()
    }

    /// Returns the resident set size in kB.
    pub fn resident_kb(&self) -> u64 {
        self.status_kb("VmRSS:")
    }

    /// Runs `work` and prints the peak growth of the process's memory. If that reaches `max_kb`,
    /// the test fails, which kills the process.
    pub async fn with_memory_limit<T>(
        &self,
        max_kb: u64,
        label: &str,
        work: impl Future<Output = T>,
    ) -> T {
        // Resets the peak to the current size.
        std::fs::write(format!("/proc/{}/clear_refs", self.child.id()), "5").unwrap();
        let before = self.resident_kb();
        let mut work = pin!(work);
        loop {
            let result = tokio::time::timeout(Duration::from_millis(50), &mut work).await;
            let added_kb = self.status_kb("VmHWM:").saturating_sub(before);
            assert!(added_kb < max_kb, "{label} added {added_kb} kB");
            if let Ok(result) = result {
                println!("{label} added {added_kb} kB");
                return result;
            }
        }
    }

    fn status_kb(&self, key: &str) -> u64 {
        let status = std::fs::read_to_string(format!("/proc/{}/status", self.child.id())).unwrap();
        status
            .lines()
            .find_map(|line| line.strip_prefix(key)?.split_whitespace().next()?.parse().ok())
            .unwrap()
    }

    /// Sends SIGTERM and waits for the exit status.
    pub fn terminate(&mut self) -> std::process::ExitStatus {
        Command::new("kill").arg(self.child.id().to_string()).status().unwrap();
        self.child.wait().unwrap()
    }

    /// Waits until the server exits by itself.
    pub async fn wait_for_exit(&mut self) -> std::process::ExitStatus {
        wait_until("the server exits", 30, async || self.child.try_wait().unwrap().is_some()).await;
        self.child.wait().unwrap()
    }

    /// Sends SIGKILL and waits until the process has exited.
    pub fn kill(self) {
        drop(self);
    }
}

impl Drop for ServerProcess {
    fn drop(&mut self) {
        drop(self.child.kill());
        drop(self.child.wait());
    }
}

/// A second API server, on loopback port 6444, that can't stream the initial list of a watch. It is
/// killed when dropped.
pub struct OlderApiServer(Child);

impl OlderApiServer {
    /// Starts the API server and waits until it is ready. It rejects all requests until it has
    /// loaded the roles.
    pub async fn start() -> Self {
        let started = Self::spawn();
        let config = Config::from_custom_kubeconfig(
            older_api_kubeconfig(kubeconfig()),
            &KubeConfigOptions::default(),
        )
        .await
        .unwrap();
        let client = Client::try_from(config).unwrap();
        let ready = || Request::get("/readyz").body(Vec::new()).unwrap();
        for _ in 0..3_000 {
            if client.request_text(ready()).await.is_ok() {
                return started;
            }
            tokio::time::sleep(Duration::from_millis(100)).await;
        }
        panic!("the second API server is not ready after five minutes");
    }

    fn spawn() -> Self {
        let mut command = Command::new(repository("end2end/services/services.sh"));
        command
            .arg("older-apiserver")
            .stdin(Stdio::null())
            .stdout(Stdio::null())
            .stderr(Stdio::null());
        Self(command.spawn().unwrap())
    }
}

/// Reads a kubeconfig and points it at the second API server.
pub fn older_api_kubeconfig(file: PathBuf) -> Kubeconfig {
    let mut config = Kubeconfig::read_from(file).unwrap();
    let cluster = config.clusters[0].cluster.as_mut().unwrap();
    cluster.server = cluster.server.as_ref().map(|server| server.replace(":6443", ":6444"));
    config
}

impl Drop for OlderApiServer {
    fn drop(&mut self) {
        drop(self.0.kill());
        drop(self.0.wait());
    }
}
