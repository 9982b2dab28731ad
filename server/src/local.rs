//! `menagerie local`: runs Menagerie for one user on their own machine.
//!
//! It starts a private Postgres from the installed binaries, shows the clusters in the kubeconfig and opens a signed-in browser. Data
//! persists between runs.

mod folder;
mod postgres;

use std::{
    fs,
    net::{SocketAddr, TcpListener},
    path::Path,
    process::ExitCode,
};

use clap::Args;
use menagerie_core::config::{CargoLeptos, ClusterConfig, Config};
use menagerie_service::Services;
use secrecy::SecretString;

use self::{folder::Folder, postgres::Purpose};
use crate::serve;

/// The default listen address, used if it is free.
const USUAL: &str = "127.0.0.1:8080";

/// Options for `menagerie local`.
#[derive(Args, Debug)]
pub struct Local {
    /// Address to listen on. Defaults to 127.0.0.1:8080, or a free port if that is taken.
    #[arg(long)]
    listen: Option<SocketAddr>,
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
    /// Its data is in `.local/leptos` of the checkout, so that a development build never migrates the data of `menagerie local`.
    pub async fn run_for_cargo_leptos(leptos: CargoLeptos) -> ExitCode {
        let clusters = menagerie_kubernetes::of_kubeconfigs().unwrap_or_else(|why| {
            eprintln!("menagerie: {why}");
            Vec::new()
        });
        let configure = |database_url, clusters| Config {
            site_root: Some(leptos.site_root),
            ..Config::for_one_person(leptos.listen, database_url, clusters)
        };
        report(async { serve_from(Folder::at(Path::new(".local/leptos"))?, Purpose::Development, clusters, configure, false).await }.await)
    }
}

fn report(result: Result<ExitCode, String>) -> ExitCode {
    result.unwrap_or_else(|why| {
        eprintln!("menagerie: {why}");
        ExitCode::FAILURE
    })
}

async fn start(local: &Local) -> Result<ExitCode, String> {
    let clusters = menagerie_kubernetes::of_kubeconfigs()?;
    let folder = Folder::open()?;
    let listen = local.listen.map_or_else(free, Ok)?;
    serve_from(
        folder,
        Purpose::Laptop,
        clusters,
        |database_url, clusters| Config::for_one_person(listen, database_url, clusters),
        !local.no_browser,
    )
    .await
}

/// Starts Postgres in the data directory, and serves with the configuration that `configure` builds from its URL.
async fn serve_from(
    folder: Folder,
    purpose: Purpose,
    clusters: Vec<ClusterConfig>,
    configure: impl FnOnce(SecretString, Vec<ClusterConfig>) -> Config,
    is_seen: bool,
) -> Result<ExitCode, String> {
    let postgres = postgres::Postgres::start(&folder, purpose).await?;
    println!("{} stored in {}. Press Ctrl-C to stop.", counted(clusters.len()), folder.path().display());
    let mut config = configure(postgres.url(), clusters);
    config.encryption_key_file = Some(folder.key()?);
    let note = folder.note();
    let code = serve::run_and(config, async move |services, address| greet(&services, &note, address, is_seen).await).await;
    postgres.stop().await;
    // Hold the lock until Postgres has stopped, so that the next start doesn't find it running.
    drop(folder);
    Ok(code)
}

fn counted(clusters: usize) -> String {
    match clusters {
        1 => "One cluster found in your kubeconfig; accounts and history are".into(),
        n => format!("{n} clusters found in your kubeconfig; accounts and history are"),
    }
}

fn free() -> Result<SocketAddr, String> {
    let usual = TcpListener::bind(USUAL).or_else(|_| TcpListener::bind("127.0.0.1:0"));
    usual.and_then(|listener| listener.local_addr()).map_err(|error| format!("could not find a free port: {error}"))
}

/// Prints a one-time sign-in URL, and optionally opens it in the browser.
async fn greet(services: &Services, note: &Path, address: SocketAddr, is_seen: bool) {
    let secret = services.accounts.let_in().await;
    let door = format!("http://{address}{}", menagerie_routes::enter(&secret));
    // The file only improves the error message of a second instance.
    let _ = fs::write(note, format!("http://{address}/"));
    println!("Menagerie is at http://{address}/. Sign in with this one-time link:\n\n    {door}\n");
    if is_seen && open::that_detached(&door).is_err() {
        println!("Could not open a browser. Open the link manually.");
    }
}
