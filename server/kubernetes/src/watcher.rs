//! A watch that retries forever. It lists a kind, follows its changes, and relists after a failure
//! so that nothing stays stale. It tracks when failures began, and stores no objects.

use std::{fmt::Debug, pin::pin, time::Duration};

use futures::StreamExt;
use kube::{
    Api, Resource,
    runtime::watcher::{self, Config, DefaultBackoff, Event, watcher},
};
use menagerie_core::clock::Clock;
use menagerie_model::{Permission, Timestamp};
use serde::de::DeserializeOwned;
use tokio::sync::watch;
use tracing::{info, warn};

use super::clusters::access::{AccessError, DeadConnection};

/// A cap on kube's backoff, which grows to 30 s. Users shouldn't wait that long to see a recovered
/// cluster.
const MAX_RETRY_DELAY: Duration = Duration::from_secs(5);
/// The delay before a broken watch is restarted. It counts as failing only if the restart fails
/// too.
const FIRST_RETRY_DELAY: Duration = Duration::from_millis(200);
/// The lifetime of one watch request. Gateways drop connections silently, so kube restarts a watch
/// that is idle for 5 s longer. A restart on another dead connection fails 20 s later, when the
/// cache is a minute old.
const WATCH_TIMEOUT_SECS: u32 = 35;

/// The health of a watch.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct WatchStatus {
    /// Whether the initial list has completed at least once.
    pub ready: bool,
    /// The permission that the API server denied.
    pub forbidden: Option<Permission>,
    /// The time of the first failure since the last complete list.
    pub failing_since: Option<Timestamp>,
}

#[derive(Default)]
pub(super) struct Watcher(watch::Sender<WatchStatus>);

impl Watcher {
    pub(super) fn status(&self) -> WatchStatus {
        self.0.borrow().clone()
    }

    /// Waits until the first list has completed or failed.
    pub(super) async fn first_attempt(&self) {
        // This can't fail, because `self` holds the sender.
        drop(
            self.0
                .subscribe()
                .wait_for(|status| status.ready || status.failing_since.is_some())
                .await,
        );
    }

    /// Resets the status, as if the watch had never run.
    pub(super) fn reset(&self) {
        self.0.send_replace(WatchStatus::default());
    }

