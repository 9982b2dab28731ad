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
        let selection = Selection { matchers: &matchers, step };
        let queries =
            Metric::charted().filter_map(|metric| Some((metric, selection.query(metric)?)));
        for (metric, results) in try_join_all(queries.map(fetch)).await? {
            for result in results {
                let Some(name) = result.metric.get("pod") else { continue };
                let Some((_, myid)) = pods.iter().find(|(pod, _)| name == pod) else { continue };
                for (end, value) in &result.values {
                    let Some(value) = parse_finite(value) else { continue };
                    let at = Timestamp::from_ms((end * 1e3) as i64 - 1);
                    series.record(
                        metric,
                        *myid,
                        at,
                        (value / metric.in_base_unit(1)).ceil() as u32,
                    );
                }
            }
        }
        Ok(series)
    }
}

/// The pods and the resolution that all queries of one request share.
#[derive(Clone, Copy)]
struct Selection<'a> {
    matchers: &'a str,
    /// In seconds.
    step: i64,
}

impl Selection<'_> {
    fn query(self, metric: Metric) -> Option<String> {
        Some(match metric {
            Metric::Role | Metric::Lag | Metric::Canary => return None,
            Metric::Latency => self.mean(&["readlatency", "updatelatency"]),
            Metric::Fsync => self.mean(&["fsynctime"]),
            Metric::Outstanding => self.peak("outstanding_requests", ""),
            Metric::Connections => self.peak("num_alive_connections", ""),
            Metric::Znodes => self.peak("znode_count", ""),
            Metric::Bytes => self.peak("approximate_data_size", ""),
            Metric::Heap => self.peak("jvm_memory_bytes_used", r#",area="heap""#),
            Metric::Reads => self.rate("readlatency_count"),
            Metric::Writes => self.rate("write_per_namespace_count"),
            Metric::WrittenBytes => self.rate("write_per_namespace_sum"),
            Metric::Watches => self.peak("watch_count", ""),
            Metric::Ephemerals => self.peak("ephemerals_count", ""),
            Metric::ExpiredSessions => self.rate("stale_sessions_expired"),
            Metric::NewSessions => self.rate("connection_request_count"),
        })
    }

    fn peak(self, name: &str, extra: &str) -> String {
        let Self { matchers, step } = self;
        with_prefixes(|prefix| {
            format!("max by (pod) (max_over_time({prefix}{name}{{{matchers}{extra}}}[{step}s]))")
        })
    }

    fn rate(self, name: &str) -> String {
        let Self { matchers, step } = self;
        with_prefixes(|prefix| {
            format!("sum by (pod) (rate({prefix}{name}{{{matchers}}}[{step}s]))")
        })
    }

    fn mean(self, names: &[&str]) -> String {
        with_prefixes(|prefix| {
            let sum = self.total_rate(prefix, names, "sum");
            let count = self.total_rate(prefix, names, "count");
            format!("({sum}) / ({count})")
        })
    }

    /// Adds up the rates of one part of these summaries.
    fn total_rate(self, prefix: &str, names: &[&str], part: &str) -> String {
        let Self { matchers, step } = self;
        let rates: Vec<String> = names
            .iter()
            .map(|name| {
                format!("max by (pod) (rate({prefix}{name}_{part}{{{matchers}}}[{step}s]))")
            })
            .collect();
        rates.join(" + ")
    }
}

fn with_prefixes(build: impl Fn(&str) -> String) -> String {
    format!("{} or {}", build(""), build("zk_"))
}
