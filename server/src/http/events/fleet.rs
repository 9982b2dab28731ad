//! The event feed of the fleet page.

use std::{collections::HashMap, sync::Arc};

use menagerie_core::context::RequestContext;
use menagerie_model::{
    EnsembleName, Shared,
    fleet::{FleetPage, FleetQuery, FleetRow},
    live::{FleetUpdate, LiveUpdate},
};
use menagerie_service::Services;

use super::feed::Feed;

/// A feed that sends the complete fleet page first, then only changed rows.
pub(super) struct FleetFeed {
    services: Arc<Services>,
    cx: RequestContext,
    query: FleetQuery,
    sent: Option<Shared<FleetPage>>,
}

impl FleetFeed {
    pub(super) fn new(services: Arc<Services>, cx: RequestContext, query: FleetQuery) -> Self {
        Self { services, cx, query, sent: None }
    }
}

impl Feed for FleetFeed {
    type Page = FleetUpdate;

    fn reset(&mut self) {
        self.sent = None;
    }

    async fn next_update(&mut self) -> Option<LiveUpdate<FleetUpdate>> {
        let page = self.services.list_fleet(&self.cx, &self.query).ok()?;
        let event = match &self.sent {
            None => Some(snapshot(&page)),
            Some(sent) if sent.ptr_eq(&page) => None,
            Some(sent) => diff(sent, &page),
        };
        self.sent = Some(page);
        event.map(|update| LiveUpdate::Page(Box::new(update)))
    }
}

fn snapshot(page: &FleetPage) -> FleetUpdate {
    FleetUpdate::Full(Box::new(page.clone()))
}

/// Returns the rows that changed, or a snapshot if rows were added or removed.
fn diff(sent: &FleetPage, page: &FleetPage) -> Option<FleetUpdate> {
    let before: HashMap<&EnsembleName, &FleetRow> = sent.rows.iter().map(|row| (&row.name, row)).collect();
    let has_same_rows = sent.rows.len() == page.rows.len() && page.rows.iter().all(|row| before.contains_key(&row.name));
    if !has_same_rows {
        return Some(snapshot(page));
    }
    let rows: Vec<FleetRow> = page.rows.iter().filter(|row| before.get(&row.name).is_none_or(|old| *old != *row)).cloned().collect();
    let is_unchanged = rows.is_empty() && sent.tally == page.tally && sent.clusters == page.clusters;
    (!is_unchanged).then(|| FleetUpdate::Rows { rows, tally: page.tally.clone(), clusters: page.clusters.clone(), now: page.now })
}
