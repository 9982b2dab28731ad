//! Measures reading a long log, compared with fetching it directly from Kubernetes.

use std::time::Instant;

use k8s_openapi::api::core::v1::Pod;
use kube::{Api, api::LogParams};

use super::{
    Arguments,
    report::{Report, median},
    server::ApiClient,
};
use crate::{BenchResult, BoxError, objects, size::size};

const LOGS: &str = "/api/v1/ensembles/bench/legacy/zk-single/logs";
const ROUNDS: usize = 5;

/// Measures the first page, a search for one of the oldest lines, and the download.
pub async fn measure(arguments: &Arguments, api: &ApiClient, report: &mut Report) -> BenchResult {
    let lines = size().log_lines;
    let pods = Api::<Pod>::namespaced(objects::client(&arguments.kubeconfig).await?, "legacy");
    let params = LogParams { timestamps: true, ..LogParams::default() };
    for (label, suffix, min_lines) in [
        ("first page", "", 1),
        ("search", "?text=0x100000000000007,", 1),
        ("download", "/export?probes=true", lines),
    ] {
        let mut server_ms = Vec::new();
        let mut baseline_ms = Vec::new();
        for _ in 0..ROUNDS {
            server_ms.push(
                timed(min_lines, async {
                    Ok(api.get_with_cookie(&format!("{LOGS}{suffix}")).await?.text().await?)
                })
                .await?,
            );
            baseline_ms
                .push(timed(lines, async { Ok(pods.logs("zk-single-0", &params).await?) }).await?);
        }
        report.add_times(
            &format!("{lines} log lines: {label}, against fetching all of them from Kubernetes"),
            median(&mut server_ms)?,
            median(&mut baseline_ms)?,
        );
    }
    Ok(())
}

/// Returns the milliseconds taken to fetch `text`. Fails unless it has at least `min_lines` of the
/// lines that `bench.sh` logged.
async fn timed(
    min_lines: usize,
    text: impl Future<Output = BenchResult<String>>,
) -> BenchResult<f64> {
    let started = Instant::now();
    let text = text.await?;
    let ms = started.elapsed().as_secs_f64() * 1e3;
    if text.matches("Expiring session").count() < min_lines {
        Err(BoxError::from("the response is missing lines that were logged"))
    } else {
        Ok(ms)
    }
}