    /// Watches `api` until the future is dropped.
    pub(super) async fn run<K>(
        &self,
        cluster: &str,
        (api, paginated): (Api<K>, Config),
        clock: Clock,
        mut on_event: impl FnMut(Event<K>),
        on_status_change: impl Fn(),
    ) where
        K: Resource<DynamicType = ()> + Clone + DeserializeOwned + Debug + Send + 'static,
    {
        let mut backoff = DefaultBackoff::default();
        let paginated = paginated.timeout(WATCH_TIMEOUT_SECS);
        let mut config = paginated.clone().streaming_lists();
        let mut broken_at: Option<Timestamp> = None;
        'restart: loop {
            let mut events = pin!(watcher(api.clone(), config.clone()).boxed());
            let mut is_listing = false;
            let error = loop {
                match events.next().await {
                    // Streaming the initial list outlasted the watch timeout. A paginated list can
                    // take as long as it needs.
                    Some(Ok(Event::Init)) if is_listing && config != paginated => {
                        config = paginated.clone();
                        continue 'restart;
                    }
                    Some(Ok(event)) => {
                        let is_init_done = matches!(event, Event::InitDone);
                        is_listing = (is_listing || matches!(event, Event::Init)) && !is_init_done;
                        on_event(event);
                        if is_init_done {
                            backoff = DefaultBackoff::default();
                            broken_at = None;
                            self.mark_healthy::<K>(cluster);
                            on_status_change();
                        }
                    }
                    Some(Err(error)) => break error,
                    None => break watcher::Error::NoResourceVersion,
                }
            };
            match FailureKind::from_error(&error) {
                // The resource version has expired. That is routine: relist after a short delay.
                FailureKind::Expired => tokio::time::sleep(FIRST_RETRY_DELAY).await,
                // API servers before 1.32, or with the feature gate off, can't stream the initial
                // list.
                FailureKind::NoStreamingLists if config != paginated => {
                    config = paginated.clone();
                    continue;
                }
                FailureKind::Other if broken_at.is_none() => {
                    broken_at = Some(clock.now());
                    tokio::time::sleep(FIRST_RETRY_DELAY).await;
                }
                failure => {
                    let since = *broken_at.get_or_insert_with(|| clock.now());
                    self.mark_failed::<K>(cluster, failure, &error, since);
                    on_status_change();
                    let delay = backoff.next().unwrap_or(MAX_RETRY_DELAY);
                    // A starting API server briefly denies everything. Otherwise only an
                    // administrator changes permissions, so the backoff isn't capped.
                    tokio::time::sleep(if failure == FailureKind::Forbidden {
                        delay
                    } else {
                        delay.min(MAX_RETRY_DELAY)
                    })
                    .await;
                }
            }
        }
    }

    fn mark_healthy<K: Resource<DynamicType = ()>>(&self, cluster: &str) {
        let previous =
            self.0.send_replace(WatchStatus { ready: true, forbidden: None, failing_since: None });
        if let Some(since) = previous.failing_since {
            info!(
                cluster.name = cluster,
                kind = %K::kind(&()),
                "watch of {} recovered; it had been failing since {}",
                K::plural(&()),
                since.format_time()
            );
        }
    }

    /// Records a failure. Logs only the first of a series.
    fn mark_failed<K: Resource<DynamicType = ()>>(
        &self,
        cluster: &str,
        failure: FailureKind,
        error: &watcher::Error,
        since: Timestamp,
    ) {
        let is_first = self.0.borrow().failing_since.is_none();
        self.0.send_modify(|status| {
            status.failing_since.get_or_insert(since);
            status.forbidden =
                (failure == FailureKind::Forbidden).then(|| denied_permission::<K>(error));
        });
        // Missing cluster access is logged elsewhere, once for all kinds.
        if is_first && !is_caused_by::<AccessError>(error) {
            let chain = error.to_string();
            warn!(
                cluster.name = cluster,
                kind = %K::kind(&()),
                error = %chain,
                "could not watch {}",
                K::plural(&())
            );
        }
    }
}

fn is_caused_by<E: std::error::Error + 'static>(error: &watcher::Error) -> bool {
    let (watcher::Error::InitialListFailed(error) | watcher::Error::WatchStartFailed(error)) =
        error
    else {
        return false;
    };
    matches!(error, kube::Error::Service(error) if error.is::<E>())
}

/// Returns the denied permission. The initial list is either a `list` or the start of a `watch`.
fn denied_permission<K: Resource<DynamicType = ()>>(error: &watcher::Error) -> Permission {
    let verb = if matches!(error, watcher::Error::InitialListFailed(_)) { "list" } else { "watch" };
    Permission { verb: verb.into(), group: K::group(&()), resource: K::plural(&()) }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum FailureKind {
    Expired,
    NoStreamingLists,
    Forbidden,
    /// The request has already waited, so it counts as failing at once.
    Stalled,
    Other,
}

impl FailureKind {
    fn from_error(error: &watcher::Error) -> Self {
        let status = match error {
            watcher::Error::WatchError(status) => status,
            watcher::Error::InitialListFailed(kube::Error::Api(status))
            | watcher::Error::WatchStartFailed(kube::Error::Api(status))
            | watcher::Error::WatchFailed(kube::Error::Api(status)) => status,
            _ if is_caused_by::<DeadConnection>(error) => return FailureKind::Stalled,
            _ => return FailureKind::Other,
        };
        match status.code {
            410 => FailureKind::Expired,
            422 => FailureKind::NoStreamingLists,
            // The API server can stream, but its etcd is older than 3.4.31 or 3.5.13. Only the
            // message says so.
            500 if status.message.contains("RequestWatchProgress") => FailureKind::NoStreamingLists,
            403 => FailureKind::Forbidden,
            _ => FailureKind::Other,
        }
    }
}
