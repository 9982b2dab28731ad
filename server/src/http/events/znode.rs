//! The event feed of a znode page: its znodes and the ensemble's status. The watches end with the
//! stream.

use std::time::Duration;

use menagerie_core::context::RequestContext;
use menagerie_model::{
    EnsembleName, Verb,
    znodes::{ZnodePath, ZnodeRowChange},
};
use menagerie_service::{Services, znodes::ZnodeSubscription};
use menagerie_view::live::{LiveUpdate, ZnodeState, ZnodeUpdate};
use tokio::time::{Instant, timeout};

use super::feed::Feed;

/// How often the watches are checked for changes.
const POLL_INTERVAL: Duration = Duration::from_secs(2);
/// Keeps an unresponsive ensemble from delaying heartbeats.
const READ_TIMEOUT: Duration = Duration::from_secs(2);

pub(super) struct ZnodeFeed {
    services: Services,
    cx: RequestContext,
    name: EnsembleName,
    subscription: ZnodeSubscription,
    polled_at: Option<Instant>,
    current: ZnodeState,
    changes: Vec<(ZnodePath, ZnodeRowChange)>,
    sent: Option<ZnodeUpdate>,
}

impl ZnodeFeed {
    pub(super) fn new(
        services: Services,
        cx: RequestContext,
        name: EnsembleName,
        subscription: ZnodeSubscription,
    ) -> Self {
        Self {
            services,
            cx,
            name,
            subscription,
            changes: Vec::new(),
            polled_at: None,
            current: ZnodeState::Unknown,
            sent: None,
        }
    }
}

impl Feed for ZnodeFeed {
    type Page = ZnodeUpdate;

    /// Keeps `sent`, so that a page which the user can no longer view is reported as gone.
    fn reset(&mut self) {}

    async fn next_update(&mut self) -> Option<LiveUpdate<ZnodeUpdate>> {
        let result = self
            .cx
            .authorize_at(Verb::ZnodeRead, &self.name, &self.subscription.path)
            .and_then(|()| self.services.lookup().status_of(&self.name));
        let Ok(status) = result else { return self.sent.take().map(|_| LiveUpdate::Gone) };
        if self.polled_at.is_none_or(|polled_at| polled_at.elapsed() >= POLL_INTERVAL) {
            // Keep the last known state while no member responds.
            if let Ok(Ok(current)) = timeout(
                READ_TIMEOUT,
                self.services.znodes().poll_znode(&self.cx, &self.name, &mut self.subscription),
            )
            .await
            {
                (self.current, self.changes) = current;
            }
            self.polled_at = Some(Instant::now());
        }
        let update = ZnodeUpdate {
            status: status.as_ref().clone(),
            path: self.subscription.path.clone(),
            changed: self.changes.clone(),
            state: self.current.clone(),
        };
        (self.sent.as_ref() != Some(&update)).then(|| {
            self.sent = Some(update.clone());
            LiveUpdate::Page(Box::new(update))
        })
    }
}
