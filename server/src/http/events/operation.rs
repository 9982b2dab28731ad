//! The event feeds of operation pages. They send the complete page whenever it changes.

use std::time::Duration;

use menagerie_core::{context::RequestContext, error::LogError};
use menagerie_model::{OperationId, operations::query::OperationQuery};
use menagerie_service::Services;
use menagerie_view::{
    live::LiveUpdate,
    operations::{OperationPage, OperationsPage},
};
use tokio::time::Instant;

use super::feed::Feed;

/// Evidence of a running step is written to Postgres, maybe by another replica, so no notification
/// announces it.
const POLL_INTERVAL: Duration = Duration::from_millis(700);
/// No notification announces a data operation either.
const LIST_POLL_INTERVAL: Duration = Duration::from_secs(1);

/// The feed of one operation's page.
pub(super) struct OperationFeed {
    services: Services,
    cx: RequestContext,
    id: OperationId,
    sent: Option<OperationPage>,
}

impl OperationFeed {
    pub(super) fn new(services: Services, cx: RequestContext, id: OperationId) -> Self {
        Self { services, cx, id, sent: None }
    }
}

impl Feed for OperationFeed {
    type Page = OperationPage;

    fn next_poll(&self) -> Instant {
        Instant::now() + POLL_INTERVAL
    }

    fn reset(&mut self) {}

    async fn next_update(&mut self) -> Option<LiveUpdate<OperationPage>> {
        let page = match self.services.ensembles().get_operation_in_frame(&self.cx, &self.id).await
        {
            Ok(page) => page,
            Err(error) if error.kind.status() == 404 => {
                return self.sent.take().map(|_| LiveUpdate::Gone);
            }
            // Postgres is unavailable, so the page keeps its content.
            Err(_) => return None,
        };
        let is_unchanged = self.sent.as_ref().is_some_and(|sent| sent.clone().at(page.now) == page);
        (!is_unchanged).then(|| {
            self.sent = Some(page.clone());
            LiveUpdate::Page(Box::new(page))
        })
    }
}

/// The feed of one page of the operation list.
pub(super) struct OperationsFeed {
    services: Services,
    cx: RequestContext,
    query: OperationQuery,
    sent: Option<OperationsPage>,
}

impl OperationsFeed {
    pub(super) fn new(services: Services, cx: RequestContext, query: OperationQuery) -> Self {
        Self { services, cx, query, sent: None }
    }
}

impl Feed for OperationsFeed {
    type Page = OperationsPage;

    fn next_poll(&self) -> Instant {
        Instant::now() + LIST_POLL_INTERVAL
    }

    fn reset(&mut self) {}

    async fn next_update(&mut self) -> Option<LiveUpdate<OperationsPage>> {
        let page = self
            .services
            .operations()
            .list_operations(&self.cx, &self.query)
            .await
            .ok_or_debug("could not list the operations")?;
        let is_unchanged = self
            .sent
            .as_ref()
            .is_some_and(|sent| OperationsPage { now: page.now, ..sent.clone() } == page);
        (!is_unchanged).then(|| {
            self.sent = Some(page.clone());
            LiveUpdate::Page(Box::new(page))
        })
    }
}
