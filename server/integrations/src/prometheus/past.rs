//! Reads member metrics exported by ZooKeeper's Prometheus provider, with or without the `zk_` prefix that OpenSaola's package adds.

use futures::future::try_join_all;
use menagerie_model::{
    MyId, Timestamp,
    ensemble::series::{Metric, Series},
};

use super::{Prometheus, PrometheusError, number};

impl Prometheus<'_> {
    /// Fetches the metrics of these pods for the time range and step of `template`.
    pub async fn past(self, namespace: &str, pods: &[(&str, MyId)], like: &Series) -> Result<Series, PrometheusError> {
        let names: Vec<&str> = pods.iter().map(|(pod, _)| *pod).collect();
        let (within, step) = (self.within(&[("namespace", &[namespace]), ("pod", &names)]), like.step_ms / 1_000);
        let ask = async |(metric, query): (Metric, String)| {
            // A sample covers the interval that ends at its timestamp.
            let form = [("query", query), ("start", like.at(1).rfc3339()), ("end", like.span().end.rfc3339()), ("step", step.to_string())];
            self.ask("query_range", &form).await.map(|found| (metric, found))
        };
        let mut series = Series { lines: Vec::new(), ..*like };
        for (metric, all) in
            try_join_all(Metric::charted().filter_map(|metric| Some((metric, query(metric, &within, step)?))).map(ask)).await?
        {
            for found in all {
                let Some((_, myid)) = pods.iter().find(|(pod, _)| found.metric.get("pod").is_some_and(|name| name == pod)) else {
                    continue;
                };
                for (end, value) in found.values.iter().filter_map(|(end, value)| Some((end, number(value)?))) {
                    series.note(metric, *myid, Timestamp::from_ms((end * 1e3) as i64 - 1), (value / metric.in_base_unit(1)).ceil() as u32);
                }
            }
        }
        Ok(series)
    }
}

fn query(metric: Metric, within: &str, step: i64) -> Option<String> {
    let either = |of: &dyn Fn(&str) -> String| format!("{} or {}", of(""), of("zk_"));
    let peak =
        |name: &str, more: &str| either(&|prefix| format!("max by (pod) (max_over_time({prefix}{name}{{{within}{more}}}[{step}s]))"));
    let mean = |names: &[&str]| {
        either(&|prefix| {
            let rate = |part: &str| {
                names
                    .iter()
                    .map(|name| format!("max by (pod) (rate({prefix}{name}_{part}{{{within}}}[{step}s]))"))
                    .collect::<Vec<_>>()
                    .join(" + ")
            };
            format!("({}) / ({})", rate("sum"), rate("count"))
        })
    };
    Some(match metric {
        Metric::Role | Metric::Lag => return None,
        Metric::Latency => mean(&["readlatency", "updatelatency"]),
        Metric::Fsync => mean(&["fsynctime"]),
        Metric::Outstanding => peak("outstanding_requests", ""),
        Metric::Connections => peak("num_alive_connections", ""),
        Metric::Znodes => peak("znode_count", ""),
        Metric::Bytes => peak("approximate_data_size", ""),
        Metric::Heap => peak("jvm_memory_bytes_used", r#",area="heap""#),
    })
}
