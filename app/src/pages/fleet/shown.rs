//! The fleet page's reactive state. Each row has its own signal, so an update renders only that row and nothing moves. New rows are only
//! counted, and removed rows only marked, until the user sorts again.

use std::sync::Arc;

use leptos::prelude::*;
use menagerie_model::{
    EnsembleName, Health, Timestamp, Underway,
    fleet::{ClusterState, FleetPage, FleetRow, Tally},
    live::{FleetNews, News},
};

use crate::{i18n::words, state::Announcer};

/// The totals shown above the table.
#[derive(Clone, Debug, PartialEq)]
pub struct Head {
    pub tally: Tally,
    pub clusters: Vec<ClusterState>,
    pub matched: u32,
    pub operations_unknown: bool,
    pub now: Timestamp,
}

/// One row's signals. `is_gone` is set once the server stops listing it.
#[derive(Clone, Copy)]
pub struct Row {
    pub row: RwSignal<FleetRow>,
    pub gone: RwSignal<bool>,
}

/// The page's signals.
#[derive(Clone)]
pub struct Shown {
    pub head: RwSignal<Head>,
    /// Rows in the order in which they were first shown.
    pub rows: Arc<Vec<(EnsembleName, Row)>>,
    /// The number of rows that sorting again would add.
    pub fresh: RwSignal<u32>,
    /// Ensembles whose health has worsened since the page loaded, newest last.
    pub broken: RwSignal<Vec<FleetRow>>,
    made: Timestamp,
}

impl Shown {
    pub fn new(page: &FleetPage) -> Self {
        let row = |row: &FleetRow| (row.name.clone(), Row { row: RwSignal::new(row.clone()), gone: RwSignal::new(false) });
        Self {
            head: RwSignal::new(head(page)),
            rows: Arc::new(page.rows.iter().map(row).collect()),
            fresh: RwSignal::new(0),
            broken: RwSignal::new(Vec::new()),
            made: page.now,
        }
    }

    /// Applies an update from the event stream.
    pub fn take(&self, news: News<FleetNews>, announcer: Announcer) {
        let News::Page(page) = news else { return };
        match *page {
            FleetNews::Whole(page) => {
                self.head.set(head(&page));
                self.compare(&page.rows);
                page.rows.into_iter().for_each(|row| self.put(row, announcer));
            }
            FleetNews::Rows { rows, tally, clusters, now } => {
                self.head.update(|head| *head = Head { tally, clusters, now, ..head.clone() });
                rows.into_iter().for_each(|row| self.put(row, announcer));
            }
        }
    }

    fn find(&self, name: &EnsembleName) -> Option<Row> {
        self.rows.iter().find(|(known, _)| known == name).map(|(_, row)| *row)
    }

    fn compare(&self, now: &[FleetRow]) {
        self.fresh.set(now.iter().filter(|row| self.find(&row.name).is_none()).count() as u32);
        for (name, row) in self.rows.iter() {
            row.gone.set(!now.iter().any(|other| other.name == *name));
        }
    }

    fn put(&self, row: FleetRow, announcer: Announcer) {
        let was = self.find(&row.name).map(|known| known.row.with_untracked(|row| row.health));
        if let Some(broken) = self.broken.with_untracked(|broken| news(broken, &row, was, self.made)) {
            self.broken.set(broken);
        }
        let Some(known) = self.find(&row.name) else { return };
        let before = known.row.with_untracked(|row| (row.health, row.underway));
        if known.row.with_untracked(|known| *known == row) {
            return;
        }
        announce(before, &row, announcer);
        known.row.set(row);
    }
}

/// Returns the list of worsened ensembles after an update to `row`, or `None` if the update doesn't affect it.
fn news(broken: &[FleetRow], row: &FleetRow, was: Option<Health>, made: Timestamp) -> Option<Vec<FleetRow>> {
    let is_known = broken.iter().any(|known| known.name == row.name);
    let is_worse = row.since >= made && was.is_none_or(|was| row.health < was);
    let others = || broken.iter().filter(|known| known.name != row.name).cloned();
    match (row.needs_attention(), is_known) {
        (true, false) if is_worse => Some(others().chain([row.clone()]).collect()),
        (true, true) => Some(broken.iter().map(|known| if known.name == row.name { row.clone() } else { known.clone() }).collect()),
        (false, true) => Some(others().collect()),
        _ => None,
    }
}

fn head(page: &FleetPage) -> Head {
    Head {
        tally: page.tally.clone(),
        clusters: page.clusters.clone(),
        matched: page.matched,
        operations_unknown: page.operations_unknown,
        now: page.now,
    }
}

fn announce(before: (Health, Option<Underway>), row: &FleetRow, announcer: Announcer) {
    if before == (row.health, row.underway) {
        return;
    }
    let name = format!("{}/{}", row.name.namespace, row.name.name);
    match row.health {
        Health::NoQuorum if row.underway.is_none() => announcer.alert((words().health.announce_lost)(&name)),
        health => announcer.say((words().health.announce)(&name, words().health.of(health, row.underway))),
    }
}

#[cfg(test)]
mod tests {
    use menagerie_model::{Strip, ensemble::driver::DriverKind};

    use super::*;

    fn row(name: &str, health: Health, since: i64) -> FleetRow {
        FleetRow {
            name: EnsembleName::new("alpha", "orders", name),
            health,
            since: Timestamp::from_ms(since),
            underway: None,
            strip: Strip { needed: 2, voters: Vec::new(), observers: Vec::new(), by_weight: None },
            survives: None,
            lag: None,
            driver: DriverKind::StatefulSet,
            version: None,
            znodes: None,
            clients: None,
            why: Default::default(),
            operation: None,
        }
    }

    fn told(broken: &[FleetRow], row: &FleetRow, was: Option<Health>) -> Option<Vec<(String, Health)>> {
        let found = news(broken, row, was, Timestamp::from_ms(100))?;
        Some(found.into_iter().map(|row| (row.name.name, row.health)).collect())
    }

    #[test]
    fn worsened_ensemble_is_listed_until_healthy() {
        let lost = row("zk", Health::NoQuorum, 200);
        let one = |health| Some(vec![("zk".to_owned(), health)]);
        assert_eq!(told(&[], &lost, Some(Health::Serves)), one(Health::NoQuorum));
        assert_eq!(told(&[], &lost, None), one(Health::NoQuorum), "not in the table");
        assert_eq!(told(&[], &row("zk", Health::NoQuorum, 50), None), None, "failed before the page loaded");
        assert_eq!(told(&[], &row("zk", Health::AtRisk, 200), Some(Health::NoQuorum)), None, "health improved");
        let better = row("zk", Health::AtRisk, 300);
        assert_eq!(told(std::slice::from_ref(&lost), &better, Some(Health::NoQuorum)), one(Health::AtRisk));
        assert_eq!(told(std::slice::from_ref(&lost), &row("zk", Health::Serves, 400), Some(Health::NoQuorum)), Some(Vec::new()));
        assert_eq!(told(&[], &row("zk", Health::Serves, 400), Some(Health::AtRisk)), None);
    }
}
