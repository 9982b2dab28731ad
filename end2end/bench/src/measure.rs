//! Runs the measurements and their baselines together, on one machine.

mod baseline;
mod changes;
mod history;
mod lists;
mod load;
mod logs;
mod panel;
mod process;
mod report;
mod rest;
mod start;
mod trees;
mod wide;

use std::path::PathBuf;

use clap::{Args, ValueEnum};
use panel::{Panel, Visitor};
use report::Report;

use crate::Outcome;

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
    /// Run only these measurements. By default, all are run.
    #[arg(long, value_delimiter = ',')]
    only: Vec<Figures>,
}

/// A group of related measurements.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum Figures {
    Start,
    Rest,
    Lists,
    Changes,
    Znodes,
    Trees,
    Logs,
    History,
}

/// Runs the selected measurements in order and prints the report.
pub async fn run(arguments: Arguments) -> Outcome {
    println!("one-minute load average: {}; Menagerie, the load generator and Kubernetes share this machine", process::load_average()?);
    let wanted = |figures| arguments.only.is_empty() || arguments.only.contains(&figures);
    let mut report = Report::default();
    // The first start isn't measured, because it creates the tables, the administrator and the token.
    let mut panel = Panel::start(&arguments, panel::UNHURRIED)?;
    let visitor = Visitor::sign_in(&panel, &arguments).await?;
    if wanted(Figures::Start) {
        panel = start::measure(panel, &arguments, &visitor, &mut report).await?;
    }
    if arguments.only == [Figures::Trees] {
        start::until(&visitor, "&health=serves", |total| total > 0).await
    } else {
        start::until_judged(&visitor).await
    }?;
    if wanted(Figures::Rest) {
        rest::measure(&panel, "every member polled every 10 s", Some([15.0, 128.0]), &mut report).await?;
    }
    if wanted(Figures::Lists) {
        lists::measure(&panel, &arguments, &visitor, &mut report).await?;
    }
    if wanted(Figures::Changes) {
        changes::measure(&panel, &arguments, &visitor, &mut report).await?;
    }
    if wanted(Figures::Znodes) {
        wide::measure(&arguments, &visitor, &mut report).await?;
    }
    if wanted(Figures::Trees) {
        trees::measure(&panel, &arguments, &visitor, &mut report).await?;
    }
    if wanted(Figures::Logs) {
        logs::measure(&arguments, &visitor, &mut report).await?;
    }
    if wanted(Figures::Rest) {
        let settings = [(panel::USUAL, "default settings", Some([20.0, 160.0])), (panel::ALL_ALIKE, "every member polled every 2 s", None)];
        for (environment, how, targets) in settings {
            drop(panel);
            panel = Panel::start(&arguments, environment)?;
            start::until_judged(&visitor).await?;
            rest::measure(&panel, how, targets, &mut report).await?;
        }
    }
    drop(panel);
    if wanted(Figures::History) {
        history::measure(&arguments, &visitor, &mut report).await?;
    }
    println!("\n{report}");
    Ok(())
}
