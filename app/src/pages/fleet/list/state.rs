//! The fleet page's reactive state. Each row has its own signal, so an update renders only that row
//! and nothing moves. New rows are only counted, and removed rows only marked, until the user sorts
//! again.

use std::sync::Arc;

use leptos::prelude::*;
use menagerie_model::{EnsembleName, Health, Maintenance, Timestamp, clusters::ClusterState};
use menagerie_view::{
    fleet::{FleetPage, FleetRow, Tally},
    live::{FleetUpdate, LiveUpdate},
};

use crate::{i18n::messages, state::Announcer};

/// The totals shown above the table.
#[derive(Clone, Debug, PartialEq)]
pub struct Summary {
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
    pub is_gone: RwSignal<bool>,
}

/// The page's signals.
#[derive(Clone)]
pub struct PageState {
    pub summary: RwSignal<Summary>,
    /// Rows in the order in which they were first shown.
    pub rows: Arc<Vec<(EnsembleName, Row)>>,
    /// The number of rows that sorting again would add.
    pub new_rows: RwSignal<u32>,
    /// Ensembles whose health has worsened since the page loaded, newest last.
    pub worsened: RwSignal<Vec<FleetRow>>,
    loaded_at: Timestamp,
}

impl PageState {
    pub fn new(page: &FleetPage) -> Self {
        let row = |row: &FleetRow| {
            (
                row.name.clone(),
                Row { row: RwSignal::new(row.clone()), is_gone: RwSignal::new(false) },
            )
        };
        Self {
            summary: RwSignal::new(summarise(page)),
            rows: Arc::new(page.rows.iter().map(row).collect()),
            new_rows: RwSignal::new(0),
            worsened: RwSignal::new(Vec::new()),
            loaded_at: page.now,
        }
    }

    /// Applies an update from the event stream.
    pub fn apply(&self, update: LiveUpdate<FleetUpdate>, announcer: Announcer) {
        let LiveUpdate::Page(page) = update else { return };
        match *page {
            FleetUpdate::Full(page) => {
                self.summary.set(summarise(&page));
                self.diff_rows(&page.rows);
                page.rows.into_iter().for_each(|row| self.update_row(row, announcer));
            }
            FleetUpdate::Rows { rows, tally, clusters, now } => {
                self.summary.update(|summary| {
                    *summary = Summary { tally, clusters, now, ..summary.clone() }
                });
                rows.into_iter().for_each(|row| self.update_row(row, announcer));
            }
        }
    }

    fn find(&self, name: &EnsembleName) -> Option<Row> {
        self.rows.iter().find(|(existing, _)| existing == name).map(|(_, row)| *row)
    }

    fn diff_rows(&self, current: &[FleetRow]) {
        self.new_rows
            .set(current.iter().filter(|row| self.find(&row.name).is_none()).count() as u32);
        for (name, row) in self.rows.iter() {
            row.is_gone.set(!current.iter().any(|other| other.name == *name));
        }
    }

    fn update_row(&self, row: FleetRow, announcer: Announcer) {
        let previous =
            self.find(&row.name).map(|existing| existing.row.with_untracked(|row| row.health));
        if let Some(worsened) = self
            .worsened
            .with_untracked(|worsened| update_worsened(worsened, &row, previous, self.loaded_at))
        {
            self.worsened.set(worsened);
        }
        let Some(existing) = self.find(&row.name) else { return };
        let before = existing.row.with_untracked(|row| (row.health, row.maintenance));
        if existing.row.with_untracked(|existing| *existing == row) {
            return;
        }
        announce(before, &row, announcer);
        existing.row.set(row);
    }
}

