//! The list's reactive state, with one signal per row. New rows are only counted until the user refreshes.

use std::sync::Arc;

use leptos::prelude::*;
use menagerie_model::{
    live::News,
    operation::{OperationRow, page::OperationsPage},
};

/// The list's signals.
#[derive(Clone)]
pub struct Shown {
    /// Rows in the order in which they were first shown.
    pub rows: Arc<Vec<RwSignal<OperationRow>>>,
    /// The number of rows that a refresh would add or remove.
    pub fresh: RwSignal<u32>,
}

impl Shown {
    pub fn new(page: &OperationsPage) -> Self {
        Self { rows: Arc::new(page.rows.iter().cloned().map(RwSignal::new).collect()), fresh: RwSignal::new(0) }
    }

    /// Applies an update from the event stream. A row that no longer matches the filter keeps its last state and counts as a change.
    pub fn take(&self, news: News<OperationsPage>) {
        let News::Page(page) = news else { return };
        let listed = |known: &RwSignal<OperationRow>| known.with_untracked(|known| page.rows.iter().any(|row| row.id == known.id));
        let mut fresh = self.rows.iter().filter(|known| !listed(known)).count() as u32;
        for row in page.rows.clone() {
            match self.rows.iter().find(|known| known.with_untracked(|known| known.id == row.id)) {
                Some(known) if known.with_untracked(|known| *known != row) => known.set(row),
                Some(_) => {}
                None => fresh += 1,
            }
        }
        self.fresh.set(fresh);
    }
}
