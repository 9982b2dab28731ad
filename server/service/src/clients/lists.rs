//! Fetches the members' lists through the cache.

use std::{collections::HashMap, sync::Arc, time::Duration};

use menagerie_core::error::LogError;
use menagerie_model::EnsembleName;
use menagerie_zookeeper::clients::PathsBySession;
use tokio::time::timeout;

use super::{
    ClientService, MAX_AGE, MAX_REFRESH_AGE, WriteRates,
    counters::Counters,
    readable::Readable,
    reading::Reading,
    watches::{self, MemberWatches},
};

/// The live view does without writes if the shipped logs take longer.
const WRITES_TIMEOUT: Duration = Duration::from_secs(3);

impl ClientService {
    pub(super) async fn read_sessions(
        &self,
        name: &EnsembleName,
        max_age: Duration,
    ) -> Arc<Reading> {
        let take = |previous: Option<Arc<Reading>>| async move {
            let status = self.state.statuses.find(name).map(|row| row.status);
            let sources = self.client_sources(name);
            Reading::take(status.as_deref(), &sources, previous.as_deref(), self.clock.now()).await
        };
        self.cache.sessions.get(name, max_age, take).await
    }

    /// Reads twice unless there is a recent reading to compare with.
    pub(super) async fn read_session_rates(&self, name: &EnsembleName) -> Arc<Reading> {
        let reading = self.read_sessions(name, MAX_AGE).await;
        if reading.is_first { self.read_sessions(name, Duration::ZERO).await } else { reading }
    }

    /// Reads twice unless there is a recent reading to compare with.
    pub(super) async fn read_counters(&self, name: &EnsembleName) -> Arc<Counters> {
        let cache = &self.cache.counters;
        let take = |previous: Option<Arc<Counters>>| async move {
            Counters::take(&self.client_sources(name), previous.as_deref()).await
        };
        let counters = cache.get(name, MAX_AGE, take).await;
        if counters.is_first { cache.get(name, Duration::ZERO, take).await } else { counters }
    }

    /// Asks one member, because each knows the ephemeral znodes of all sessions.
    pub(super) async fn read_ephemerals(
        &self,
        name: &EnsembleName,
        max_age: Duration,
    ) -> Arc<Option<PathsBySession>> {
        let list = |_| async move {
            for source in self.client_sources(name) {
                if let Some(paths) = source.ephemerals().await {
                    return Some(paths);
                }
            }
            None
        };
        self.cache.ephemerals.get(name, max_age, list).await
    }

    /// They aren't counted by path, so only a viewer who may read everything gets them.
    pub(super) async fn read_write_rates(
        &self,
        name: &EnsembleName,
        readable: &Readable,
        write_rates: WriteRates<'_>,
    ) -> Arc<Option<HashMap<i64, f64>>> {
        if !readable.is_everything() {
            return Arc::new(None);
        }
        let read = |_| async move {
            let rates = timeout(WRITES_TIMEOUT, write_rates)
                .await
                .ok_or_debug("could not count writes in time")?;
            rates.ok_or_debug("could not count the recent writes")?
        };
        self.cache.write_rates.get(name, MAX_REFRESH_AGE, read).await
    }

    pub(super) async fn read_watches(
        &self,
        name: &EnsembleName,
        max_age: Duration,
    ) -> Arc<HashMap<String, MemberWatches>> {
        self.cache
            .watches
            .get(name, max_age, |_| async move {
                watches::list_if_few(&self.client_sources(name)).await
            })
            .await
    }
}
