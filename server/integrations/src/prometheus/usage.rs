//! Reads the resource usage of pods and volumes from kubelet and kube-state-metrics series.

use std::{
    collections::HashMap,
    time::{Duration, Instant},
};

use futures::future::join_all;
use menagerie_model::{
    Member,
    ensemble::diagnostics::{Usage, VolumeGrowth},
};

use super::{Prometheus, PrometheusError, TimeSeries, parse_finite};

/// Values by namespace and name.
type Values = HashMap<(String, String), f64>;

/// The usage of all pods and claims in a set of namespaces.
#[derive(Debug, Default)]
pub struct Usages {
    cpu: Reading,
    memory: Reading,
    used: Reading,
    free: Reading,
    growth: Reading,
}

/// The latest result of one query.
#[derive(Debug, Default)]
struct Reading {
    values: Values,
    read_at: Option<Instant>,
}

/// How long values are retained while their query fails, so that a Prometheus restart doesn't
/// resolve alerts.
const STALE_AFTER: Duration = Duration::from_secs(900);
/// The growth query reads two days of data per claim, so it runs rarely.
const GROWTH_INTERVAL: Duration = Duration::from_secs(3_600);

const CLAIM_LABEL: &str = "persistentvolumeclaim";

impl Prometheus<'_> {
    /// Runs up to five queries, regardless of the number of ensembles. They fail independently, and
    /// the first error is returned.
    pub async fn refresh(
        self,
        usages: &mut Usages,
        namespaces: &[&str],
    ) -> Result<(), PrometheusError> {
        let matchers = self.matchers(&[("namespace", namespaces)]);
        let containers = format!(r#"{{{matchers},container!="",container!="POD"}}"#);
        let always = Duration::ZERO;
        let cpu_used = format!("rate(container_cpu_usage_seconds_total{containers}[5m])");
        let cpu = share_of_request(&cpu_used, "cpu", &matchers);
        let memory_used = format!("container_memory_working_set_bytes{containers}");
        let memory = share_of_request(&memory_used, "memory", &matchers);
        let used = format!("{} / {}", volume("used", &matchers), volume("capacity", &matchers));
        let free = volume("available", &matchers);
        // Autopurge makes usage a sawtooth, so measure the growth of its daily minimum.
        let growth =
            format!("{} - {}", daily_min("", &matchers), daily_min("offset 1d", &matchers));
        let readings = [
            self.update(&mut usages.cpu, always, "pod", cpu),
            self.update(&mut usages.memory, always, "pod", memory),
            self.update(&mut usages.used, always, CLAIM_LABEL, used),
            self.update(&mut usages.free, always, CLAIM_LABEL, free),
            self.update(&mut usages.growth, GROWTH_INTERVAL, CLAIM_LABEL, growth),
        ];
        join_all(readings).await.into_iter().collect()
    }

    async fn update(
        self,
        reading: &mut Reading,
        interval: Duration,
        label: &str,
        query: String,
    ) -> Result<(), PrometheusError> {
        let age = reading.read_at.map(|at| at.elapsed());
        if age.is_some_and(|age| age < interval) && !reading.values.is_empty() {
            return Ok(());
        }
        if age.is_some_and(|age| age > interval + STALE_AFTER) {
            reading.values.clear();
        }
        *reading = Reading {
            values: self.query_values(label, query).await?,
            read_at: Some(Instant::now()),
        };
        Ok(())
    }

    async fn query_values(self, label: &str, query: String) -> Result<Values, PrometheusError> {
        let results = self.query("query", &[("query", query)]).await?;
        Ok(results.into_iter().filter_map(|series| parse_entry(series, label)).collect())
    }
}

/// Returns a series' namespace and value of `label`, and its sample.
fn parse_entry(mut series: TimeSeries, label: &str) -> Option<((String, String), f64)> {
    let key = (series.metric.remove("namespace")?, series.metric.remove(label)?);
    let (_, sample) = series.value?;
    Some((key, parse_finite(&sample)?))
}

fn share_of_request(used: &str, resource: &str, matchers: &str) -> String {
    let requested =
        format!(r#"kube_pod_container_resource_requests{{{matchers},resource="{resource}"}}"#);
    format!("{} / {}", sum_by_pod(used), sum_by_pod(&requested))
}

fn sum_by_pod(series: &str) -> String {
    // Two jobs may scrape one kubelet.
    format!("sum by (namespace, pod) (max by (namespace, pod, container) ({series}))")
}

fn volume(stat: &str, matchers: &str) -> String {
    format!("max by (namespace, {CLAIM_LABEL}) (kubelet_volume_stats_{stat}_bytes{{{matchers}}})")
}

fn daily_min(offset: &str, matchers: &str) -> String {
    format!(
        "min by (namespace, {CLAIM_LABEL}) \
         (min_over_time(kubelet_volume_stats_used_bytes{{{matchers}}}[1d] {offset}))"
    )
}

impl Reading {
    fn get(&self, namespace: &str, name: &str) -> Option<f64> {
        self.values.get(&(namespace.to_owned(), name.to_owned())).copied()
    }
}

impl Usages {
    pub fn for_member(&self, namespace: &str, member: &Member) -> Usage {
        let data_claim = member.volume.as_ref().map(|volume| &volume.claim);
        let claims: Vec<&String> = member.storage.active_claims().chain(data_claim).collect();
        Usage {
            cpu: self.cpu.get(namespace, &member.pod),
            memory: self.memory.get(namespace, &member.pod),
            volume: claims
                .iter()
                .filter_map(|claim| self.used.get(namespace, claim))
                .reduce(f64::max),
            growth: claims
                .iter()
                .filter_map(|claim| self.growth_of(namespace, claim))
                .min_by(|a, b| a.days_until_full().total_cmp(&b.days_until_full())),
        }
    }

    fn growth_of(&self, namespace: &str, claim: &str) -> Option<VolumeGrowth> {
        Some(VolumeGrowth {
            free: self.free.get(namespace, claim)? as u64,
            per_day: self.growth.get(namespace, claim).filter(|bytes| *bytes >= 1.0)? as u64,
        })
    }
}
