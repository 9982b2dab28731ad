//! `menagerie local`: runs Menagerie for one user on their own machine.
//!
//! It starts a private Postgres from the installed binaries, shows the clusters in the kubeconfig
//! or the ensembles at given addresses, and opens a signed-in browser. Data persists between runs.

mod data_dir;
mod postgres;

use std::{
    fs,
    net::{SocketAddr, TcpListener},
    path::Path,
    process::ExitCode,
    time::Duration,
};

use clap::Args;
use menagerie_core::{
    addresses::{ConnectString, EnsembleAddress},
    config::{CargoLeptos, ClusterConfig, Config},
    error::LogError,
};
use menagerie_model::EnsembleName;
use menagerie_service::Services;
use secrecy::SecretString;
use tokio::time::{sleep, timeout};

use self::{data_dir::DataDir, postgres::Purpose};
use crate::serve;

/// The default listen address, used if it is free.
const DEFAULT_LISTEN: &str = "127.0.0.1:8080";
/// The group of the ensembles that `--zookeeper` names.
const LOCAL_GROUP: &str = "local";
/// Leaves room for the port in a label of 63 characters.
const MAX_NAME_CHARS: usize = 57;
/// How long the link waits for those ensembles to be found, so that it doesn't open an empty page.
const DISCOVERY_TIMEOUT: Duration = Duration::from_secs(15);

/// Options for `menagerie local`.
#[derive(Args, Debug)]
pub struct Local {
    /// Address to listen on. Defaults to 127.0.0.1:8080, or a free port if that is taken.
    #[arg(long)]
    listen: Option<SocketAddr>,
    /// Show the ensemble at this connect string, such as `host1:2181,host2:2181`, instead of the
    /// clusters in the kubeconfig. Can be repeated.
    #[arg(long, value_name = "CONNECT_STRING")]
    zookeeper: Vec<String>,
    /// The ports of `--zookeeper` speak TLS.
    #[arg(long, requires = "zookeeper")]
    zookeeper_tls: bool,
    /// Do not open the browser.
    #[arg(long)]
    no_browser: bool,
}

impl Local {
    /// Runs until SIGINT or SIGTERM.
    pub async fn run(&self) -> ExitCode {
        report(start(self).await)
    }

    /// Runs as the server of `cargo leptos`, with its files and address.
    ///
    /// Its data is in `.local/leptos` of the checkout, so that a development build never migrates
    /// the data of `menagerie local`.
    pub async fn run_for_cargo_leptos(leptos: CargoLeptos) -> ExitCode {
        let clusters = menagerie_kubernetes::clusters_from_kubeconfigs().unwrap_or_else(|error| {
            eprintln!("menagerie: {error}");
            Vec::new()
        });
        let configure = |database_url, clusters| Config {
            site_root: Some(leptos.site_root),
            ..Config::single_user(leptos.listen, database_url, clusters)
        };
        let data_dir = match DataDir::open_at(Path::new(".local/leptos")) {
            Ok(data_dir) => data_dir,
            Err(error) => return report(Err(error)),
        };
        report(serve_from(data_dir, Purpose::Development, clusters, configure, false).await)
    }
}

fn report(result: Result<ExitCode, String>) -> ExitCode {
    result.unwrap_or_else(|error| {
        eprintln!("menagerie: {error}");
        ExitCode::FAILURE
    })
}

async fn start(local: &Local) -> Result<ExitCode, String> {
    let local_addresses = parse_addresses(&local.zookeeper, local.zookeeper_tls)?;
    let with_hint =
        |error| format!("{error}. For a ZooKeeper outside Kubernetes, use --zookeeper HOST:PORT");
    let clusters = if local_addresses.is_empty() {
        menagerie_kubernetes::clusters_from_kubeconfigs().map_err(with_hint)?
    } else {
        Vec::new()
    };
    let data_dir = DataDir::open()?;
    let listen = match local.listen {
        Some(listen) => listen,
        None => free_address()?,
    };
    serve_from(
        data_dir,
        Purpose::Local,
        clusters,
        |database_url, clusters| Config {
            local_addresses,
            ..Config::single_user(listen, database_url, clusters)
        },
        !local.no_browser,
    )
    .await
}

