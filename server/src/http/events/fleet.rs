//! The event feed of the fleet page.

use std::collections::{HashMap, VecDeque};

use menagerie_core::context::RequestContext;
use menagerie_model::{
    EnsembleName, Shared,
    fleet::{FleetPage, FleetQuery, FleetRow},
    live::{FleetUpdate, LiveUpdate},
};
use parking_lot::Mutex;

use super::feed::Feed;
use crate::http::AppState;

/// The number of updates that are kept. Each holds on to two pages.
const MAX_RECENT_UPDATES: usize = 8;

/// The updates that were computed last. A change wakes all streams at once, and most of them go from the same page to the same next one.
#[derive(Default)]
pub struct RecentUpdates(Mutex<VecDeque<Transition>>);

struct Transition {
    from: Option<Shared<FleetPage>>,
    to: Shared<FleetPage>,
    update: Option<Shared<FleetUpdate>>,
}

impl RecentUpdates {
    /// Returns the update that leads from one page to another, or `None` if they show the same.
    ///
    /// Pages are matched by identity, so a caller gets only what it could compute from its own pages.
    fn between(&self, from: Option<&Shared<FleetPage>>, to: &Shared<FleetPage>) -> Option<Shared<FleetUpdate>> {
        let is_same = |known: &&Transition| {
            let has_same_start = known.from.as_ref().zip(from).map_or(known.from.is_none() && from.is_none(), |(a, b)| a.ptr_eq(b));
            has_same_start && known.to.ptr_eq(to)
        };
        if let Some(known) = self.0.lock().iter().find(is_same) {
            return known.update.clone();
        }
        let update = from.map_or_else(|| Some(snapshot(to)), |from| diff(from, to)).map(Shared::new);
        let mut recent = self.0.lock();
        recent.truncate(MAX_RECENT_UPDATES - 1);
        recent.push_front(Transition { from: from.cloned(), to: to.clone(), update: update.clone() });
        update
    }
}

/// A feed that sends the complete fleet page first, then only changed rows.
pub(super) struct FleetFeed {
    state: AppState,
    cx: RequestContext,
    query: FleetQuery,
    sent: Option<Shared<FleetPage>>,
}

impl FleetFeed {
    pub(super) fn new(state: AppState, cx: RequestContext, query: FleetQuery) -> Self {
        Self { state, cx, query, sent: None }
    }
}

impl Feed for FleetFeed {
    type Page = Shared<FleetUpdate>;

    fn reset(&mut self) {
        self.sent = None;
    }

    async fn next_update(&mut self) -> Option<LiveUpdate<Self::Page>> {
        // A stream outlasts a switch of language in another tab, so its cookie says nothing about the page.
        let page = self.state.services.list_fleet(&self.cx, &self.query, None).ok()?;
        if self.sent.as_ref().is_some_and(|sent| sent.ptr_eq(&page)) {
            return None;
        }
        let event = self.state.fleet_updates.between(self.sent.as_ref(), &page);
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

#[cfg(test)]
mod tests {
    use menagerie_model::{Timestamp, fleet::Tally};

    use super::*;

    fn page(ensembles: u32) -> Shared<FleetPage> {
        Shared::new(FleetPage {
            tally: Tally { all: ensembles, ..Tally::default() },
            clusters: Vec::new(),
            facets: Default::default(),
            rows: Vec::new(),
            matched: 0,
            page: 1,
            nearest: None,
            operations_unknown: false,
            has_role: true,
            can_create: false,
            can_change: false,
            now: Timestamp::from_ms(0),
        })
    }

    #[test]
    fn update_is_shared_only_between_the_same_pages() {
        let recent = RecentUpdates::default();
        let [before, after, after_for_another_user] = [1, 2, 7].map(page);
        let update = recent.between(Some(&before), &after).unwrap();
        assert!(update.ptr_eq(&recent.between(Some(&before), &after).unwrap()));

        let other = recent.between(Some(&before), &after_for_another_user).unwrap();
        assert!(matches!(&*other, FleetUpdate::Rows { tally, .. } if tally.all == 7));
        assert!(matches!(*recent.between(None, &after).unwrap(), FleetUpdate::Full(_)), "a new stream starts with a snapshot");
        assert!(recent.between(Some(&page(2)), &after).is_none());
    }

    #[test]
    fn old_updates_are_dropped() {
        let recent = RecentUpdates::default();
        for ensembles in 0..100 {
            recent.between(None, &page(ensembles));
        }
        assert_eq!(recent.0.lock().len(), MAX_RECENT_UPDATES);
    }
}
