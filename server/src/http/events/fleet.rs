//! The event feed of the fleet page.

use std::{collections::HashMap, sync::Arc};

use menagerie_core::context::OpContext;
use menagerie_model::{
    EnsembleName, Shared,
    fleet::{FleetPage, FleetQuery, FleetRow},
    live::{FleetNews, News},
};
use menagerie_service::Services;

use super::feed::Feed;

/// A feed that sends the complete fleet page first, then only changed rows.
pub(super) struct FleetFeed {
    services: Arc<Services>,
    cx: OpContext,
    query: FleetQuery,
    sent: Option<Shared<FleetPage>>,
}

impl FleetFeed {
    pub(super) fn new(services: Arc<Services>, cx: OpContext, query: FleetQuery) -> Self {
        Self { services, cx, query, sent: None }
    }
}

impl Feed for FleetFeed {
    type Page = FleetNews;

    fn forget(&mut self) {
        self.sent = None;
    }

    async fn news(&mut self) -> Option<News<FleetNews>> {
        let page = self.services.list_fleet(&self.cx, &self.query).ok()?;
        let event = match &self.sent {
            None => Some(whole(&page)),
            Some(sent) if sent.is(&page) => None,
            Some(sent) => since(sent, &page),
        };
        self.sent = Some(page);
        event.map(|news| News::Page(Box::new(news)))
    }
}

fn whole(page: &FleetPage) -> FleetNews {
    FleetNews::Whole(Box::new(page.clone()))
}

/// Returns the rows that changed, or a snapshot if rows were added or removed.
fn since(sent: &FleetPage, page: &FleetPage) -> Option<FleetNews> {
    let before: HashMap<&EnsembleName, &FleetRow> = sent.rows.iter().map(|row| (&row.name, row)).collect();
    let stayed = sent.rows.len() == page.rows.len() && page.rows.iter().all(|row| before.contains_key(&row.name));
    if !stayed {
        return Some(whole(page));
    }
    let rows: Vec<FleetRow> = page.rows.iter().filter(|row| before.get(&row.name).is_none_or(|old| *old != *row)).cloned().collect();
    let same = rows.is_empty() && sent.tally == page.tally && sent.clusters == page.clusters;
    (!same).then(|| FleetNews::Rows { rows, tally: page.tally.clone(), clusters: page.clusters.clone(), now: page.now })
}