/// Names each ensemble after its first server, so that its name and its history stay the same at
/// the next start.
fn parse_addresses(
    connect_strings: &[String],
    uses_tls: bool,
) -> Result<Vec<EnsembleAddress>, String> {
    let mut addresses: Vec<EnsembleAddress> = Vec::new();
    for text in connect_strings {
        // The error doesn't repeat the text, which may hold a password.
        let connect_string: ConnectString =
            text.parse().map_err(|error| format!("--zookeeper: {error}"))?;
        let Some(first) = connect_string.hosts.first() else { continue };
        let host: String = first
            .host
            .chars()
            .take(MAX_NAME_CHARS)
            .map(|c| if c.is_ascii_alphanumeric() { c } else { '-' })
            .collect();
        let name = EnsembleName::by_address(
            LOCAL_GROUP,
            format!("{host}-{}", first.port).trim_start_matches('-'),
        );
        if addresses.iter().any(|other| other.name == name) {
            return Err(format!("--zookeeper: two connect strings begin with {first}"));
        }
        addresses.push(EnsembleAddress { name, connect_string, uses_tls, admin_port: None });
    }
    Ok(addresses)
}

/// Starts Postgres in the data directory, and serves with the configuration that `configure` builds
/// from its URL.
async fn serve_from(
    data_dir: DataDir,
    purpose: Purpose,
    clusters: Vec<ClusterConfig>,
    configure: impl FnOnce(SecretString, Vec<ClusterConfig>) -> Config,
    open_browser: bool,
) -> Result<ExitCode, String> {
    let key_file = data_dir.key_file()?;
    let postgres = postgres::Postgres::start(&data_dir, purpose).await?;
    println!(
        "{} stored in {}. Press Ctrl-C to stop.",
        startup_summary(clusters.len()),
        data_dir.path().display()
    );
    let mut config = configure(postgres.url(), clusters);
    config.encryption_key_file = Some(key_file);
    let address_file = data_dir.address_file();
    let code = serve::run_with(config, async move |services, address| {
        announce(&services, &address_file, address, open_browser).await
    })
    .await;
    postgres.stop().await;
    // Hold the lock until Postgres has stopped, so that the next start doesn't find it running.
    drop(data_dir);
    Ok(code)
}

fn startup_summary(clusters: usize) -> String {
    match clusters {
        0 => "Accounts and history are".into(),
        1 => "One cluster found in your kubeconfig; accounts and history are".into(),
        n => format!("{n} clusters found in your kubeconfig; accounts and history are"),
    }
}

fn free_address() -> Result<SocketAddr, String> {
    let bound = TcpListener::bind(DEFAULT_LISTEN).or_else(|_| TcpListener::bind("127.0.0.1:0"));
    bound
        .and_then(|listener| listener.local_addr())
        .map_err(|error| format!("could not find a free port: {error}"))
}

/// Prints a one-time sign-in URL, and optionally opens it in the browser.
async fn announce(
    services: &Services,
    address_file: &Path,
    address: SocketAddr,
    open_browser: bool,
) {
    let secret = services.accounts.create_sign_in_secret().await;
    let found = async {
        while services
            .config
            .local_addresses
            .iter()
            .any(|address| services.lookup().status_of(&address.name).is_err())
        {
            sleep(Duration::from_millis(50)).await;
        }
    };
    timeout(DISCOVERY_TIMEOUT, found).await.ok_or_debug("could not find the ensembles in time");
    let sign_in_url = format!("http://{address}{}", menagerie_routes::login_link(&secret));
    // The file only improves the error message of a second instance.
    fs::write(address_file, format!("http://{address}/")).ok_or_debug("could not save the address");
    println!(
        "Menagerie is at http://{address}/. Sign in with this one-time link:\n\n    {sign_in_url}\n"
    );
    if open_browser && open::that_detached(&sign_in_url).is_err() {
        println!("Could not open a browser. Open the link manually.");
    }
}
