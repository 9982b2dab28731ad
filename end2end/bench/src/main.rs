//! The benchmark behind `make bench`: measures Menagerie with a simulated fleet of 1,000 ensembles.
//!
//! `objects` creates the Kubernetes objects of each `Ensemble`, `farm` responds for its members,
//! and `measure` fills a `Report`. The benchmark treats Menagerie as a black box and must not
//! depend on its crates.

mod farm;
mod fleet;
mod measure;
mod objects;
mod size;
mod znodes;

use std::path::PathBuf;

use clap::{Parser, Subcommand};

/// Any error. Errors are only printed, and the logs have the details.
type BoxError = Box<dyn std::error::Error + Send + Sync>;
type BenchResult<T = ()> = Result<T, BoxError>;

/// Benchmarks Menagerie with 1,000 ensembles.
#[derive(Debug, Parser)]
struct Cli {
    /// Use a small fleet and short measurements. The results are meaningless.
    #[arg(long, global = true)]
    smoke: bool,
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Simulates every member of the fleet.
    Farm {
        /// Simulate members with the AdminServer disabled.
        #[arg(long)]
        without_admin_servers: bool,
    },
    /// Creates the fleet's objects and waits until every pod is running.
    Fleet {
        /// The node's kubeconfig.
        #[arg(long)]
        kubeconfig: PathBuf,
    },
    /// Creates the test znodes in a real ensemble.
    Znodes {
        /// The ensemble's `HOST:PORT`.
        zookeeper: String,
    },
    /// Starts Menagerie, measures it and prints the results.
    Measure(Box<measure::Arguments>),
    /// Starts Menagerie, and measures large changes to the znodes of one server.
    Bulk(Box<measure::bulk::Arguments>),
}

#[tokio::main]
async fn main() -> BenchResult {
    let cli = Cli::parse();
    if cli.smoke {
        size::enable_smoke();
    }
    match cli.command {
        Command::Farm { without_admin_servers } => farm::serve(!without_admin_servers).await,
        Command::Fleet { kubeconfig } => objects::create(&kubeconfig).await,
        Command::Znodes { zookeeper } => znodes::fill(&zookeeper).await,
        Command::Measure(arguments) => measure::run(*arguments).await,
        Command::Bulk(arguments) => measure::bulk::run(*arguments).await,
    }
}
