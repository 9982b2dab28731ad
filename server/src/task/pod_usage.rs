//! Reads from each cluster's Prometheus what the pods and volumes of members use.

use std::{
    sync::Arc,
    time::{Duration, Instant},
};

use futures::future::join_all;
use tokio::time::sleep;
use tokio_util::sync::CancellationToken;
use tracing::{info, warn};

use crate::{
    config::PrometheusConfig,
    error::Error,
    prometheus::{Prometheus, Usages},
    service::Services,
};

const FIRST: Duration = Duration::from_secs(5);
const AGAIN: Duration = Duration::from_secs(50);
/// For so long the last values stand while it does not answer: its restart ends no alert.
const STAND: Duration = Duration::from_secs(900);

/// Reads until told to stop.
pub async fn run(services: Arc<Services>, stop: CancellationToken) {
    stop.run_until_cancelled(join_all(services.config.prometheus.iter().map(|source| follow(&services, source)))).await;
}

async fn follow(services: &Services, source: &PrometheusConfig) {
    let (mut failing_since, mut pause) = (None::<Instant>, FIRST);
    loop {
        sleep(pause).await;
        let mut statuses = services.present.board.statuses();
        statuses.retain(|status| status.name.cluster == source.cluster);
        let mut namespaces: Vec<&str> = statuses.iter().map(|status| status.name.namespace.as_str()).collect();
        namespaces.dedup();
        if namespaces.is_empty() {
            continue;
        }
        pause = AGAIN;
        let usages = match Prometheus(source).usages(&namespaces).await {
            Ok(usages) => {
                failing_since.take().inspect(|_| info!(cluster = source.cluster, "Prometheus answers again"));
                usages
            }
            Err(_) if failing_since.is_some_and(|since| since.elapsed() > STAND) => Usages::default(),
            Err(error) => {
                failing_since.get_or_insert_with(|| {
                    warn!(cluster = source.cluster, "{}", Error::internal("could not read the usage of pods").because(error).chain());
                    Instant::now()
                });
                continue;
            }
        };
        for status in &statuses {
            for member in &status.members {
                let usage = usages.of(&status.name.namespace, member);
                if usage != member.survey.usage {
                    services.present.probed(&status.name, &member.pod, services.clock.now(), |memory| memory.survey.usage = usage);
                }
            }
            tokio::task::yield_now().await;
        }
    }
}
