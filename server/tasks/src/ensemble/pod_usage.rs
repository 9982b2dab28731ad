//! Reads the resource usage of members' pods and volumes from each cluster's Prometheus.

use std::time::Duration;

use futures::future::join_all;
use menagerie_core::{config::PrometheusConfig, error::Error};
use menagerie_integrations::prometheus::{Prometheus, Usages};
use menagerie_service::Services;
use tokio::time::sleep;
use tokio_util::sync::CancellationToken;
use tracing::{info, warn};

const INITIAL_DELAY: Duration = Duration::from_secs(5);
const POLL_INTERVAL: Duration = Duration::from_secs(50);

/// Polls Prometheus until cancelled.
pub(crate) async fn run(services: Services, stop: CancellationToken) {
    stop.run_until_cancelled(join_all(
        services.config.prometheus.iter().map(|source| poll(&services, source)),
    ))
    .await;
}

async fn poll(services: &Services, source: &PrometheusConfig) {
    let mut usages = Usages::default();
    let mut was_failing = false;
    let mut delay = INITIAL_DELAY;
    loop {
        sleep(delay).await;
        let mut statuses = services.state.statuses.statuses();
        statuses.retain(|status| status.name.cluster == source.cluster);
        let mut namespaces: Vec<&str> =
            statuses.iter().map(|status| status.name.namespace.as_str()).collect();
        namespaces.dedup();
        if namespaces.is_empty() {
            continue;
        }
        delay = POLL_INTERVAL;
        let refreshed = Prometheus(source).refresh(&mut usages, &namespaces).await;
        match (std::mem::replace(&mut was_failing, refreshed.is_err()), refreshed) {
            (true, Ok(())) => info!(cluster = source.cluster, "Prometheus is reachable again"),
            (false, Err(error)) => {
                warn!(
                    cluster = source.cluster,
                    "{}",
                    Error::internal("could not read the usage of pods").with_source(error).chain()
                )
            }
            _ => {}
        }
        for status in &statuses {
            for member in &status.members {
                let usage = usages.for_member(&status.name.namespace, member);
                if usage != member.diagnostics.usage {
                    services.state.record_probe(
                        &status.name,
                        &member.pod,
                        services.clock.now(),
                        |probe| probe.diagnostics.usage = usage,
                    );
                }
            }
            tokio::task::yield_now().await;
        }
    }
}
