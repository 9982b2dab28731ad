//! Reads member metrics exported by ZooKeeper's Prometheus provider, with or without the `zk_`
//! prefix that OpenSaola's package adds.

use futures::future::try_join_all;
use menagerie_model::{
    MyId, Timestamp,
    timeline::series::{Metric, Series},
};

use super::{Prometheus, PrometheusError, parse_finite};

impl Prometheus<'_> {
    /// Fetches the metrics of these pods for the time range and step of `template`.
    pub async fn history(
        self,
        namespace: &str,
        pods: &[(&str, MyId)],
        template: &Series,
    ) -> Result<Series, PrometheusError> {
        let names: Vec<&str> = pods.iter().map(|(pod, _)| *pod).collect();
        let matchers = self.matchers(&[("namespace", &[namespace]), ("pod", &names)]);
        let step = template.step_ms / 1_000;
        let fetch = async |(metric, query): (Metric, String)| {
            // A sample covers the interval that ends at its timestamp.
            let form = [
                ("query", query),
                ("start", template.at(1).rfc3339()),
                ("end", template.span().end.rfc3339()),
                ("step", step.to_string()),
            ];
            self.query("query_range", &form).await.map(|result| (metric, result))
        };
        let mut series = Series { lines: Vec::new(), ..*template };
        for (metric, results) in try_join_all(
            Metric::charted()
                .filter_map(|metric| Some((metric, build_query(metric, &matchers, step)?)))
                .map(fetch),
        )
        .await?
        {
            for result in results {
                let Some((_, myid)) = pods
                    .iter()
                    .find(|(pod, _)| result.metric.get("pod").is_some_and(|name| name == pod))
                else {
                    continue;
                };
                for (end, value) in result
                    .values
                    .iter()
                    .filter_map(|(end, value)| Some((end, parse_finite(value)?)))
                {
                    series.record(
                        metric,
                        *myid,
                        Timestamp::from_ms((end * 1e3) as i64 - 1),
                        (value / metric.in_base_unit(1)).ceil() as u32,
                    );
                }
            }
        }
        Ok(series)
    }
}

fn build_query(metric: Metric, matchers: &str, step: i64) -> Option<String> {
    let with_prefixes =
        |build: &dyn Fn(&str) -> String| format!("{} or {}", build(""), build("zk_"));
    let peak = |name: &str, extra: &str| {
        with_prefixes(&|prefix| {
            format!("max by (pod) (max_over_time({prefix}{name}{{{matchers}{extra}}}[{step}s]))")
        })
    };
    let mean = |names: &[&str]| {
        with_prefixes(&|prefix| {
            let rate = |part: &str| {
                names
                    .iter()
                    .map(|name| {
                        format!("max by (pod) (rate({prefix}{name}_{part}{{{matchers}}}[{step}s]))")
                    })
                    .collect::<Vec<_>>()
                    .join(" + ")
            };
            format!("({}) / ({})", rate("sum"), rate("count"))
        })
    };
    let rate = |name: &str| {
        with_prefixes(&|prefix| {
            format!("sum by (pod) (rate({prefix}{name}{{{matchers}}}[{step}s]))")
        })
    };
    Some(match metric {
        Metric::Role | Metric::Lag | Metric::Canary => return None,
        Metric::Latency => mean(&["readlatency", "updatelatency"]),
        Metric::Fsync => mean(&["fsynctime"]),
        Metric::Outstanding => peak("outstanding_requests", ""),
        Metric::Connections => peak("num_alive_connections", ""),
        Metric::Znodes => peak("znode_count", ""),
        Metric::Bytes => peak("approximate_data_size", ""),
        Metric::Heap => peak("jvm_memory_bytes_used", r#",area="heap""#),
        Metric::Reads => rate("readlatency_count"),
        Metric::Writes => rate("write_per_namespace_count"),
        Metric::WrittenBytes => rate("write_per_namespace_sum"),
        Metric::Watches => peak("watch_count", ""),
        Metric::Ephemerals => peak("ephemerals_count", ""),
        Metric::NewSessions => rate("connection_request_count"),
    })
}
