//! Feeds decide what an event stream sends next.
//!
//! A feed compares the current state with what it last sent, so nothing is sent twice and a missed notification only causes a delay.

use std::{convert::Infallible, sync::Arc, time::Duration};

use axum::response::{
    IntoResponse, Response,
    sse::{Event, Sse},
};
use menagerie_api::problem;
use menagerie_core::context::OpContext;
use menagerie_model::{
    EnsembleName, EnsemblePage, Viewer,
    live::{LiveEvent, News},
};
use menagerie_service::Services;
use serde::Serialize;
use tokio::time::{Instant, sleep, sleep_until};

/// The minimum time between two changes sent to a browser.
///
/// Counter updates and heartbeats don't count, so a change right after them is sent at once. A short interval is cheap, because a page that
/// many streams show is built once for all of them.
const PACE: Duration = Duration::from_millis(50);
/// The time between heartbeats while there are no updates.
const BEAT: Duration = Duration::from_secs(2);
/// The lifetime of a stream. The browser then reconnects, and its session is checked again.
const LIFE: Duration = Duration::from_secs(300);

/// The source of a stream's updates.
pub(super) trait Feed: Send + 'static {
    /// The payload of an update.
    type Page: Serialize + Send;

    /// How often to poll without a notification. Counter changes send no notification.
    const LOOK: Duration = BEAT;

    /// Forgets what was sent: the next call sends a snapshot.
    fn forget(&mut self);

    /// Returns the changes since the last call, or `None` if there are none. The first call returns a snapshot.
    fn news(&mut self) -> impl Future<Output = Option<News<Self::Page>>> + Send;
}

/// Serves a feed as a throttled event stream, adding viewer updates and heartbeats.
///
/// The stream wakes when statuses, operations or permissions change. It ends when the user is no longer authenticated.
pub(super) fn stream<F: Feed>(services: Arc<Services>, cx: OpContext, mut feed: F) -> Response {
    let seat = match services.take_seat(&cx) {
        Ok(seat) => seat,
        Err(error) => return problem::problem(&problem::log(error, &cx.request_id)),
    };
    let mut around = None;
    let mut rows = services.present.board.watch();
    let mut operations = services.open_operations.subscribe();
    let mut access = cx.access.watch();
    access.mark_unchanged();
    let end = Instant::now() + LIFE;
    let open = services.metrics.stream("page");
    let events = async_stream::stream! {
        let _seat = seat;
        let _open = open;
        let (mut last, mut change_told, mut woken) = (Instant::now(), Instant::now(), false);
        while Instant::now() < end && !services.stop.is_cancelled() {
            rows.mark_unchanged();
            operations.mark_unchanged();
            if access.has_changed().unwrap_or(false) {
                access.mark_unchanged();
                if !services.accounts.is_in(&cx).await {
                    break;
                }
                feed.forget();
            }
            let news = match feed.news().await.or_else(|| surroundings(&services, &cx, &mut around)) {
                Some(news) => news,
                None if last.elapsed() >= BEAT => News::Beat,
                None => {
                    woken = tokio::select! {
                        _ = rows.changed() => true,
                        _ = operations.changed() => true,
                        _ = access.changed() => { access.mark_changed(); false }
                        () = sleep(F::LOOK) => false,
                        () = services.stop.cancelled() => false,
                    };
                    if woken {
                        sleep_until(change_told + PACE).await;
                    }
                    continue;
                }
            };
            last = Instant::now();
            if woken {
                change_told = last;
            }
            let event = LiveEvent { now: services.clock.now(), news };
            yield Ok::<_, Infallible>(Event::default().data(serde_json::to_string(&event).unwrap_or_default()));
        }
    };
    (menagerie_api::AT_ONCE, Sse::new(events)).into_response()
}

/// Returns the counts and clusters shown around the page, if they changed since they were last sent.
fn surroundings<P>(services: &Services, cx: &OpContext, sent: &mut Option<Viewer>) -> Option<News<P>> {
    let viewer = services.get_viewer(cx).ok()?;
    (sent.as_ref() != Some(&viewer)).then(|| {
        *sent = Some(viewer.clone());
        News::Viewer(Box::new(viewer))
    })
}

/// An empty feed. Its stream carries only viewer updates and heartbeats.
pub(super) struct PanelFeed;

impl Feed for PanelFeed {
    type Page = ();

    fn forget(&mut self) {}

    async fn news(&mut self) -> Option<News<()>> {
        None
    }
}

/// The feed of an ensemble page. Each update is the complete page.
pub(super) struct EnsembleFeed {
    services: Arc<Services>,
    cx: OpContext,
    name: EnsembleName,
    sent: Option<EnsemblePage>,
}

impl EnsembleFeed {
    pub(super) fn new(services: Arc<Services>, cx: OpContext, name: EnsembleName) -> Self {
        Self { services, cx, name, sent: None }
    }
}

impl Feed for EnsembleFeed {
    type Page = EnsemblePage;

    /// Keeps `sent`, so that a page which the user can no longer view is reported as gone.
    fn forget(&mut self) {}

    async fn news(&mut self) -> Option<News<EnsemblePage>> {
        let Ok(page) = self.services.get_ensemble(&self.cx, &self.name).await else {
            return self.sent.take().map(|_| News::Gone);
        };
        let same = self.sent.as_ref().is_some_and(|sent| EnsemblePage { now: page.now, ..sent.clone() } == page);
        (!same).then(|| {
            self.sent = Some(page.clone());
            News::Page(Box::new(page))
        })
    }
}
