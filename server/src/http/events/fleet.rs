//! The event feed of the fleet page.
//!
//! A change is sent at once, with only the rows that it affects. Counters move all the time and in
//! most rows, so each stream sends them at its own regular times. With them, every change would
//! cost tens of kilobytes for each stream.

use std::{
    collections::{HashMap, HashSet, VecDeque},
    time::Duration,
};

use menagerie_core::context::RequestContext;
use menagerie_model::EnsembleName;
use menagerie_view::{
    fleet::{FleetPage, FleetQuery, FleetRow},
    live::{FleetUpdate, LiveUpdate},
    shared::Shared,
};
use parking_lot::Mutex;
use tokio::time::Instant;

use super::feed::Feed;
use crate::http::AppState;

/// The time between two updates of the counters.
const COUNTER_INTERVAL: Duration = Duration::from_secs(2);
/// The number of updates that are kept. Each holds on to two pages.
const MAX_RECENT_UPDATES: usize = 8;

/// Which differences between two rows count.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Compare {
    Everything,
    WithoutCounters,
}

/// The updates that were computed last. A change wakes all streams at once, and most of them go
/// from the same page to the same next one.
#[derive(Default)]
pub struct RecentUpdates(Mutex<VecDeque<Transition>>);

struct Transition {
    from: Option<Shared<FleetPage>>,
    to: Shared<FleetPage>,
    compare: Compare,
    update: Option<Shared<FleetUpdate>>,
}

impl RecentUpdates {
    /// Returns the update that leads from one page to another, or `None` if they show the same.
    ///
    /// Pages are matched by identity, so a caller gets only what it could compute from its own
    /// pages.
    fn between(
        &self,
        from: Option<&Shared<FleetPage>>,
        to: &Shared<FleetPage>,
        compare: Compare,
    ) -> Option<Shared<FleetUpdate>> {
        if from.is_some_and(|from| from.ptr_eq(to)) {
            return None;
        }
        let is_same = |known: &&Transition| {
            let has_same_start = known
                .from
                .as_ref()
                .zip(from)
                .map_or(known.from.is_none() && from.is_none(), |(a, b)| a.ptr_eq(b));
            has_same_start && known.to.ptr_eq(to) && known.compare == compare
        };
        if let Some(known) = self.0.lock().iter().find(is_same) {
            return known.update.clone();
        }
        let update = match from {
            Some(from) => diff(from, to, compare),
            None => Some(snapshot(to)),
        };
        let update = update.map(Shared::new);
        let mut recent = self.0.lock();
        recent.truncate(MAX_RECENT_UPDATES - 1);
        recent.push_front(Transition {
            from: from.cloned(),
            to: to.clone(),
            compare,
            update: update.clone(),
        });
        update
    }
}

/// The pages that a browser has received, from which its next update is computed.
#[derive(Default)]
struct Sent {
    /// The page that it shows, apart from counters.
    page: Option<Shared<FleetPage>>,
    /// The page whose counters it shows, except in the rows of `changed`.
    counters: Option<Shared<FleetPage>>,
    /// The rows that were sent after `counters`, each with the counters of that moment.
    changed: HashSet<EnsembleName>,
}

impl Sent {
    /// Returns an update with the rows that differ by more than counters, and records it as sent.
    fn update_changes(
        &mut self,
        recent: &RecentUpdates,
        page: &Shared<FleetPage>,
    ) -> Option<Shared<FleetUpdate>> {
        let update = recent.between(
            self.page.replace(page.clone()).as_ref(),
            page,
            Compare::WithoutCounters,
        )?;
        match &*update {
            FleetUpdate::Full(_) => *self = Self::showing(page),
            FleetUpdate::Rows { rows, .. } => {
                self.changed.extend(rows.iter().map(|row| row.name.clone()))
            }
        }
        Some(update)
    }

    /// Returns an update that includes the counters, and records it as sent.
    fn update_everything(
        &mut self,
        recent: &RecentUpdates,
        page: &Shared<FleetPage>,
    ) -> Option<Shared<FleetUpdate>> {
        let before = std::mem::replace(self, Self::showing(page));
        let update = recent.between(before.counters.as_ref(), page, Compare::Everything);
        // A row or a total that has changed and changed back isn't among the differences. That is
        // rare, so a snapshot is sent then.
        let is_complete = match update.as_deref() {
            Some(FleetUpdate::Full(_)) => true,
            Some(FleetUpdate::Rows { rows, .. }) => {
                before.changed.iter().all(|name| rows.iter().any(|row| row.name == *name))
            }
            None => {
                before.changed.is_empty()
                    && before.page.is_some_and(|shown| has_same_totals(&shown, page))
            }
        };
        if is_complete { update } else { recent.between(None, page, Compare::Everything) }
    }

