//! Runs the measurements and their baselines together, on one machine.

mod addresses;
mod backups;
pub mod bulk;
mod changes;
mod clients;
mod first_load;
mod history;
mod idle;
mod lists;
mod load;
mod logs;
mod moves;
mod own_ensemble;
mod process;
mod report;
mod self_service;
mod server;
mod startup;
mod tenants;
mod trees;
mod wide;

use std::path::PathBuf;

use clap::{Args, ValueEnum};
use report::Report;
use server::{ApiClient, Server};

use crate::BenchResult;

/// The server to measure and the tools to use.
#[derive(Args, Debug)]
pub struct Arguments {
    /// The `menagerie` binary.
    #[arg(long)]
    panel: PathBuf,
    /// Menagerie's configuration file.
    #[arg(long)]
    config: PathBuf,
    /// The URL at which Menagerie listens.
    #[arg(long)]
    url: String,
    /// The URL of Menagerie's database.
    #[arg(long, env = "BENCH_DATABASE")]
    database: String,
    /// A file with the first administrator's password.
    #[arg(long)]
    password_file: PathBuf,
    /// The node's kubeconfig.
    #[arg(long)]
    kubeconfig: PathBuf,
    /// `HOST:PORT` of the ensemble with the wide znodes.
    #[arg(long)]
    zookeeper: String,
    /// A Python interpreter with kazoo installed.
    #[arg(long)]
    python: PathBuf,
    /// The classpath of ZooKeeper's Java client.
    #[arg(long)]
    classpath: String,
    /// The `kubectl` program.
    #[arg(long)]
    kubectl: PathBuf,
    /// Run only these measurements. By default, all are run.
    #[arg(long, value_delimiter = ',')]
    only: Vec<Suite>,
}

impl Arguments {
    fn selects(&self, suite: Suite) -> bool {
        self.only.is_empty() || self.only.contains(&suite)
    }
}

/// A group of related measurements.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum Suite {
    Start,
    Rest,
    Lists,
    Changes,
    FirstLoad,
    Znodes,
    Trees,
    Logs,
    History,
    SelfService,
    Backups,
    Restores,
    Clients,
    Writes,
    Addresses,
    Moves,
    Tenants,
}

impl Suite {
    const fn needs_fleet(self) -> bool {
        !matches!(
            self,
            Self::Trees
                | Self::Backups
                | Self::Restores
                | Self::Clients
                | Self::Writes
                | Self::Moves
                | Self::Tenants
        )
    }
}

/// Runs the selected measurements in order and prints the report.
pub async fn run(arguments: Arguments) -> BenchResult {
    println!(
        "one-minute load average: {}; Menagerie, the load generator and Kubernetes share this \
         machine",
        process::load_average()?
    );
    let mut report = Report::default();
    // The first start isn't measured, because it creates the tables, the administrator and the
    // token.
    let mut server = Server::start(&arguments, server::SLOW_POLLING)?;
    let api = ApiClient::sign_in(&server, &arguments.password_file).await?;
    if arguments.selects(Suite::Start) {
        server = startup::measure(server, &arguments, &api, &mut report).await?;
    }
    if !arguments.only.is_empty() && !arguments.only.iter().any(|suite| suite.needs_fleet()) {
        startup::wait_for_total(&api, "&health=serves", |total| total > 0).await
    } else {
        startup::wait_for_health(&api).await
    }?;
    if arguments.selects(Suite::Rest) {
        idle::measure(&server, "every member polled every 10 s", Some([15.0, 128.0]), &mut report)
            .await?;
    }
    if arguments.selects(Suite::Lists) {
        lists::measure(&server, &arguments, &api, &mut report).await?;
    }
    if arguments.selects(Suite::Changes) {
        changes::measure(&server, &arguments, &api, &mut report).await?;
    }
    if arguments.selects(Suite::FirstLoad) {
        first_load::measure(&arguments, &mut report).await?;
    }
    if arguments.selects(Suite::Znodes) {
        wide::measure(&arguments, &api, &mut report).await?;
    }
    if arguments.selects(Suite::Trees) {
        trees::measure(&server, &arguments, &api, &mut report).await?;
    }
    if arguments.selects(Suite::Logs) {
        logs::measure(&arguments, &api, &mut report).await?;
    }
    if arguments.selects(Suite::Rest) {
        let settings = [
            (server::DEFAULT_SETTINGS, "default settings", Some([20.0, 160.0])),
            (server::NO_CLIENT_CHECKS, "without the canary and the surveys", None),
            (server::UNIFORM_POLLING, "every member polled every 2 s", None),
        ];
        for (environment, label, targets) in settings {
            drop(server);
            server = Server::start(&arguments, environment)?;
            startup::wait_for_health(&api).await?;
            idle::measure(&server, label, targets, &mut report).await?;
        }
    }
    drop(server);
    if arguments.selects(Suite::History) {
        history::measure(&arguments, &api, &mut report).await?;
    }
    if arguments.selects(Suite::SelfService) {
        self_service::measure(&arguments, &api, &mut report).await?;
    }
    if arguments.selects(Suite::Backups) || arguments.selects(Suite::Restores) {
        backups::measure(&arguments, &api, &mut report).await?;
    }
    if arguments.selects(Suite::Clients) || arguments.selects(Suite::Writes) {
        clients::measure(&arguments, &api, &mut report).await?;
    }
    if arguments.selects(Suite::Addresses) {
        addresses::measure(&arguments, &api, &mut report).await?;
    }
    if arguments.selects(Suite::Moves) {
        moves::measure(&arguments, &api, &mut report).await?;
    }
    if arguments.selects(Suite::Tenants) {
        tenants::measure(&arguments, &api, &mut report).await?;
    }
    println!("\n{report}");
    Ok(())
}
