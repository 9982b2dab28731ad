//! A watch that retries forever. It lists a kind, follows its changes, and relists after a failure so that nothing stays stale. It tracks
//! when failures began, and stores no objects.

use std::{fmt::Debug, pin::pin, sync::Mutex, time::Duration};

use futures::StreamExt;
use kube::{
    Api, Resource,
    runtime::watcher::{self, Config, DefaultBackoff, Event, watcher},
};
use menagerie_core::clock::Clock;
use menagerie_model::{Permission, Timestamp};
use serde::de::DeserializeOwned;
use tracing::{info, warn};

use super::access::Closed;

/// A cap on kube's backoff, which grows to 30 s. Users shouldn't wait that long to see a recovered cluster.
const LONGEST_PAUSE: Duration = Duration::from_secs(5);
/// The delay before a broken watch is restarted. It counts as failing only if the restart fails too.
const FIRST_PAUSE: Duration = Duration::from_millis(200);
/// The lifetime of one watch request. Gateways drop connections silently, so a watch that is idle for this long is restarted.
const LASTS: u32 = 50;

/// The health of a watch.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Condition {
    /// Whether the initial list has completed at least once.
    pub ready: bool,
    /// The permission that the API server denied.
    pub forbidden: Option<Permission>,
    /// The time of the first failure since the last complete list.
    pub failing_since: Option<Timestamp>,
}

#[derive(Default)]
pub(super) struct Feed(Mutex<Condition>);

impl Feed {
    pub(super) fn condition(&self) -> Condition {
        self.lock().clone()
    }

    /// Resets the status, as if the watch had never run.
    pub(super) fn reset(&self) {
        *self.lock() = Condition::default();
    }

    /// Watches `api` until the future is dropped.
    pub(super) async fn follow<K>(
        &self,
        cluster: &str,
        (api, plain): (Api<K>, Config),
        clock: Clock,
        mut take: impl FnMut(Event<K>),
        turned: impl Fn(),
    ) where
        K: Resource<DynamicType = ()> + Clone + DeserializeOwned + Debug + Send + 'static,
    {
        let mut backoff = DefaultBackoff::default();
        let plain = plain.timeout(LASTS);
        let mut config = plain.clone().streaming_lists();
        let mut broken_at: Option<Timestamp> = None;
        'anew: loop {
            let mut events = pin!(watcher(api.clone(), config.clone()).boxed());
            let mut reads = false;
            let error = loop {
                match events.next().await {
                    // Streaming the initial list outlasted the watch timeout. A paginated list can take as long as it needs.
                    Some(Ok(Event::Init)) if reads && config != plain => {
                        config = plain.clone();
                        continue 'anew;
                    }
                    Some(Ok(event)) => {
                        let whole = matches!(event, Event::InitDone);
                        reads = (reads || matches!(event, Event::Init)) && !whole;
                        take(event);
                        if whole {
                            backoff = DefaultBackoff::default();
                            broken_at = None;
                            self.heal::<K>(cluster);
                            turned();
                        }
                    }
                    Some(Err(error)) => break error,
                    None => break watcher::Error::NoResourceVersion,
                }
            };
            match Fault::of(&error) {
                // The resource version has expired. That is routine: relist after a short delay.
                Fault::Expired => tokio::time::sleep(FIRST_PAUSE).await,
                // API servers before 1.32, or with the feature gate off, can't stream the initial list.
                Fault::NoStreamingLists if config != plain => {
                    config = plain.clone();
                    continue;
                }
                Fault::Other if broken_at.is_none() => {
                    broken_at = Some(clock.now());
                    tokio::time::sleep(FIRST_PAUSE).await;
                }
                fault => {
                    let since = *broken_at.get_or_insert_with(|| clock.now());
                    self.fail::<K>(cluster, fault, &error, since);
                    turned();
                    let pause = backoff.next().unwrap_or(LONGEST_PAUSE);
                    // A starting API server briefly denies everything. Otherwise only an administrator changes permissions, so the backoff
                    // isn't capped.
                    tokio::time::sleep(if fault == Fault::Forbidden { pause } else { pause.min(LONGEST_PAUSE) }).await;
                }
            }
        }
    }

    fn heal<K: Resource<DynamicType = ()>>(&self, cluster: &str) {
        let before = std::mem::replace(&mut *self.lock(), Condition { ready: true, forbidden: None, failing_since: None });
        if let Some(since) = before.failing_since {
            info!(cluster.name = cluster, kind = %K::kind(&()), "watch of {} recovered; it had been failing since {}", K::plural(&()), since.clock());
        }
    }

    /// Records a failure. Logs only the first of a series.
    fn fail<K: Resource<DynamicType = ()>>(&self, cluster: &str, fault: Fault, error: &watcher::Error, since: Timestamp) {
        let mut condition = self.lock();
        let first = condition.failing_since.is_none();
        condition.failing_since.get_or_insert(since);
        condition.forbidden = (fault == Fault::Forbidden).then(|| refused::<K>(error));
        drop(condition);
        // Missing cluster access is logged elsewhere, once for all kinds.
        if first && !has_no_access(error) {
            let chain = error.to_string();
            warn!(cluster.name = cluster, kind = %K::kind(&()), error = %chain, "could not watch {}", K::plural(&()));
        }
    }

    fn lock(&self) -> std::sync::MutexGuard<'_, Condition> {
        self.0.lock().unwrap_or_else(std::sync::PoisonError::into_inner)
    }
}

fn has_no_access(error: &watcher::Error) -> bool {
    let (watcher::Error::InitialListFailed(error) | watcher::Error::WatchStartFailed(error)) = error else { return false };
    matches!(error, kube::Error::Service(error) if error.is::<Closed>())
}

/// Returns the denied permission. The initial list is either a `list` or the start of a `watch`.
fn refused<K: Resource<DynamicType = ()>>(error: &watcher::Error) -> Permission {
    let verb = if matches!(error, watcher::Error::InitialListFailed(_)) { "list" } else { "watch" };
    Permission { verb: verb.into(), group: K::group(&()), resource: K::plural(&()) }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Fault {
    Expired,
    NoStreamingLists,
    Forbidden,
    Other,
}

impl Fault {
    fn of(error: &watcher::Error) -> Self {
        let status = match error {
            watcher::Error::WatchError(status) => status,
            watcher::Error::InitialListFailed(kube::Error::Api(status))
            | watcher::Error::WatchStartFailed(kube::Error::Api(status))
            | watcher::Error::WatchFailed(kube::Error::Api(status)) => status,
            _ => return Fault::Other,
        };
        match status.code {
            410 => Fault::Expired,
            422 => Fault::NoStreamingLists,
            // The API server can stream, but its etcd is older than 3.4.31 or 3.5.13. Only the message says so.
            500 if status.message.contains("RequestWatchProgress") => Fault::NoStreamingLists,
            403 => Fault::Forbidden,
            _ => Fault::Other,
        }
    }
}
