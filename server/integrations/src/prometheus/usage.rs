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
        // Two jobs may scrape one kubelet.
        let sum_by_pod = |series: String| {
            format!("sum by (namespace, pod) (max by (namespace, pod, container) ({series}))")
        };
        let share_of_request = |used: String, resource: &str| {
            format!(
                "{} / {}",
                sum_by_pod(used),
                sum_by_pod(format!(
                    r#"kube_pod_container_resource_requests{{{matchers},resource="{resource}"}}"#
                ))
            )
        };
        let containers = format!(r#"{{{matchers},container!="",container!="POD"}}"#);
        let volume = |stat: &str| {
            format!(
                "max by (namespace, {CLAIM_LABEL}) \
                 (kubelet_volume_stats_{stat}_bytes{{{matchers}}})"
            )
        };
        // Autopurge makes usage a sawtooth, so measure the growth of its daily minimum.
        let daily_min = |offset: &str| {
            format!(
                "min by (namespace, {CLAIM_LABEL}) \
                 (min_over_time(kubelet_volume_stats_used_bytes{{{matchers}}}[1d] {offset}))"
            )
        };
        let always = Duration::ZERO;
        let cpu = share_of_request(
            format!("rate(container_cpu_usage_seconds_total{containers}[5m])"),
            "cpu",
        );
        let memory =
            share_of_request(format!("container_memory_working_set_bytes{containers}"), "memory");
        let readings = [
            self.update(&mut usages.cpu, always, "pod", cpu),
            self.update(&mut usages.memory, always, "pod", memory),
            self.update(
                &mut usages.used,
                always,
                CLAIM_LABEL,
                format!("{} / {}", volume("used"), volume("capacity")),
            ),
            self.update(&mut usages.free, always, CLAIM_LABEL, volume("available")),
            self.update(
                &mut usages.growth,
                GROWTH_INTERVAL,
                CLAIM_LABEL,
                format!("{} - {}", daily_min(""), daily_min("offset 1d")),
            ),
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
        let value = |mut series: TimeSeries| {
            Some((
                (series.metric.remove("namespace")?, series.metric.remove(label)?),
                parse_finite(&series.value?.1)?,
            ))
        };
        Ok(self.query("query", &[("query", query)]).await?.into_iter().filter_map(value).collect())
    }
}

impl Usages {
    pub fn for_member(&self, namespace: &str, member: &Member) -> Usage {
        let value = |reading: &Reading, name: &str| {
            reading.values.get(&(namespace.to_owned(), name.to_owned())).copied()
        };
        let claims = || {
            member.storage.active_claims().chain(member.volume.as_ref().map(|volume| &volume.claim))
        };
        let growth_of = |claim: &String| {
            Some(VolumeGrowth {
                free: value(&self.free, claim)? as u64,
                per_day: value(&self.growth, claim).filter(|bytes| *bytes >= 1.0)? as u64,
            })
        };
        Usage {
            cpu: value(&self.cpu, &member.pod),
            memory: value(&self.memory, &member.pod),
            volume: claims().filter_map(|claim| value(&self.used, claim)).reduce(f64::max),
            growth: claims()
                .filter_map(growth_of)
                .min_by(|a, b| a.days_until_full().total_cmp(&b.days_until_full())),
        }
    }
}
