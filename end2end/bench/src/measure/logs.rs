//! Measures reading a long log, compared with fetching it directly from Kubernetes.

use std::time::Instant;

use k8s_openapi::api::core::v1::Pod;
use kube::{Api, api::LogParams};

use super::{
    Arguments,
    panel::Visitor,
    report::{Report, median},
};
use crate::{Failure, Outcome, objects, size::size};

const LOGS: &str = "/api/v1/ensembles/bench/legacy/zk-single/logs";
const ROUNDS: usize = 5;

/// Measures the first page, a search for one of the oldest lines, and the download.
pub async fn measure(arguments: &Arguments, visitor: &Visitor, report: &mut Report) -> Outcome {
    let lines = size().log_lines;
    let pods = Api::<Pod>::namespaced(objects::client(&arguments.kubeconfig).await?, "legacy");
    let all = LogParams { timestamps: true, ..LogParams::default() };
    for (figure, asked, least) in
        [("first page", "", 1), ("search", "?text=0x100000000000007,", 1), ("download", "/export?probes=true", lines)]
    {
        let (mut ours, mut theirs) = (Vec::new(), Vec::new());
        for _ in 0..ROUNDS {
            ours.push(timed(least, async { Ok(visitor.visit(&format!("{LOGS}{asked}")).await?.text().await?) }).await?);
            theirs.push(timed(lines, async { Ok(pods.logs("zk-single-0", &all).await?) }).await?);
        }
        report.times(
            &format!("{lines} log lines: {figure}, against fetching all of them from Kubernetes"),
            median(&mut ours)?,
            median(&mut theirs)?,
        );
    }
    Ok(())
}

/// Returns the milliseconds taken to fetch `text`. Fails unless it has at least `min_lines` of the lines that `bench.sh` logged.
async fn timed(least: usize, text: impl Future<Output = Outcome<String>>) -> Outcome<f64> {
    let began = Instant::now();
    let (text, ms) = (text.await?, began.elapsed().as_secs_f64() * 1e3);
    if text.matches("Expiring session").count() < least {
        Err(Failure::from("the response is missing lines that were logged"))
    } else {
        Ok(ms)
    }
}
