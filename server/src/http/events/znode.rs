//! The event feed of a znode page: its znodes and the ensemble's status. The watches end with the stream.

use std::{sync::Arc, time::Duration};

use menagerie_core::context::OpContext;
use menagerie_model::{
    EnsembleName, Verb,
    live::{Moved, News, ZnodeNews, ZnodeNow},
    znode::ZnodePath,
};
use menagerie_service::{Services, znode::Following};
use tokio::time::{Instant, timeout};

use super::feed::Feed;

/// Keeps an unresponsive ensemble from delaying heartbeats.
const PATIENCE: Duration = Duration::from_secs(2);

pub(super) struct ZnodeFeed {
    services: Arc<Services>,
    cx: OpContext,
    name: EnsembleName,
    page: Following,
    asked: Option<Instant>,
    now: ZnodeNow,
    moved: Vec<(ZnodePath, Moved)>,
    sent: Option<ZnodeNews>,
}

impl ZnodeFeed {
    pub(super) fn new(services: Arc<Services>, cx: OpContext, name: EnsembleName, page: Following) -> Self {
        Self { services, cx, name, page, moved: Vec::new(), asked: None, now: ZnodeNow::Unknown, sent: None }
    }
}

impl Feed for ZnodeFeed {
    type Page = ZnodeNews;

    /// Keeps `sent`, so that a page which the user can no longer view is reported as gone.
    fn forget(&mut self) {}

    async fn news(&mut self) -> Option<News<ZnodeNews>> {
        let seen = self.cx.authorize_at(Verb::ZnodeRead, &self.name, &self.page.path).and_then(|()| self.services.status_of(&self.name));
        let Ok(status) = seen else { return self.sent.take().map(|_| News::Gone) };
        if self.asked.is_none_or(|asked| asked.elapsed() >= Self::LOOK) {
            // Keep the last known state while no member responds.
            if let Ok(Ok(now)) = timeout(PATIENCE, self.services.znode_now(&self.cx, &self.name, &mut self.page)).await {
                (self.now, self.moved) = now;
            }
            self.asked = Some(Instant::now());
        }
        let news =
            ZnodeNews { status: status.as_ref().clone(), path: self.page.path.clone(), moved: self.moved.clone(), now: self.now.clone() };
        (self.sent.as_ref() != Some(&news)).then(|| {
            self.sent = Some(news.clone());
            News::Page(Box::new(news))
        })
    }
}
