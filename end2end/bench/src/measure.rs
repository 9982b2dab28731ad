//! The figures, each beside what it is compared with, in one run on one machine.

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

use crate::Outcome;
use panel::{Panel, Visitor};
use report::Report;

/// What is measured, and with what.
#[derive(Args, Debug)]
pub struct Arguments {
    /// The panel's binary.
    #[arg(long)]
    panel: PathBuf,
    /// Its configuration.
    #[arg(long)]
    config: PathBuf,
    /// Where it listens.
    #[arg(long)]
    url: String,
    /// Its database.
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
    /// A Python that has kazoo.
    #[arg(long)]
    python: PathBuf,
    /// Folders and archives with the Java client.
    #[arg(long)]
    classpath: String,
    /// Only these figures; all without it.
    #[arg(long, value_delimiter = ',')]
    only: Vec<Figures>,
}

/// Families of figures.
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

/// Measures one after the other and prints the table.
pub async fn run(arguments: Arguments) -> Outcome {
    println!(
        "{} processes ran or waited for a core in the last minute; panel, load and Kubernetes share this machine",
        process::load_average()?
    );
    let wanted = |figures| arguments.only.is_empty() || arguments.only.contains(&figures);
    let mut report = Report::default();
    // The first start makes the tables, the administrator and the token: it is not measured.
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
