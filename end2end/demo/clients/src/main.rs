//! Clients for the demo's ensembles: real sessions that fill each tree once, own ephemeral znodes,
//! write at a low rate and reconnect.
//!
//! Each `Kind` of workload implements `Worker`. This crate must not depend on Menagerie's crates.

mod session;
mod tree;
mod workload;

use clap::Parser;
use futures::future::{join_all, select_all};

use crate::workload::Kind;

/// Live clients for the demo.
#[derive(Debug, Parser)]
struct Arguments {
    /// `KIND=HOST:PORT`: a kind of client and the ensemble that it uses. Kinds: kafka, solr,
    /// payments, hbase, inventory.
    #[arg(required = true, value_parser = parse_ensemble)]
    ensembles: Vec<(Kind, String)>,
}

#[tokio::main(flavor = "current_thread")]
async fn main() {
    let ensembles = Arguments::parse().ensembles;
    join_all(
        ensembles
            .iter()
            .map(|(kind, address)| session::retry(address, || workload::fill(*kind, address))),
    )
    .await;
    // The script that starts the clients waits for this line.
    println!("all trees are filled");
    let sessions: Vec<_> =
        ensembles.iter().flat_map(|(kind, address)| workload::sessions(*kind, address)).collect();
    // Sessions run forever. If one does end, exit.
    select_all(sessions).await;
}

fn parse_ensemble(text: &str) -> Result<(Kind, String), String> {
    let (kind, address) = text.split_once('=').ok_or("expected KIND=HOST:PORT")?;
    Ok((<Kind as clap::ValueEnum>::from_str(kind, false)?, address.to_owned()))
}
