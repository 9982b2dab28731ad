//! What pods and volumes use, from the series of the kubelet and of kube-state-metrics.

use std::collections::HashMap;

use app::model::{
    Member,
    survey::{Filling, Usage},
};

use super::{Found, Prometheus, PrometheusError, number};

/// Values by namespace and name.
type Values = HashMap<(String, String), f64>;

/// Of all pods and claims in some namespaces.
#[derive(Debug, Default)]
pub struct Usages {
    cpu: Values,
    memory: Values,
    used: Values,
    free: Values,
    growth: Values,
}

const CLAIM: &str = "persistentvolumeclaim";

impl Prometheus<'_> {
    /// Five queries, however many ensembles there are.
    pub async fn usages(self, namespaces: &[&str]) -> Result<Usages, PrometheusError> {
        let within = self.within(&[("namespace", namespaces)]);
        // Two jobs may scrape one kubelet.
        let of_pod = |series: String| format!("sum by (namespace, pod) (max by (namespace, pod, container) ({series}))");
        let of_request = |used: String, resource: &str| {
            format!("{} / {}", of_pod(used), of_pod(format!(r#"kube_pod_container_resource_requests{{{within},resource="{resource}"}}"#)))
        };
        let containers = format!(r#"{{{within},container!="",container!="POD"}}"#);
        let volume = |what: &str| format!("max by (namespace, {CLAIM}) (kubelet_volume_stats_{what}_bytes{{{within}}})");
        // Autopurge makes a sawtooth of it, so what counts is how its floor rises.
        let floor =
            |offset: &str| format!("min by (namespace, {CLAIM}) (min_over_time(kubelet_volume_stats_used_bytes{{{within}}}[1d] {offset}))");
        let (cpu, memory, used, free, growth) = tokio::try_join!(
            self.values("pod", of_request(format!("rate(container_cpu_usage_seconds_total{containers}[5m])"), "cpu")),
            self.values("pod", of_request(format!("container_memory_working_set_bytes{containers}"), "memory")),
            self.values(CLAIM, format!("{} / {}", volume("used"), volume("capacity"))),
            self.values(CLAIM, volume("available")),
            self.values(CLAIM, format!("{} - {}", floor(""), floor("offset 1d"))),
        )?;
        Ok(Usages { cpu, memory, used, free, growth })
    }

    async fn values(self, label: &str, query: String) -> Result<Values, PrometheusError> {
        let value = |mut found: Found| Some(((found.metric.remove("namespace")?, found.metric.remove(label)?), number(&found.value?.1)?));
        Ok(self.ask("query", &[("query", query)]).await?.into_iter().filter_map(value).collect())
    }
}

impl Usages {
    /// What is known of a member.
    pub fn of(&self, namespace: &str, member: &Member) -> Usage {
        let value = |values: &Values, name: &str| values.get(&(namespace.to_owned(), name.to_owned())).copied();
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
