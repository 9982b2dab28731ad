//! Feeds decide what an event stream sends next.
//!
//! A feed compares the current state with what it last sent, so nothing is sent twice and a missed
//! notification only causes a delay.

use std::{convert::Infallible, time::Duration};

use axum::response::{
    IntoResponse, Response,
    sse::{Event, Sse},
};
use menagerie_api::problem;
use menagerie_core::context::RequestContext;
use menagerie_model::EnsembleName;
use menagerie_service::Services;
use menagerie_view::{
    access::viewer::Viewer,
    ensemble::page::EnsemblePage,
    live::{LiveEvent, LiveUpdate},
};
use serde::Serialize;
use tokio::time::{Instant, sleep_until};

/// The minimum time between two changes sent to a browser.
///
/// Counter updates and heartbeats don't count, so a change right after them is sent at once. A
/// short interval is cheap, because a page that many streams show is built once for all of them.
const MIN_CHANGE_INTERVAL: Duration = Duration::from_millis(50);
/// The time between heartbeats while there are no updates.
const HEARTBEAT_INTERVAL: Duration = Duration::from_secs(2);
/// The lifetime of a stream. The browser then reconnects, and its session is checked again.
const STREAM_LIFETIME: Duration = Duration::from_secs(300);

/// The source of a stream's updates.
pub(super) trait Feed: Send + 'static {
    /// The payload of an update.
    type Page: Serialize + Send;

    /// Returns when to poll without a notification. Counter changes send no notification.
    fn next_poll(&self) -> Instant {
        Instant::now() + HEARTBEAT_INTERVAL
    }

    /// Handles a change of permissions. A feed that sends diffs forgets what it sent, so that its
    /// next update is a snapshot.
    fn reset(&mut self);

    /// Returns the changes since the last call, or `None` if there are none. The first call returns
    /// a snapshot.
    fn next_update(&mut self) -> impl Future<Output = Option<LiveUpdate<Self::Page>>> + Send;
}

/// Serves a feed as a throttled event stream, adding viewer updates and heartbeats.
///
/// The stream wakes when statuses, operations or permissions change. It ends when the user is no
/// longer authenticated.
pub(super) fn stream<F: Feed>(services: Services, cx: RequestContext, mut feed: F) -> Response {
    let permit = match services.streams.acquire_permit(&cx) {
        Ok(permit) => permit,
        Err(error) => return problem::problem(&problem::log(error, &cx.request_id)),
    };
    let mut sent_viewer = None;
    let mut statuses = services.state.statuses.watch();
    let mut operations = services.open_operations.subscribe();
    let mut access = cx.access.subscribe();
    access.mark_unchanged();
    let deadline = Instant::now() + STREAM_LIFETIME;
    let metric_guard = services.metrics.track_stream("page");
    let events = async_stream::stream! {
        let _permit = permit;
        let _metric_guard = metric_guard;
        let mut last_sent = Instant::now();
        let mut last_change_sent = Instant::now();
        let mut woken = false;
        while Instant::now() < deadline && !services.stop.is_cancelled() {
            statuses.mark_unchanged();
            operations.mark_unchanged();
            if access.has_changed().unwrap_or(false) {
                access.mark_unchanged();
                if !services.accounts.is_still_authenticated(&cx).await {
                    break;
                }
                feed.reset();
            }
            let update = feed.next_update().await;
            let update = match update.or_else(|| viewer_update(&services, &cx, &mut sent_viewer)) {
                Some(update) => update,
                None if last_sent.elapsed() >= HEARTBEAT_INTERVAL => LiveUpdate::Heartbeat,
                None => {
                    let next_poll = feed.next_poll().min(last_sent + HEARTBEAT_INTERVAL);
                    woken = tokio::select! {
                        _ = statuses.changed() => true,
                        _ = operations.changed() => true,
                        _ = access.changed() => { access.mark_changed(); false }
                        () = sleep_until(next_poll) => false,
                        () = services.stop.cancelled() => false,
                    };
                    if woken {
                        sleep_until(last_change_sent + MIN_CHANGE_INTERVAL).await;
                    }
                    continue;
                }
            };
            last_sent = Instant::now();
            if woken {
                last_change_sent = last_sent;
            }
            let event = LiveEvent { now: services.clock.now(), update };
            let json = serde_json::to_string(&event).unwrap_or_default();
            yield Ok::<_, Infallible>(Event::default().data(json));
        }
    };
    (menagerie_api::NO_BUFFERING, Sse::new(events)).into_response()
}

/// Returns the counts and clusters shown around the page, if they changed since they were last
/// sent.
fn viewer_update<P>(
    services: &Services,
    cx: &RequestContext,
    sent: &mut Option<Viewer>,
) -> Option<LiveUpdate<P>> {
    let viewer = services.fleet().get_viewer(cx).ok()?;
    (sent.as_ref() != Some(&viewer)).then(|| {
        *sent = Some(viewer.clone());
        LiveUpdate::Viewer(Box::new(viewer))
    })
}

/// An empty feed. Its stream carries only viewer updates and heartbeats.
pub(super) struct LayoutFeed;

impl Feed for LayoutFeed {
    type Page = ();

    fn reset(&mut self) {}

    async fn next_update(&mut self) -> Option<LiveUpdate<()>> {
        None
    }
}

/// The feed of an ensemble page. Each update is the complete page.
pub(super) struct EnsembleFeed {
    services: Services,
    cx: RequestContext,
    name: EnsembleName,
    sent: Option<EnsemblePage>,
}

impl EnsembleFeed {
    pub(super) fn new(services: Services, cx: RequestContext, name: EnsembleName) -> Self {
        Self { services, cx, name, sent: None }
    }
}

impl Feed for EnsembleFeed {
    type Page = EnsemblePage;

    /// Keeps `sent`, so that a page which the user can no longer view is reported as gone.
    fn reset(&mut self) {}

    async fn next_update(&mut self) -> Option<LiveUpdate<EnsemblePage>> {
        let Ok(page) = self.services.ensembles().get_ensemble(&self.cx, &self.name).await else {
            return self.sent.take().map(|_| LiveUpdate::Gone);
        };
        let is_unchanged = self
            .sent
            .as_ref()
            .is_some_and(|sent| EnsemblePage { now: page.now, ..sent.clone() } == page);
        (!is_unchanged).then(|| {
            self.sent = Some(page.clone());
            LiveUpdate::Page(Box::new(page))
        })
    }
}
