//! Reads the resource usage of pods and volumes from kubelet and kube-state-metrics series.

use std::{
    collections::HashMap,
    time::{Duration, Instant},
};

use futures::future::join_all;
use menagerie_model::{
    Member,
    ensemble::survey::{Filling, Usage},
};

use super::{Found, Prometheus, PrometheusError, number};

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

/// How long values are retained while their query fails, so that a Prometheus restart doesn't resolve alerts.
const KEPT: Duration = Duration::from_secs(900);
/// The growth query reads two days of data per claim, so it runs rarely.
const GROWTH_INTERVAL: Duration = Duration::from_secs(3_600);

const CLAIM: &str = "persistentvolumeclaim";

impl Prometheus<'_> {
    /// Runs up to five queries, regardless of the number of ensembles. They fail independently, and the first error is returned.
    pub async fn refresh(self, usages: &mut Usages, namespaces: &[&str]) -> Result<(), PrometheusError> {
        let within = self.within(&[("namespace", namespaces)]);
        // Two jobs may scrape one kubelet.
        let of_pod = |series: String| format!("sum by (namespace, pod) (max by (namespace, pod, container) ({series}))");
        let of_request = |used: String, resource: &str| {
            format!("{} / {}", of_pod(used), of_pod(format!(r#"kube_pod_container_resource_requests{{{within},resource="{resource}"}}"#)))
        };
        let containers = format!(r#"{{{within},container!="",container!="POD"}}"#);
        let volume = |what: &str| format!("max by (namespace, {CLAIM}) (kubelet_volume_stats_{what}_bytes{{{within}}})");
        // Autopurge makes usage a sawtooth, so measure the growth of its daily minimum.
        let floor =
            |offset: &str| format!("min by (namespace, {CLAIM}) (min_over_time(kubelet_volume_stats_used_bytes{{{within}}}[1d] {offset}))");
        let always = Duration::ZERO;
        let cpu = of_request(format!("rate(container_cpu_usage_seconds_total{containers}[5m])"), "cpu");
        let memory = of_request(format!("container_memory_working_set_bytes{containers}"), "memory");
        let readings = [
            self.update(&mut usages.cpu, always, "pod", cpu),
            self.update(&mut usages.memory, always, "pod", memory),
            self.update(&mut usages.used, always, CLAIM, format!("{} / {}", volume("used"), volume("capacity"))),
            self.update(&mut usages.free, always, CLAIM, volume("available")),
            self.update(&mut usages.growth, GROWTH_INTERVAL, CLAIM, format!("{} - {}", floor(""), floor("offset 1d"))),
        ];
        join_all(readings).await.into_iter().collect()
    }

    async fn update(self, reading: &mut Reading, interval: Duration, label: &str, query: String) -> Result<(), PrometheusError> {
        let age = reading.read_at.map(|at| at.elapsed());
        if age.is_some_and(|age| age < interval) && !reading.values.is_empty() {
            return Ok(());
        }
        if age.is_some_and(|age| age > interval + KEPT) {
            reading.values.clear();
        }
        *reading = Reading { values: self.values(label, query).await?, read_at: Some(Instant::now()) };
        Ok(())
    }

    async fn values(self, label: &str, query: String) -> Result<Values, PrometheusError> {
        let value = |mut found: Found| Some(((found.metric.remove("namespace")?, found.metric.remove(label)?), number(&found.value?.1)?));
        Ok(self.ask("query", &[("query", query)]).await?.into_iter().filter_map(value).collect())
    }
}

impl Usages {
    pub fn of(&self, namespace: &str, member: &Member) -> Usage {
        let value = |reading: &Reading, name: &str| reading.values.get(&(namespace.to_owned(), name.to_owned())).copied();
        let claims = || member.storage.staying().chain(member.volume.as_ref().map(|volume| &volume.claim));
        let filling = |claim: &String| {
            Some(Filling {
                free: value(&self.free, claim)? as u64,
                per_day: value(&self.growth, claim).filter(|bytes| *bytes >= 1.0)? as u64,
            })
        };
        Usage {
            cpu: value(&self.cpu, &member.pod),
            memory: value(&self.memory, &member.pod),
            volume: claims().filter_map(|claim| value(&self.used, claim)).reduce(f64::max),
            filling: claims().filter_map(filling).min_by(|a, b| a.days().total_cmp(&b.days())),
        }
    }
}
