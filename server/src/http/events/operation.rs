//! The event feeds of operation pages. They send the complete page whenever it changes.

use std::{sync::Arc, time::Duration};

use menagerie_core::context::OpContext;
use menagerie_model::{
    OperationId,
    live::News,
    operation::page::{OperationPage, OperationQuery, OperationsPage},
};
use menagerie_service::Services;

use super::feed::Feed;

/// The feed of one operation's page.
pub(super) struct OperationFeed {
    services: Arc<Services>,
    cx: OpContext,
    id: OperationId,
    sent: Option<OperationPage>,
}

impl OperationFeed {
    pub(super) fn new(services: Arc<Services>, cx: OpContext, id: OperationId) -> Self {
        Self { services, cx, id, sent: None }
    }
}

impl Feed for OperationFeed {
    type Page = OperationPage;

    // Evidence of a running step is written to Postgres, maybe by another replica.
    const LOOK: Duration = Duration::from_millis(700);

    fn forget(&mut self) {}

    async fn news(&mut self) -> Option<News<OperationPage>> {
        let page = match self.services.get_operation(&self.cx, &self.id).await {
            Ok(page) => page,
            Err(error) if error.kind.status() == 404 => {
                return self.sent.take().map(|_| News::Gone);
            }
            // Postgres is unavailable, so the page keeps its content.
            Err(_) => return None,
        };
        let same = self.sent.as_ref().is_some_and(|sent| OperationPage { now: page.now, ..sent.clone() } == page);
        (!same).then(|| {
            self.sent = Some(page.clone());
            News::Page(Box::new(page))
        })
    }
}

/// The feed of one page of the operation list.
pub(super) struct OperationsFeed {
    services: Arc<Services>,
    cx: OpContext,
    query: OperationQuery,
    sent: Option<OperationsPage>,
}

impl OperationsFeed {
    pub(super) fn new(services: Arc<Services>, cx: OpContext, query: OperationQuery) -> Self {
        Self { services, cx, query, sent: None }
    }
}

impl Feed for OperationsFeed {
    type Page = OperationsPage;

    fn forget(&mut self) {}

    async fn news(&mut self) -> Option<News<OperationsPage>> {
        let page = self.services.list_operations(&self.cx, &self.query).await.ok()?;
        let same = self.sent.as_ref().is_some_and(|sent| OperationsPage { now: page.now, ..sent.clone() } == page);
        (!same).then(|| {
            self.sent = Some(page.clone());
            News::Page(Box::new(page))
        })
    }
}
