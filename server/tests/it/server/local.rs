//! Runs `menagerie local` as a user would, with only a kubeconfig and the Postgres binaries.

use std::{
    fs,
    io::{BufRead, BufReader},
    path::Path,
    process::{Child, Command, ExitStatus, Stdio},
    time::Duration,
};

use menagerie_core::tls::http_client;
use reqwest::StatusCode;

use crate::support::{environment::program_path, kube, process::unprivileged};

/// Builds a `menagerie local` command that runs as an unprivileged user.
///
/// Tests often run as root, which Postgres refuses. The unprivileged user can't read the binary or
/// the kubeconfig, so both are copied to `home`.
fn local_command(home: &Path) -> Command {
    let binary = home.join("menagerie");
    if !binary.exists() {
        fs::copy(env!("CARGO_BIN_EXE_menagerie"), &binary).unwrap();
        fs::copy(kube::server_kubeconfig(), home.join("kubeconfig")).unwrap();
        Command::new("chmod").arg("-R").arg("a+rwX").arg(home).status().unwrap();
    }
    let postgres = fs::read_link(program_path("initdb")).unwrap().with_file_name("");
    let mut command = unprivileged(&binary);
    command.env("PATH", format!("{}:/usr/bin:/bin", postgres.display()));
    command.args(["local", "--no-browser", "--listen", "127.0.0.1:0"]);
    command
        .current_dir(home)
        .env("HOME", home)
        .env("XDG_DATA_HOME", home.join("data"))
        .env("KUBECONFIG", home.join("kubeconfig"));
    command.stdout(Stdio::piped()).stderr(Stdio::piped());
    command
}

/// A running server. Dropping it interrupts it, so that a failed test leaves no Postgres behind.
struct Server(Child);

impl Server {
    /// Sends SIGINT and returns the exit status, or `None` if the process had to be killed.
    fn interrupt(&mut self) -> Option<ExitStatus> {
        Command::new("kill").args(["-INT", &self.0.id().to_string()]).status().unwrap();
        for _ in 0..600 {
            if let Some(status) = self.0.try_wait().unwrap() {
                return Some(status);
            }
            std::thread::sleep(Duration::from_millis(100));
        }
        drop(self.0.kill());
        None
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        if matches!(self.0.try_wait(), Ok(None)) {
            self.interrupt();
        }
    }
}

/// Starts the server and returns its process and sign-in URL.
fn start(home: &Path) -> (Server, String) {
    spawn(&mut local_command(home))
}

fn spawn(command: &mut Command) -> (Server, String) {
    // Discard stderr, because an unread pipe would block the process once it is full.
    let mut child = command.stderr(Stdio::null()).spawn().unwrap();
    let lines = BufReader::new(child.stdout.take().unwrap()).lines().map_while(Result::ok);
    let sign_in_url =
        lines.map(|line| line.trim().to_owned()).find(|line| line.starts_with("http://"));
    (Server(child), sign_in_url.expect("a sign-in URL"))
}

fn assert_stops_cleanly(mut server: Server) {
    let status = server.interrupt().expect("the process exits");
    assert!(status.success(), "{status}");
}

#[tokio::test(flavor = "multi_thread")]
async fn local_mode_runs_postgres_and_persists_data() {
    let home = tempfile::Builder::new().tempdir_in("/var/tmp").unwrap();
    let (first, sign_in_url) = start(home.path());
    let browser = http_client().cookie_store(true).build().unwrap();
    assert_eq!(
        browser.get(&sign_in_url).send().await.unwrap().url().path(),
        "/",
        "the link redirects to the fleet page"
    );
    let reused =
        http_client().cookie_store(true).build().unwrap().get(&sign_in_url).send().await.unwrap();
    assert!(
        reused.url().path() == "/login" && reused.status() == StatusCode::UNAUTHORIZED,
        "the link works only once"
    );

    let second = local_command(home.path()).output().unwrap();
    let stderr = String::from_utf8(second.stderr).unwrap();
    assert!(
        !second.status.success() && stderr.contains("already running: http://127.0.0.1:"),
        "{stderr}"
    );
    assert_stops_cleanly(first);

    let (third, sign_in_url) = start(home.path());
    let browser = http_client().cookie_store(true).build().unwrap();
    browser.get(&sign_in_url).send().await.unwrap();
    let audit = browser
        .get(sign_in_url.split("/enter/").next().unwrap().to_owned() + "/audit")
        .send()
        .await
        .unwrap()
        .text()
        .await
        .unwrap();
    assert_eq!(audit.matches("'action':'sign_in'").count(), 2, "{audit}");
    assert_stops_cleanly(third);
}

#[tokio::test(flavor = "multi_thread")]
async fn local_mode_opens_an_ensemble_by_its_address_without_a_kubeconfig() {
    let machines = crate::support::machines::Machines::start("3.9.7", 1).await;
    let home = tempfile::Builder::new().tempdir_in("/var/tmp").unwrap();
    let (server, sign_in_url) = spawn(
        local_command(home.path())
            .env_remove("KUBECONFIG")
            .args(["--zookeeper", &machines.connect_string()]),
    );
    let browser = http_client().cookie_store(true).build().unwrap();
    let url = browser.get(&sign_in_url).send().await.unwrap().url().clone();
    assert!(url.path().starts_with("/ensembles/by_address/local/127-"), "{url}");
    let explorer = browser
        .get(format!("{url}/znodes?path=/zookeeper"))
        .send()
        .await
        .unwrap()
        .text()
        .await
        .unwrap();
    assert!(explorer.contains("/zookeeper/quota"), "{explorer}");
    assert_stops_cleanly(server);
}
