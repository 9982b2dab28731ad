//! Records the timeline and metrics of the clusters whose lease this replica holds. Sampling never
//! waits for Postgres; missed writes are made when it is back.
//!
//! # Invariants
//!
//! - One replica at a time records a cluster, even while Postgres is unavailable.

use std::{
    collections::{BTreeMap, BTreeSet, HashMap},
    time::Duration,
};

use menagerie_core::error::Error;
use menagerie_model::{
    EnsembleName, Timestamp,
    timeline::{past::PastState, series::Series},
    timestamp::HOUR,
};
use menagerie_service::Services;
use menagerie_state::{
    Revision,
    timeline::{PathSampler, Recorder, Sampler},
};
use menagerie_store::{PackedSeries, PathMinute, Store, TimelineRow};
use tokio::{
    sync::Mutex,
    time::{sleep, timeout},
};
use tokio_util::sync::CancellationToken;
use tracing::{debug, warn};
use uuid::Uuid;

/// The delay before recording starts. A new replica hasn't polled every member or read any log yet,
/// and the missing data would look like changes.
const WARM_UP: Duration = Duration::from_secs(25);
const SAMPLE_INTERVAL: Duration = Duration::from_secs(2);
const FLUSH_INTERVAL: Duration = Duration::from_secs(3);
const PRUNE_INTERVAL: Duration = Duration::from_secs(300);
/// The time allowed for the final writes.
const SHUTDOWN_TIMEOUT: Duration = Duration::from_secs(3);
/// Beyond these limits, the outbox drops its oldest entries.
const MAX_ROWS: usize = 30_000;
const MAX_MINUTES: usize = 60_000;
/// Each pooled connection keeps a buffer as large as its largest statement.
const BATCH_SIZE: usize = 50;

/// Records history until cancelled.
pub(crate) async fn run(services: Services, stop: CancellationToken) {
    if !services.config.history.enabled
        || stop.run_until_cancelled(timeout(WARM_UP, restore_since(&services))).await.is_none()
    {
        return;
    }
    let holder = Uuid::now_v7();
    let recording = Mutex::new(Recording::default());
    let mut outbox = Outbox::default();
    let sample_loop = async {
        loop {
            sleep(SAMPLE_INTERVAL).await;
            recording.lock().await.sample(&services);
        }
    };
    let flush_loop = async {
        loop {
            outbox.take_from(&mut recording.lock().await.pending);
            log_error(renew_leases(&services, holder, &recording).await);
            log_error(outbox.flush(&services.store).await);
            sleep(FLUSH_INTERVAL).await;
        }
    };
    let prune_loop = async {
        loop {
            log_error(services.store.compact_history(services.clock.now()).await);
            sleep(PRUNE_INTERVAL).await;
        }
    };
    stop.run_until_cancelled(futures::future::join3(sample_loop, flush_loop, prune_loop)).await;
    let mut recording = recording.into_inner();
    recording.retain(&[]);
    outbox.take_from(&mut recording.pending);
    let shutdown = async {
        outbox.flush(&services.store).await.and(services.store.release_history(holder).await)
    };
    timeout(SHUTDOWN_TIMEOUT, shutdown).await.into_iter().for_each(log_error);
}

/// Keeps handing the last recorded states to the statuses, each of which can match only once its
/// members have been polled.
async fn restore_since(services: &Services) {
    let mut last_states: HashMap<EnsembleName, Option<PastState>> = HashMap::new();
    loop {
        sleep(SAMPLE_INTERVAL).await;
        let added: Vec<EnsembleName> = services
            .state
            .names()
            .into_iter()
            .filter(|name| !last_states.contains_key(name))
            .collect();
        if !added.is_empty() {
            let stored = services.store.states_before(&added, services.clock.now()).await;
            log_error(stored.map(|mut stored| {
                last_states
                    .extend(added.into_iter().map(|name| (name.clone(), stored.remove(&name))))
            }));
        }
        for (name, past) in
            last_states.iter().filter_map(|(name, past)| Some((name, past.as_ref()?)))
        {
            services.state.restore_since(name, past, services.clock.now());
        }
    }
}

/// Renews the leases and updates the set of ensembles that this replica records. While Postgres is
/// unavailable, the set stays unchanged.
async fn renew_leases(
    services: &Services,
    holder: Uuid,
    recording: &Mutex<Recording>,
) -> menagerie_store::Result<()> {
    let mut names = services.state.names();
    names.sort();
    let clusters: Vec<String> = names
        .iter()
        .map(|name| &name.cluster)
        .collect::<BTreeSet<_>>()
        .into_iter()
        .cloned()
        .collect();
    let leased = services.store.lease_history(holder, &clusters).await?;
    names.retain(|name| leased.contains(&name.cluster));
    let added = recording.lock().await.retain(&names);
    if !added.is_empty() {
        // The previous replica's clock may be ahead.
        let last_states =
            services.store.states_before(&added, services.clock.now().plus_ms(HOUR)).await?;
        recording.lock().await.begin(added, last_states);
    }
    Ok(())
}

