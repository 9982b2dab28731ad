//! What `make harm` runs: random operations of a panel under random faults, while clients write all the time, and a judge that asks the members, the
//! API server and Postgres themselves. It knows the panel by its processes and its REST interface only, and is no part of it.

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

/// Whatever went wrong: whoever runs this reads it and looks at the logs.
type Failure = Box<dyn std::error::Error + Send + Sync>;
type Outcome<T = ()> = Result<T, Failure>;

#[tokio::main]
async fn main() -> Outcome<ExitCode> {
    // A second installation is refused, which is as good.
    drop(rustls::crypto::ring::default_provider().install_default());
    let play = Play::parse();
    println!("seed {}; the whole story is written to {}", play.seed, play.log.display());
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

/// From the first operation to the last look.
async fn run(site: &Arc<Site>) -> Outcome {
    let harm = tokio::spawn(faults::go_on(site.clone()));
    let all = site.play.ensembles.iter().flat_map(|kind| (1..=site.play.each).map(|which| (*kind, which)));
    for life in join_all(all.map(|(kind, which)| tokio::spawn(play::live(site.clone(), kind, which)))).await {
        life?;
    }
    faults::end(site, harm).await;
    judge::close(site).await
}
