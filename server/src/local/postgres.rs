//! A private Postgres, run from the installed binaries. It has no TCP port, only a Unix socket that
//! other users can't reach.

use std::{
    fs::{self, Permissions},
    io,
    os::unix::fs::{PermissionsExt, chown},
    path::{Path, PathBuf},
    process::Stdio,
};

use menagerie_core::config::path_dirs;
use secrecy::SecretString;
use tempfile::TempDir;
use tokio::process::Command;
use tracing::debug;

use super::data_dir::DataDir;

/// Install locations outside `PATH`: Debian, Red Hat, Homebrew on Apple silicon and on Intel, and
/// Postgres.app.
const INSTALL_DIRS: [(&str, &str); 5] = [
    ("/usr/lib/postgresql", "bin"),
    ("/usr", "bin"),
    ("/opt/homebrew/opt", "bin"),
    ("/usr/local/opt", "bin"),
    ("/Applications/Postgres.app/Contents/Versions", "bin"),
];
const NOT_INSTALLED_MESSAGE: &str = "Menagerie needs Postgres to store accounts and history. \
    Install it with `apt install postgresql`, `dnf install postgresql-server` or `brew install \
    postgresql`; no further setup is needed";

/// The UID of the `nobody` user, used because Postgres refuses to run as root.
const NOBODY_UID: u32 = 65_534;

/// The command that Postgres is started for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Purpose {
    /// `menagerie local`.
    Local,
    /// `cargo leptos`. Also accepts the binaries that `make test` fetched, and works as root, often
    /// the only user in a development container.
    Development,
}

/// A running Postgres server.
pub(super) struct Postgres {
    bin_dir: PathBuf,
    data: PathBuf,
    /// The socket's directory. It is temporary because socket paths must be short.
    socket: TempDir,
    runs_as_nobody: bool,
}

impl Postgres {
    /// Starts Postgres, initialising its data directory if needed.
    pub(super) async fn start(dir: &DataDir, purpose: Purpose) -> Result<Self, String> {
        let fetched = || {
            std::path::absolute(".local/bin")
                .ok()
                .filter(|dir| purpose == Purpose::Development && has_binaries(dir))
        };
        let bin_dir = find_bin_dir().or_else(fetched).ok_or(NOT_INSTALLED_MESSAGE)?;
        // Any user who can reach the socket is the superuser.
        let socket = tempfile::Builder::new()
            .prefix("menagerie")
            .permissions(Permissions::from_mode(0o700))
            .tempdir();
        let socket =
            socket.map_err(|error| format!("could not create a socket folder: {error}"))?;
        let runs_as_nobody =
            purpose == Purpose::Development && rustix::process::geteuid().is_root();
        let this = Self { bin_dir, data: dir.path().join("postgres"), socket, runs_as_nobody };
        if runs_as_nobody {
            this.chown_dirs()
                .map_err(|error| format!("could not prepare {}: {error}", this.data.display()))?;
        }
        if !this.data.join("PG_VERSION").exists() {
            this.run(
                "initdb",
                &["--username=menagerie", "--auth=trust", "--encoding=UTF8", "--locale=C"],
            )
            .await?;
        }
        // Stop a Postgres left behind by a killed process, because its socket is in another
        // directory.
        if let Err(error) = this.run("pg_ctl", &["stop", "--mode=fast", "--wait"]).await {
            debug!(error, "stopped no earlier Postgres");
        }
        let log = if runs_as_nobody { &this.data } else { dir.path() }.join("postgres.log");
        let options = format!(
            "-c listen_addresses='' -c unix_socket_directories='{}' -c max_connections=40",
            this.socket.path().display()
        );
        this.run(
            "pg_ctl",
            &["start", "--wait", "--log", &log.display().to_string(), "--options", &options],
        )
        .await
        .map_err(|error| format!("{error}. Its log is {}", log.display()))?;
        Ok(this)
    }

    pub(super) fn url(&self) -> SecretString {
        format!("postgres:///postgres?host={}&user=menagerie", self.socket.path().display()).into()
    }

    pub(super) async fn stop(self) {
        if let Err(error) = self.run("pg_ctl", &["stop", "--mode=fast", "--wait"]).await {
            eprintln!("menagerie: {error}");
        }
    }

    /// Makes `nobody` the owner of the socket directory and of a new data directory. Existing data
    /// keeps its owner.
    fn chown_dirs(&self) -> io::Result<()> {
        if !self.data.exists() {
            fs::create_dir(&self.data)?;
            chown(&self.data, Some(NOBODY_UID), Some(NOBODY_UID))?;
        }
        chown(self.socket.path(), Some(NOBODY_UID), Some(NOBODY_UID))
    }

    async fn run(&self, program: &str, arguments: &[&str]) -> Result<(), String> {
        let mut command = Command::new(self.bin_dir.join(program));
        if self.runs_as_nobody {
            command.uid(NOBODY_UID).gid(NOBODY_UID).current_dir("/");
        }
        // Use a separate process group, so that Ctrl-C reaches only Menagerie, which must stop
        // first.
        command
            .args(arguments)
            .arg("-D")
            .arg(&self.data)
            .process_group(0)
            .stdin(Stdio::null())
            .stdout(Stdio::null());
        let output =
            command.output().await.map_err(|error| format!("could not run {program}: {error}"))?;
        let stderr = String::from_utf8_lossy(&output.stderr);
        if output.status.success() {
            Ok(())
        } else {
            Err(format!("{program} failed: {}", stderr.trim()))
        }
    }
}

fn has_binaries(folder: &Path) -> bool {
    ["initdb", "pg_ctl", "postgres"].iter().all(|program| folder.join(program).is_file())
}

/// Finds the Postgres binaries on `PATH`, or else the newest version in `INSTALL_DIRS`.
fn find_bin_dir() -> Option<PathBuf> {
    let has_all = |folder: &PathBuf| has_binaries(folder);
    path_dirs().into_iter().find(has_all).or_else(|| {
        let versions = INSTALL_DIRS
            .iter()
            .flat_map(|(folder, suffix)| candidate_dirs(Path::new(folder), suffix));
        versions.filter(has_all).max_by_key(|folder| major_version(folder))
    })
}

fn candidate_dirs(folder: &Path, suffix: &str) -> Vec<PathBuf> {
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    entries.map(|entry| entry.path().join(suffix)).chain([folder.join(suffix)]).collect()
}

/// Parses the major version from a path, so that `postgresql@17` and `17` rank above `9.6`.
fn major_version(folder: &Path) -> u32 {
    let name = folder
        .parent()
        .and_then(Path::file_name)
        .unwrap_or_default()
        .to_string_lossy()
        .into_owned();
    let digits: String =
        name.chars().skip_while(|c| !c.is_ascii_digit()).take_while(char::is_ascii_digit).collect();
    digits.parse().unwrap_or_default()
}
