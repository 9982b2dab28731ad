//! Chaos test: runs random operations under random faults while clients write continuously.
//!
//! A `Runner` drives each ensemble, and all tasks share one `Harness`. The invariants are checked by querying the members, the API server
//! and Postgres directly. The test treats Menagerie as a black box and must not depend on its crates.

mod arguments;
mod calm;
mod clients;
mod clock;
mod dice;
mod eyes;
mod faults;
mod judge;
mod machine;
mod node;
mod panel;
mod play;
mod rest;
mod site;
mod story;
mod tally;
mod wire;

use std::{process::ExitCode, sync::Arc};

use clap::Parser;
use futures::future::join_all;

use crate::{arguments::Play, site::Site};

/// Any error. Errors are only printed, and the logs have the details.
type Failure = Box<dyn std::error::Error + Send + Sync>;
type Outcome<T = ()> = Result<T, Failure>;

#[tokio::main]
async fn main() -> Outcome<ExitCode> {
    // Fails only if a provider is already installed.
    drop(rustls::crypto::ring::default_provider().install_default());
    let play = Play::parse();
    println!("seed {}; the full log is written to {}", play.seed, play.log.display());
    let site = Site::open(play).await?;
    tokio::select! {
        played = run(&site) => played?,
        () = machine::watch(site.clone()) => {}
        _ = tokio::signal::ctrl_c() => println!("interrupted"),
    }
    site.replicas.iter().for_each(panel::Replica::kill);
    println!("{}", site.tally.counts());
    let violations = site.story.violations();
    println!("Violations: {}", violations.len());
    violations.iter().for_each(|violation| println!("{violation}"));
    Ok(if violations.is_empty() { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

/// Runs all operations and faults, then the final checks.
async fn run(site: &Arc<Site>) -> Outcome {
    let harm = tokio::spawn(faults::go_on(site.clone()));
    let all = site.play.ensembles.iter().flat_map(|kind| (1..=site.play.each).map(|which| (*kind, which)));
    for life in join_all(all.map(|(kind, which)| tokio::spawn(play::live(site.clone(), kind, which)))).await {
        life?;
    }
    faults::end(site, harm).await;
    judge::close(site).await
}
