//! Locates Postgres, Kubernetes and other programs for the tests.

use std::{
    env,
    fs::{self, File},
    path::{Path, PathBuf},
    process::{Command, Stdio},
    sync::LazyLock,
};

/// The environment that a test binary runs against.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Tier {
    /// Plain processes on loopback, which the first test starts (`end2end/services/services.sh`).
    Loopback,
    /// A local node with a kubelet, which `make test-cluster` starts and names in environment
    /// variables.
    Node,
}

struct Environment {
    kubeconfig: PathBuf,
    database_url: String,
    /// Keeps the services on loopback running while this process lives.
    _in_use: Option<File>,
}

/// Caches a failure too, so that every test in the process reports the cause.
static ENVIRONMENT: LazyLock<Result<Environment, String>> = LazyLock::new(|| match crate::TIER {
    Tier::Loopback => start_services(),
    Tier::Node => read_variables(),
});

fn environment() -> &'static Environment {
    ENVIRONMENT.as_ref().unwrap_or_else(|error| panic!("{error}"))
}

fn start_services() -> Result<Environment, String> {
    fs::create_dir_all(repository(".local")).unwrap();
    let in_use = File::create(repository(".local/services.lock")).unwrap();
    in_use.lock_shared().unwrap();
    if !are_services_up() {
        let output = Command::new(repository("end2end/services/services.sh"))
            .arg("up")
            .stdin(Stdio::null())
            .output()
            .unwrap();
        if !output.status.success() {
            return Err(format!(
                "could not start the test services:\n{}",
                String::from_utf8_lossy(&output.stderr)
            ));
        }
    }
    let database_url =
        fs::read_to_string(repository(".local/services/database-url")).unwrap().trim().to_owned();
    Ok(Environment {
        kubeconfig: repository(".local/services/kubeconfig"),
        database_url,
        _in_use: Some(in_use),
    })
}

/// Returns whether `make test` has already started the services, which saves each test process a
/// run of the script.
#[expect(clippy::disallowed_methods, reason = "the script passes it on in the environment")]
fn are_services_up() -> bool {
    env::var("MENAGERIE_TEST_SERVICES").is_ok_and(|state| state == "up")
}

#[expect(
    clippy::disallowed_methods,
    reason = "the script that starts the node passes it on in the environment"
)]
fn read_variables() -> Result<Environment, String> {
    let read = |name| {
        env::var(name)
            .map_err(|_| format!("{name} is not set: run these tests with `make test-cluster`"))
    };
    Ok(Environment {
        kubeconfig: read("MENAGERIE_TEST_KUBECONFIG")?.into(),
        database_url: read("DATABASE_URL")?,
        _in_use: None,
    })
}

/// Resolves a path relative to the root of the repository.
pub fn repository(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).with_file_name(path)
}

/// Returns the kubeconfig of the cluster's administrator. Its folder is removed with the cluster.
pub fn kubeconfig() -> PathBuf {
    environment().kubeconfig.clone()
}

/// Returns the URL of a Postgres whose role may create databases.
pub fn database_url() -> &'static str {
    &environment().database_url
}

/// Returns the link to a program that `end2end/services/programs.sh` found or installed.
pub fn program_path(name: &str) -> PathBuf {
    environment();
    let path = repository(".local/bin").join(name);
    assert!(
        path.exists(),
        "{name} is not set up: CONTRIBUTING.md says which make target runs this test"
    );
    path
}

/// Returns a command for the program at [`program_path`].
pub fn program(name: &str) -> Command {
    Command::new(program_path(name))
}

/// Returns the folder of Postgres' programs, such as `pg_dump`.
pub fn postgres_programs() -> PathBuf {
    program_path("psql").canonicalize().unwrap().parent().unwrap().to_owned()
}

/// Returns a `kubectl` or `helm` command that runs as the cluster's administrator.
pub fn cluster_client(name: &str) -> Command {
    let mut command = program(name);
    command.env("KUBECONFIG", kubeconfig());
    command
}

/// Waits for a lock that is shared by all test processes of the cluster. Dropping the file releases
/// it.
pub async fn lock(name: &str) -> File {
    let file = File::create(kubeconfig().with_file_name(format!("{name}.lock"))).unwrap();
    tokio::task::spawn_blocking(move || file.lock().map(|()| file)).await.unwrap().unwrap()
}