/// Logs an error. A Postgres outage is reported elsewhere, so it only gets debug level.
fn log_error(result: menagerie_store::Result<()>) {
    match result {
        Ok(()) => {}
        Err(error) if error.is_unavailable() => debug!("{}", Error::from(error).chain()),
        Err(error) => warn!("{}", Error::from(error).chain()),
    }
}

/// How many polls may be missed before an `mntr` response is stale.
const MAX_MISSED_POLLS: i64 = 3;

/// The ensembles that this replica records.
#[derive(Default)]
struct Recording {
    ensembles: HashMap<EnsembleName, (Recorder, Sampler)>,
    paths: HashMap<EnsembleName, PathSampler>,
    /// The status table's revision at the last sample, and the point of the series that it filled.
    last_sample: Option<(Revision, Timestamp)>,
    pending: Outbox,
}

impl Recording {
    fn sample(&mut self, services: &Services) {
        let now = services.clock.now();
        let stale_before = now.plus_ms(
            services.config.probe.mntr_interval_ms.cast_signed().saturating_mul(-MAX_MISSED_POLLS),
        );
        let point = now.floor(Sampler::STEP_MS);
        let previous = self.last_sample.replace((services.state.statuses.revision(), point));
        let sampled_revision =
            previous.filter(|(_, filled)| *filled == point).map_or(0, |(revision, _)| revision);
        if previous.is_none_or(|(_, filled)| filled != point) {
            for (name, sampler) in &mut self.paths {
                self.pending.add_paths(
                    name,
                    &sampler.sample(services.state.busiest_paths(name, stale_before), now),
                );
            }
        }
        let updated: Vec<_> = services
            .state
            .statuses
            .with_rows(|rows| rows.filter(|row| row.updated > sampled_revision).cloned().collect());
        for row in updated {
            let name = &row.status.name;
            let Some(((recorder, sampler), observed)) =
                self.ensembles.get_mut(name).zip(services.state.observed(name))
            else {
                continue;
            };
            self.pending.rows.extend(
                recorder
                    .new_state(&row.status, &observed, now)
                    .map(|state| TimelineRow::state(name, &state)),
            );
            self.pending.rows.extend(
                recorder
                    .new_events(&row.status)
                    .into_iter()
                    .map(|event| TimelineRow::event(name, event)),
            );
            self.pending.add_minute(name, sampler.sample(&row.status, now, stale_before));
        }
    }

    /// Stops recording ensembles that aren't in `names`, which must be sorted. Returns those not
    /// yet being recorded.
    fn retain(&mut self, names: &[EnsembleName]) -> Vec<EnsembleName> {
        for (name, (_, sampler)) in
            self.ensembles.extract_if(|name, _| names.binary_search(name).is_err())
        {
            self.pending.add_minute(&name, sampler.finish());
            self.pending.add_paths(&name, &self.paths.remove(&name).unwrap_or_default().finish());
        }
        names.iter().filter(|name| !self.ensembles.contains_key(name)).cloned().collect()
    }

    fn begin(
        &mut self,
        names: Vec<EnsembleName>,
        mut last_states: HashMap<EnsembleName, PastState>,
    ) {
        self.last_sample = None;
        for name in names {
            let recorder = Recorder::new(last_states.remove(&name));
            self.paths.insert(name.clone(), PathSampler::default());
            self.ensembles.insert(name, (recorder, Sampler::default()));
        }
    }
}

/// History that has yet to be written. Writes are idempotent, so entries stay until Postgres has
/// confirmed them.
#[derive(Default)]
struct Outbox {
    rows: Vec<TimelineRow>,
    minutes: Vec<(EnsembleName, PackedSeries)>,
    paths: Vec<PathMinute>,
}

impl Outbox {
    fn add_minute(&mut self, name: &EnsembleName, minute: Option<Series>) {
        self.minutes.extend(
            minute.as_ref().and_then(PackedSeries::pack).map(|packed| (name.clone(), packed)),
        );
    }

    fn add_paths(&mut self, name: &EnsembleName, minutes: &BTreeMap<String, Series>) {
        self.paths.extend(
            minutes.iter().filter_map(|(path, series)| PathMinute::new(name, path, series)),
        );
    }

    fn take_from(&mut self, other: &mut Self) {
        let other = std::mem::take(other);
        self.rows.extend(other.rows);
        self.minutes.extend(other.minutes);
        self.paths.extend(other.paths);
        self.rows.drain(..self.rows.len().saturating_sub(MAX_ROWS));
        self.minutes.drain(..self.minutes.len().saturating_sub(MAX_MINUTES));
        self.paths.drain(..self.paths.len().saturating_sub(MAX_MINUTES));
    }

    async fn flush(&mut self, store: &Store) -> menagerie_store::Result<()> {
        while let Some(rows) = self.rows.chunks(BATCH_SIZE).next() {
            store.save_timeline(rows).await?;
            self.rows.drain(..rows.len());
        }
        while let Some(minutes) = self.minutes.chunks(BATCH_SIZE).next() {
            store.save_series(minutes).await?;
            self.minutes.drain(..minutes.len());
        }
        while let Some(paths) = self.paths.chunks(BATCH_SIZE).next() {
            store.save_path_series(paths).await?;
            self.paths.drain(..paths.len());
        }
        *self = Self::default();
        Ok(())
    }
}