    fn showing(page: &Shared<FleetPage>) -> Self {
        Self { page: Some(page.clone()), counters: Some(page.clone()), changed: HashSet::new() }
    }
}

/// A feed that sends the complete fleet page first, then only changed rows.
pub(super) struct FleetFeed {
    state: AppState,
    cx: RequestContext,
    query: FleetQuery,
    sent: Sent,
    counters_due: Instant,
}

impl FleetFeed {
    pub(super) fn new(state: AppState, cx: RequestContext, query: FleetQuery) -> Self {
        // After a restart all browsers connect at once, and would stay in step.
        let counters_due = Instant::now() + COUNTER_INTERVAL.mul_f64(rand::random());
        Self { state, cx, query, sent: Sent::default(), counters_due }
    }
}

impl Feed for FleetFeed {
    type Page = Shared<FleetUpdate>;

    fn next_poll(&self) -> Instant {
        self.counters_due
    }

    fn reset(&mut self) {
        self.sent = Sent::default();
    }

    async fn next_update(&mut self) -> Option<LiveUpdate<Self::Page>> {
        let now = Instant::now();
        let are_counters_due = self.counters_due <= now;
        while self.counters_due <= now {
            self.counters_due += COUNTER_INTERVAL;
        }
        // A stream outlasts a switch of language in another tab, so its cookie says nothing about
        // the page.
        let page = self.state.services.fleet().list_fleet(&self.cx, &self.query, None).ok()?;
        let recent = &self.state.fleet_updates;
        let update = if are_counters_due {
            self.sent.update_everything(recent, &page)
        } else {
            self.sent.update_changes(recent, &page)
        };
        update.map(|update| LiveUpdate::Page(Box::new(update)))
    }
}

fn snapshot(page: &FleetPage) -> FleetUpdate {
    FleetUpdate::Full(Box::new(page.clone()))
}

/// Returns the rows that changed, or a snapshot if rows were added or removed.
fn diff(sent: &FleetPage, page: &FleetPage, compare: Compare) -> Option<FleetUpdate> {
    let before: HashMap<&EnsembleName, &FleetRow> =
        sent.rows.iter().map(|row| (&row.name, row)).collect();
    if sent.rows.len() != page.rows.len() {
        return Some(snapshot(page));
    }
    let mut rows = Vec::new();
    for row in &page.rows {
        let Some(old) = before.get(&row.name) else { return Some(snapshot(page)) };
        if *old != row && (compare == Compare::Everything || differs_beyond_counters(old, row)) {
            rows.push(row.clone());
        }
    }
    let is_unchanged = rows.is_empty() && has_same_totals(sent, page);
    (!is_unchanged).then(|| FleetUpdate::Rows {
        rows,
        tally: page.tally.clone(),
        clusters: page.clusters.clone(),
        now: page.now,
    })
}

fn has_same_totals(a: &FleetPage, b: &FleetPage) -> bool {
    a.tally == b.tally && a.clusters == b.clusters
}

/// The numbers in a summary are ages and lags, so they count as counters too.
fn differs_beyond_counters(old: &FleetRow, new: &FleetRow) -> bool {
    let FleetRow {
        name: _,
        health,
        since,
        maintenance,
        quorum_bar,
        survives,
        lag: _,
        driver,
        version,
        znodes: _,
        clients: _,
        summary,
        operation,
    } = old;
    (health, since, maintenance, quorum_bar)
        != (&new.health, &new.since, &new.maintenance, &new.quorum_bar)
        || (survives, driver, version, operation)
            != (&new.survives, &new.driver, &new.version, &new.operation)
        || summary
            .iter()
            .zip(&new.summary)
            .any(|(old, new)| without_digits(old).ne(without_digits(new)))
}

fn without_digits(text: &str) -> impl Iterator<Item = u8> {
    text.bytes().filter(|byte| !byte.is_ascii_digit())
}

#[cfg(test)]
mod tests;
