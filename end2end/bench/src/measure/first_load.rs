//! Measures what a browser with an empty cache downloads until a page is interactive, on a slow
//! link.

use std::process::Stdio;

use serde::Deserialize;
use tokio::process::Command;

use super::{Arguments, report::Report};
use crate::{BenchResult, size::size};

const SCRIPT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/first-load.mjs");
const ENSEMBLE: &str = "/ensembles/bench/legacy/zk-single";

/// The median load of one page.
#[derive(Deserialize)]
struct Load {
    files: u32,
    bytes: u32,
    ms: f64,
}

impl Load {
    fn kilobytes(&self) -> f64 {
        f64::from(self.bytes) / 1_000.0
    }

    fn seconds(&self) -> f64 {
        self.ms / 1_000.0
    }
}

pub async fn measure(arguments: &Arguments, report: &mut Report) -> BenchResult {
    let mut node = Command::new("node");
    node.args([SCRIPT, &arguments.url])
        .arg(&arguments.password_file)
        .arg(size().link_bits_per_s.to_string());
    let output = node
        .args(["/", ENSEMBLE, &format!("{ENSEMBLE}/znodes")])
        .stderr(Stdio::inherit())
        .output()
        .await?;
    let loads = serde_json::Deserializer::from_slice(&output.stdout)
        .into_iter()
        .collect::<Result<Vec<Load>, _>>()?;
    let [fleet, ensemble, explorer] = loads.as_slice() else {
        return Err(format!("the browser opened {} of 3 pages", loads.len()).into());
    };
    if loads.iter().any(|load| load.bytes == 0) {
        return Err("the browser reported a page without scripts".into());
    }
    report.add_limit(
        &format!("scripts of the fleet, in {} files", fleet.files),
        fleet.kilobytes(),
        350.0,
        "kB",
    );
    report.add_value("the fleet is interactive after", fleet.seconds(), "s");
    report.add_limit("scripts of an ensemble", ensemble.kilobytes(), 500.0, "kB");
    report.add_limit("the same, in files", ensemble.files.into(), 9.0, "files");
    report.add_limit("the ensemble is interactive after", ensemble.seconds(), 5.0, "s");
    report.add_value(
        &format!("scripts of the explorer, in {} files", explorer.files),
        explorer.kilobytes(),
        "kB",
    );
    report.add_value("the explorer is interactive after", explorer.seconds(), "s");
    Ok(())
}
