//! The command `menagerie`: reads the configuration, starts logs, builds, serves, drains.

use std::{net::SocketAddr, path::PathBuf, process::ExitCode};

use clap::{CommandFactory, Parser, Subcommand};
use server::{
    command,
    config::{CargoLeptos, Config, ConfigError},
    local::{self, Local},
    maintain::{self, Maintain},
};

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// A control panel for ZooKeeper ensembles on Kubernetes.
#[derive(Parser)]
#[command(version)]
struct Cli {
    #[command(subcommand)]
    command: Command,
    /// Configuration file (TOML).
    #[arg(long, global = true, env = "MENAGERIE_CONFIG")]
    config: Option<PathBuf>,
    #[command(flatten)]
    panel: command::Panel,
}

#[derive(Subcommand)]
enum Command {
    /// Run the server.
    Serve {
        /// Address to listen on, instead of the configured one.
        #[arg(long)]
        listen: Option<SocketAddr>,
    },
    /// Show the clusters of your kubeconfig on this machine, with a Postgres of its own; opens the browser signed in.
    Local(Local),
    #[command(flatten)]
    Maintain(Maintain),
    #[command(flatten)]
    Ask(command::Ask),
    /// Print completion for a shell.
    Completion {
        /// The shell.
        shell: clap_complete::Shell,
    },
    /// Manual pages, one for each command, into a folder: for packages.
    #[command(hide = true)]
    Manual {
        /// The folder, which exists.
        folder: PathBuf,
    },
}

#[tokio::main]
async fn main() -> ExitCode {
    // `cargo leptos watch` starts the program without arguments.
    if let Some(leptos) = CargoLeptos::from_environment().filter(|_| std::env::args_os().len() == 1) {
        return local::run_for_cargo_leptos(leptos).await;
    }
    let cli = Cli::parse();
    match &cli.command {
        Command::Serve { listen } => match configured(Config::load(cli.config.as_deref(), *listen)) {
            Ok(config) => server::serve::run(config).await,
            Err(code) => code,
        },
        Command::Local(args) => local::run(args).await,
        Command::Maintain(deed) => {
            let load = if deed.needs_clusters() { |file| Config::load(file, None) } else { Config::load_for_database };
            match configured(load(cli.config.as_deref())) {
                Ok(config) => maintain::run(&config, deed).await,
                Err(code) => code,
            }
        }
        Command::Ask(ask) => match command::run(&cli.panel, ask).await {
            Ok(()) | Err(command::Failure::Unread) => ExitCode::SUCCESS,
            Err(failure) => {
                eprintln!("menagerie: {failure}");
                failure.code()
            }
        },
        Command::Completion { shell } => {
            clap_complete::generate(*shell, &mut Cli::command(), "menagerie", &mut std::io::stdout());
            ExitCode::SUCCESS
        }
        Command::Manual { folder } => match clap_mangen::generate_to(Cli::command(), folder) {
            Ok(()) => ExitCode::SUCCESS,
            Err(error) => {
                eprintln!("menagerie: could not write to {}: {error}", folder.display());
                ExitCode::FAILURE
            }
        },
    }
}

/// What runs in this process needs the configuration; what asks a panel does not.
fn configured(config: Result<Config, ConfigError>) -> Result<Config, ExitCode> {
    config.map_err(|error| {
        eprintln!("menagerie: {error}");
        ExitCode::from(2)
    })
}
