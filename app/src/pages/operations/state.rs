//! The list's reactive state, with one signal per row. New rows are only counted until the user refreshes.

use std::sync::Arc;

use leptos::prelude::*;
use menagerie_model::{
    live::LiveUpdate,
    operation::{OperationRow, page::OperationsPage},
};

/// The list's signals.
#[derive(Clone)]
pub struct PageState {
    /// Rows in the order in which they were first shown.
    pub rows: Arc<Vec<RwSignal<OperationRow>>>,
    /// The number of rows that a refresh would add or remove.
    pub changes: RwSignal<u32>,
}

impl PageState {
    pub fn new(page: &OperationsPage) -> Self {
        Self { rows: Arc::new(page.rows.iter().cloned().map(RwSignal::new).collect()), changes: RwSignal::new(0) }
    }

    /// Applies an update from the event stream. A row that no longer matches the filter keeps its last state and counts as a change.
    pub fn apply(&self, update: LiveUpdate<OperationsPage>) {
        let LiveUpdate::Page(page) = update else { return };
        let is_listed =
            |existing: &RwSignal<OperationRow>| existing.with_untracked(|existing| page.rows.iter().any(|row| row.id == existing.id));
        let mut changes = self.rows.iter().filter(|existing| !is_listed(existing)).count() as u32;
        for row in page.rows.clone() {
            match self.rows.iter().find(|existing| existing.with_untracked(|existing| existing.id == row.id)) {
                Some(existing) if existing.with_untracked(|existing| *existing != row) => existing.set(row),
                Some(_) => {}
                None => changes += 1,
            }
        }
        self.changes.set(changes);
    }
}
