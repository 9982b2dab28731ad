//! Runs the survey of each ensemble's clients, its canary, and the check of each tenant, a few
//! ensembles at a time.

use std::{
    collections::{HashMap, HashSet, VecDeque},
    time::Duration,
};

use futures::{StreamExt, stream::FuturesUnordered};
use menagerie_model::{EnsembleName, EnsembleStatus, Uid};
use menagerie_service::{
    Services, clients::survey::Survey, member_checks::canary::Canary, tenants::TenantCheck,
};
use tokio::time::{MissedTickBehavior, interval};
use tokio_util::sync::CancellationToken;

const UPDATE_INTERVAL: Duration = Duration::from_secs(5);

type Key = (EnsembleName, Uid);

/// Recurring work on one ensemble, with its state.
trait Check: Default {
    const MAX_CONCURRENT_RUNS: usize;

    /// Returns whether a run is due. Makes no requests.
    fn update(&mut self, services: &Services, status: &EnsembleStatus) -> bool;

    async fn run(&mut self, services: &Services, status: &EnsembleStatus);
}

impl Check for Survey {
    const MAX_CONCURRENT_RUNS: usize = 4;

    fn update(&mut self, services: &Services, status: &EnsembleStatus) -> bool {
        services.clients().update_survey(self, status)
    }

    async fn run(&mut self, services: &Services, status: &EnsembleStatus) {
        services.clients().run_survey(self, status).await;
        if let Some(deletion) = self.unattributed_deletion(services.clock.now()) {
            let deleter = services.backups().find_deleter(status, &deletion).await;
            self.set_deleter(deleter, services.clock.now());
        }
    }
}

impl Check for Canary {
    /// A session that fails takes seconds.
    const MAX_CONCURRENT_RUNS: usize = 32;

    fn update(&mut self, services: &Services, status: &EnsembleStatus) -> bool {
        services.member_checks().is_canary_due(self, status)
    }

    async fn run(&mut self, services: &Services, status: &EnsembleStatus) {
        services.member_checks().run_canary(self, status).await;
    }
}

impl Check for TenantCheck {
    const MAX_CONCURRENT_RUNS: usize = 8;

    fn update(&mut self, services: &Services, status: &EnsembleStatus) -> bool {
        services.tenants().is_check_due(self, status)
    }

    async fn run(&mut self, services: &Services, status: &EnsembleStatus) {
        services.tenants().run_check(self, status).await;
    }
}

/// A tenant's health depends on these, so they can't be turned off.
pub(crate) async fn run_tenant_checks(services: Services, stop: CancellationToken) {
    stop.run_until_cancelled(repeat::<TenantCheck>(&services, UPDATE_INTERVAL.as_secs())).await;
}

pub(crate) async fn run_surveys(services: Services, stop: CancellationToken) {
    stop.run_until_cancelled(repeat::<Survey>(&services, services.config.probe.survey_interval_s))
        .await;
}

pub(crate) async fn run_canaries(services: Services, stop: CancellationToken) {
    stop.run_until_cancelled(repeat::<Canary>(
        &services,
        services.config.probe.canary_interval_s.into(),
    ))
    .await;
}

/// Returns at once if the configured interval is 0.
async fn repeat<C: Check>(services: &Services, interval_s: u64) {
    if interval_s == 0 {
        return;
    }
    // A check is in one of these three places.
    let mut idle: HashMap<Key, Box<C>> = HashMap::new();
    let mut waiting: VecDeque<(Key, Box<C>)> = VecDeque::new();
    let mut running = FuturesUnordered::new();
    let mut busy: HashSet<Key> = HashSet::new();
    let mut ticks = interval(UPDATE_INTERVAL.min(Duration::from_secs(interval_s)));
    ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
    loop {
        tokio::select! {
            Some((key, check)) = running.next() => {
                busy.remove(&key);
                idle.insert(key, check);
            }
            _ = ticks.tick() => {
                let mut previous = std::mem::take(&mut idle);
                for status in services.state.statuses.statuses() {
                    let key = (status.name.clone(), status.uid.clone());
                    if busy.contains(&key) {
                        continue;
                    }
                    let mut check = previous.remove(&key).unwrap_or_default();
                    if check.update(services, &status) {
                        busy.insert(key.clone());
                        waiting.push_back((key, check));
                    } else {
                        idle.insert(key, check);
                    }
                }
            }
        }
        while running.len() < C::MAX_CONCURRENT_RUNS
            && let Some((key, check)) = waiting.pop_front()
        {
            running.push(run_one(services, key, check));
        }
    }
}

async fn run_one<C: Check>(services: &Services, key: Key, mut check: Box<C>) -> (Key, Box<C>) {
    let (name, uid) = &key;
    if let Some(row) = services.state.statuses.find(name).filter(|row| row.status.uid == *uid) {
        check.run(services, &row.status).await;
    }
    (key, check)
}
