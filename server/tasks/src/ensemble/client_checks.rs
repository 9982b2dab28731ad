//! Runs the survey of each ensemble's clients, a few ensembles at a time.

use std::{
    collections::{HashMap, HashSet, VecDeque},
    time::Duration,
};

use futures::{StreamExt, stream::FuturesUnordered};
use menagerie_model::{EnsembleName, Uid};
use menagerie_service::{Services, ensemble::clients::survey::Survey};
use tokio::time::{MissedTickBehavior, interval};
use tokio_util::sync::CancellationToken;

const UPDATE_INTERVAL: Duration = Duration::from_secs(5);
const MAX_CONCURRENT_RUNS: usize = 4;

type Key = (EnsembleName, Uid);

/// Surveys until cancelled.
pub(crate) async fn run(services: Services, stop: CancellationToken) {
    if services.config.probe.survey_interval_s > 0 {
        stop.run_until_cancelled(survey(&services)).await;
    }
}

async fn survey(services: &Services) {
    // A survey is in one of these three places.
    let mut idle: HashMap<Key, Box<Survey>> = HashMap::new();
    let mut waiting: VecDeque<(Key, Box<Survey>)> = VecDeque::new();
    let mut running = FuturesUnordered::new();
    let mut busy: HashSet<Key> = HashSet::new();
    let mut ticks = interval(UPDATE_INTERVAL.min(Duration::from_secs(services.config.probe.survey_interval_s)));
    ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
    loop {
        tokio::select! {
            Some((key, survey)) = running.next() => {
                busy.remove(&key);
                idle.insert(key, survey);
            }
            _ = ticks.tick() => {
                let mut previous = std::mem::take(&mut idle);
                for status in services.state.statuses.statuses() {
                    let key = (status.name.clone(), status.uid.clone());
                    if busy.contains(&key) {
                        continue;
                    }
                    let mut survey = previous.remove(&key).unwrap_or_default();
                    if services.ensembles().update_survey(&mut survey, &status) {
                        busy.insert(key.clone());
                        waiting.push_back((key, survey));
                    } else {
                        idle.insert(key, survey);
                    }
                }
            }
        }
        while running.len() < MAX_CONCURRENT_RUNS
            && let Some((key, survey)) = waiting.pop_front()
        {
            running.push(run_one(services, key, survey));
        }
    }
}

async fn run_one(services: &Services, key: Key, mut survey: Box<Survey>) -> (Key, Box<Survey>) {
    let (name, uid) = &key;
    if let Some(row) = services.state.statuses.find(name).filter(|row| row.status.uid == *uid) {
        services.ensembles().run_survey(&mut survey, &row.status).await;
    }
    (key, survey)
}
