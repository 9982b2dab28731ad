//! Chaos test: runs random operations under random faults while clients write continuously.
//!
//! A `Runner` drives each ensemble, and all tasks share one `Harness`. The invariants are checked
//! by querying the members, the API server and Postgres directly. The test treats Menagerie as a
//! black box and must not depend on its crates.

mod arguments;
mod clients;
mod clock;
mod event_log;
mod fault_gate;
mod faults;
mod harness;
mod invariants;
mod monitor;
mod node;
mod proxy;
mod replica;
mod resizer;
mod rest;
mod rng;
mod runner;
mod stats;

use std::{fs, process::ExitCode, sync::Arc, time::Duration};

use clap::Parser;
use futures::future::join_all;
use tokio::time::sleep;

use crate::{arguments::Arguments, event_log::ALL, harness::Harness};

const PRESSURE_INTERVAL: Duration = Duration::from_secs(5);

/// Any error. Errors are only printed, and the logs have the details.
type BoxError = Box<dyn std::error::Error + Send + Sync>;
type ChaosResult<T = ()> = Result<T, BoxError>;

#[tokio::main]
async fn main() -> ChaosResult<ExitCode> {
    let args = Arguments::parse();
    println!("seed {}; the full log is written to {}", args.seed, args.log.display());
    let harness = Harness::start(args).await?;
    tokio::select! {
        result = run(&harness) => result?,
        result = resizer::run(harness.clone()) => result?,
        () = log_host_pressure(harness.clone()) => {}
        _ = tokio::signal::ctrl_c() => println!("interrupted"),
    }
    harness.replicas.iter().for_each(replica::Replica::kill);
    println!("{}", harness.stats.counts());
    let violations = harness.log.violations();
    println!("Violations: {}", violations.len());
    violations.iter().for_each(|violation| println!("{violation}"));
    Ok(if violations.is_empty() { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

/// Runs all operations and faults, then the final checks.
async fn run(harness: &Arc<Harness>) -> ChaosResult {
    let injector = tokio::spawn(faults::run(harness.clone()));
    let ensembles = harness
        .args
        .ensembles
        .iter()
        .flat_map(|kind| (1..=harness.args.each).map(|instance| (*kind, instance)));
    for result in join_all(
        ensembles
            .map(|(kind, instance)| tokio::spawn(runner::run(harness.clone(), kind, instance))),
    )
    .await
    {
        result?;
    }
    faults::stop(harness, injector).await;
    invariants::check_audit(harness).await
}

/// Logs the share of the last 10 seconds in which tasks waited for CPU, I/O and memory. Runs until
/// dropped.
///
/// Pressure on the host can itself cause long write stalls.
async fn log_host_pressure(harness: Arc<Harness>) {
    loop {
        let readings = ["cpu", "io", "memory"].map(|resource| {
            format!("{resource} {} %", read_pressure(resource).unwrap_or_else(|| "?".into()))
        });
        harness.log.record(ALL, format!("host pressure: {}", readings.join(", ")));
        sleep(PRESSURE_INTERVAL).await;
    }
}

fn read_pressure(resource: &str) -> Option<String> {
    let pressure = fs::read_to_string(format!("/proc/pressure/{resource}")).ok()?;
    pressure.split_once("avg10=")?.1.split_whitespace().next().map(str::to_owned)
}
