//! Keeps the tenants in the fleet, and makes their recorded changes. Every replica takes part.

use std::{collections::HashSet, time::Duration};

use futures::{StreamExt, stream::FuturesUnordered};
use menagerie_core::error::LogError;
use menagerie_model::Uid;
use menagerie_service::Services;
use tokio::time::timeout;
use tokio_util::{sync::CancellationToken, task::AbortOnDropHandle};

const REFRESH_INTERVAL: Duration = Duration::from_secs(2);
const MAX_PARALLEL: usize = 8;

pub(crate) async fn run(services: Services, stop: CancellationToken) {
    stop.run_until_cancelled(follow(&services)).await;
}

async fn follow(services: &Services) {
    let mut busy: HashSet<Uid> = HashSet::new();
    let mut running = FuturesUnordered::new();
    loop {
        for uid in services
            .tenants()
            .refresh_tenants()
            .await
            .ok_or_debug("could not read the tenants")
            .unwrap_or_default()
        {
            if busy.len() < MAX_PARALLEL && busy.insert(uid.clone()) {
                running.push(run_change(services.clone(), uid));
            }
        }
        tokio::select! {
            Some(uid) = running.next() => drop(busy.remove(&uid)),
            _ = timeout(REFRESH_INTERVAL, services.tenants().changed()) => {}
        }
    }
}

/// Runs in a task of its own, so that a slow refresh doesn't hold up the renewal of its claim.
async fn run_change(services: Services, uid: Uid) -> Uid {
    let claimed = uid.clone();
    let change = async move {
        services
            .tenants()
            .run_change(&claimed)
            .await
            .ok_or_warn("could not record the result of a tenant's change")
    };
    AbortOnDropHandle::new(tokio::spawn(change))
        .await
        .ok_or_warn("could not finish a tenant's change");
    uid
}
