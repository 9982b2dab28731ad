//! Runs scheduled backups and rehearsals, and ships logs. Several backups of each format run at
//! once, but only one per namespace, so that no team delays the others.
//!
//! # Invariants
//!
//! - Only one replica makes each backup. Another takes over one that was abandoned.

use std::{collections::HashMap, time::Duration};

use futures::{StreamExt, stream::FuturesUnordered};
use menagerie_core::span;
use menagerie_model::EnsembleName;
use menagerie_service::{Services, backups::remove_abandoned_uploads};
use tokio::{
    task::JoinSet,
    time::{Instant, MissedTickBehavior, interval, sleep},
};
use tokio_util::sync::CancellationToken;
use tracing::{Instrument, debug};

use crate::retry;

/// How often to check for due backups.
const POLL_INTERVAL: Duration = Duration::from_secs(5);
/// How long a backup must have been due before it starts. While an operator is still creating an
/// ensemble, its objects and its name can change.
const SETTLE_DELAY: Duration = Duration::from_secs(30);

const PARALLEL_BACKUPS: usize = 3;
const PARALLEL_SHIPMENTS: usize = 8;
const SHIP_POLL_INTERVAL: Duration = Duration::from_secs(1);
const REHEARSAL_POLL_INTERVAL: Duration = Duration::from_secs(2);
const UNREADABLE_RETRY_DELAY: Duration = Duration::from_secs(6 * 3600);

#[derive(Clone, Copy)]
enum Format {
    Portable,
    Exact,
}

/// Runs backups until cancelled. Does nothing if no archive is configured.
pub(crate) async fn run(services: Services, stop: CancellationToken) {
    if services.backups().is_enabled() {
        let portable = async {
            tokio::join!(check_older(&services), run_scheduled(&services, Format::Portable))
        };
        let exact = async {
            tokio::join!(
                run_scheduled(&services, Format::Exact),
                ship_logs(&services),
                scan_once(&services)
            )
        };
        stop.run_until_cancelled(async {
            tokio::join!(
                remove_abandoned_uploads(),
                refresh(&services),
                schedule_rehearsals(&services),
                portable,
                Box::pin(exact)
            )
        })
        .await;
    }
}

async fn refresh(services: &Services) {
    loop {
        if let Err(error) = services.backups().refresh_backups().await {
            debug!("{}", error.chain());
        }
        sleep(POLL_INTERVAL).await;
    }
}

async fn scan_once(services: &Services) {
    let backups = services.backups();
    retry::until_ok(POLL_INTERVAL, || backups.scan_store_for_new_database()).await;
}

/// Returns once every backup of an earlier release has been checked.
async fn check_older(services: &Services) {
    let backups = services.backups();
    loop {
        let unreadable = retry::until_ok(POLL_INTERVAL, || backups.check_older_backups(None)).await;
        if unreadable.is_empty() {
            return;
        }
        sleep(UNREADABLE_RETRY_DELAY).await;
    }
}

async fn schedule_rehearsals(services: &Services) {
    loop {
        if let Err(error) = services.rehearsals().begin_due_rehearsal().await {
            debug!("{}", error.chain());
        }
        if let Err(error) = services.rehearsals().rescue_rehearsals().await {
            debug!("{}", error.chain());
        }
        sleep(REHEARSAL_POLL_INTERVAL).await;
    }
}

async fn ship_logs(services: &Services) {
    let mut busy: Vec<i64> = Vec::new();
    let mut shipments = JoinSet::new();
    loop {
        while let Some(finished) = shipments.try_join_next() {
            busy.retain(|id| finished.as_ref().is_ok_and(|finished| finished != id));
        }
        let claimed = if shipments.len() < PARALLEL_SHIPMENTS {
            services.backups().claim_due_logs(&busy).await
        } else {
            Ok(None)
        };
        let Some(chain) = claimed.inspect_err(|error| debug!("{}", error.chain())).ok().flatten()
        else {
            let is_full = shipments.len() >= PARALLEL_SHIPMENTS;
            sleep(if is_full { SHIP_POLL_INTERVAL / 20 } else { SHIP_POLL_INTERVAL }).await;
            continue;
        };
        busy.push(chain.id);
        let services = services.clone();
        let span = span::log_shipment(&chain.ensemble);
        let shipment = async move {
            if let Err(error) = services.backups().ship_logs(&chain).await {
                debug!("{}", error.chain());
            }
            chain.id
        };
        shipments.spawn(shipment.instrument(span));
    }
}

async fn run_scheduled(services: &Services, format: Format) {
    let mut due: HashMap<EnsembleName, Instant> = HashMap::new();
    let mut waiting: Vec<EnsembleName> = Vec::new();
    let mut running: Vec<EnsembleName> = Vec::new();
    let mut backups = FuturesUnordered::new();
    let mut ticks = interval(POLL_INTERVAL);
    ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
    loop {
        tokio::select! {
            Some(finished) = backups.next() => running.retain(|name| *name != finished),
            _ = ticks.tick() => {
                let names = match format {
                    Format::Portable => services.backups().due_backups(),
                    Format::Exact => services.backups().due_exact_backups(),
                };
                due = due_since(names, &due);
                // Waiting ensembles keep their place in the queue, so that one that keeps
                // failing can't starve the others.
                for (name, since) in &due {
                    let is_queued = waiting.contains(name) || running.contains(name);
                    if since.elapsed() >= SETTLE_DELAY && !is_queued {
                        waiting.push(name.clone());
                    }
                }
            }
        }
        while let Some(index) = next_to_start(&waiting, &running) {
            let name = waiting.remove(index);
            running.push(name.clone());
            let span = span::backup(&name);
            backups.push(back_up(services, format, name).instrument(span));
        }
    }
}

/// Returns since when each of these ensembles has been due.
fn due_since(
    names: impl IntoIterator<Item = EnsembleName>,
    before: &HashMap<EnsembleName, Instant>,
) -> HashMap<EnsembleName, Instant> {
    let mut due = HashMap::new();
    for name in names {
        let since = before.get(&name).copied().unwrap_or_else(Instant::now);
        due.insert(name, since);
    }
    due
}

fn next_to_start(waiting: &[EnsembleName], running: &[EnsembleName]) -> Option<usize> {
    if running.len() >= PARALLEL_BACKUPS {
        return None;
    }
    waiting.iter().position(|name| {
        !running
            .iter()
            .any(|other| other.cluster == name.cluster && other.namespace == name.namespace)
    })
}

async fn back_up(services: &Services, format: Format, name: EnsembleName) -> EnsembleName {
    let result = match format {
        Format::Portable => services.backups().back_up_when_due(&name).await,
        Format::Exact => services.backups().back_up_exactly_when_due(&name).await,
    };
    if let Err(error) = result {
        debug!("{}", error.chain());
    }
    name
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_namespace_cannot_take_every_slot() {
        let names = |all: &[(&str, &str)]| {
            all.iter()
                .map(|(team, name)| EnsembleName::new("alpha", *team, *name))
                .collect::<Vec<_>>()
        };
        let waiting = names(&[("slow", "second"), ("shop", "zk")]);
        assert_eq!(next_to_start(&waiting, &[]), Some(0));
        assert_eq!(next_to_start(&waiting, &names(&[("slow", "first")])), Some(1));
        assert_eq!(next_to_start(&waiting, &names(&[("a", "zk"), ("b", "zk"), ("c", "zk")])), None);
    }
}