/// Returns the list of worsened ensembles after an update to `row`, or `None` if the update doesn't
/// affect it.
fn update_worsened(
    worsened: &[FleetRow],
    row: &FleetRow,
    previous: Option<Health>,
    loaded_at: Timestamp,
) -> Option<Vec<FleetRow>> {
    let is_listed = worsened.iter().any(|existing| existing.name == row.name);
    let is_worse = row.since >= loaded_at && previous.is_none_or(|previous| row.health < previous);
    let others = || worsened.iter().filter(|existing| existing.name != row.name).cloned();
    match (row.needs_attention(), is_listed) {
        (true, false) if is_worse => Some(others().chain([row.clone()]).collect()),
        (true, true) => Some(
            worsened
                .iter()
                .map(
                    |existing| {
                        if existing.name == row.name { row.clone() } else { existing.clone() }
                    },
                )
                .collect(),
        ),
        (false, true) => Some(others().collect()),
        _ => None,
    }
}

fn summarise(page: &FleetPage) -> Summary {
    Summary {
        tally: page.tally.clone(),
        clusters: page.clusters.clone(),
        matched: page.matched,
        operations_unknown: page.operations_unknown,
        now: page.now,
    }
}

fn announce(before: (Health, Option<Maintenance>), row: &FleetRow, announcer: Announcer) {
    if before == (row.health, row.maintenance) {
        return;
    }
    let name = format!("{}/{}", row.name.namespace, row.name.name);
    match row.health {
        Health::NoQuorum if row.maintenance.is_none() => {
            announcer.alert((messages().health.announce_lost)(&name))
        }
        health => announcer.announce((messages().health.announce)(
            &name,
            messages().health.status_label(health, row.maintenance),
        )),
    }
}

#[cfg(test)]
mod tests {
    use menagerie_model::{QuorumBar, ensemble::driver::DriverKind};

    use super::*;

    fn row(name: &str, health: Health, since: i64) -> FleetRow {
        FleetRow {
            name: EnsembleName::new("alpha", "orders", name),
            health,
            since: Timestamp::from_ms(since),
            maintenance: None,
            quorum_bar: QuorumBar {
                needed: 2,
                voters: Vec::new(),
                observers: Vec::new(),
                by_weight: None,
            },
            survives: None,
            lag: None,
            driver: DriverKind::StatefulSet,
            version: None,
            znodes: None,
            clients: None,
            summary: Default::default(),
            operation: None,
        }
    }

    fn worsened_after(
        worsened: &[FleetRow],
        row: &FleetRow,
        previous: Option<Health>,
    ) -> Option<Vec<(String, Health)>> {
        let rows = update_worsened(worsened, row, previous, Timestamp::from_ms(100))?;
        Some(rows.into_iter().map(|row| (row.name.name, row.health)).collect())
    }

    #[test]
    fn worsened_ensemble_is_listed_until_healthy() {
        let lost = row("zk", Health::NoQuorum, 200);
        let one = |health| Some(vec![("zk".to_owned(), health)]);
        assert_eq!(worsened_after(&[], &lost, Some(Health::Healthy)), one(Health::NoQuorum));
        assert_eq!(worsened_after(&[], &lost, None), one(Health::NoQuorum), "not in the table");
        assert_eq!(
            worsened_after(&[], &row("zk", Health::NoQuorum, 50), None),
            None,
            "failed before the page loaded"
        );
        assert_eq!(
            worsened_after(&[], &row("zk", Health::AtRisk, 200), Some(Health::NoQuorum)),
            None,
            "health improved"
        );
        let better = row("zk", Health::AtRisk, 300);
        assert_eq!(
            worsened_after(std::slice::from_ref(&lost), &better, Some(Health::NoQuorum)),
            one(Health::AtRisk)
        );
        assert_eq!(
            worsened_after(
                std::slice::from_ref(&lost),
                &row("zk", Health::Healthy, 400),
                Some(Health::NoQuorum)
            ),
            Some(Vec::new())
        );
        assert_eq!(
            worsened_after(&[], &row("zk", Health::Healthy, 400), Some(Health::AtRisk)),
            None
        );
    }
}
