//! The latest status of every ensemble, with the revisions that order the event streams. The table
//! only stores statuses, and never awaits.

use std::{
    collections::{BTreeMap, btree_map::Values},
    sync::Arc,
};

use menagerie_model::{EnsembleName, EnsembleStatus};
use parking_lot::RwLock;
use tokio::sync::watch;

use super::change;

/// A counter that increases by one with each change to the table.
///
/// It has no meaning outside this process, so a stream starts with a snapshot when it connects.
pub type Revision = u64;

/// An ensemble's latest status.
///
/// Counters move with every probe, so there are separate revisions. `changed` increases only when
/// something other than counters, ages and event counts differs, and only that wakes the streams.
/// `updated` increases with every new value, and streams send such rows at their own slow pace. A
/// thousand idle ensembles therefore cause no wake-ups.
#[derive(Clone, Debug)]
pub struct Row {
    pub status: Arc<EnsembleStatus>,
    /// The revision of the last change of any kind.
    pub updated: Revision,
    /// The revision of the last change other than to counters.
    pub changed: Revision,
    /// The revision of the last change that is visible in lists, other than to counters.
    pub listed: Revision,
}

/// The latest status of every ensemble, by name.
#[derive(Debug)]
pub struct StatusTable {
    rows: RwLock<Rows>,
    changes: watch::Sender<Revision>,
}

#[derive(Debug, Default)]
struct Rows {
    by_name: BTreeMap<EnsembleName, Row>,
    revision: Revision,
}

impl Default for StatusTable {
    fn default() -> Self {
        Self { rows: RwLock::default(), changes: watch::Sender::new(0) }
    }
}

impl StatusTable {
    /// Returns all rows, ordered by name. This only clones one `Arc` per row.
    pub fn rows(&self) -> Vec<Row> {
        self.rows.read().by_name.values().cloned().collect()
    }

    /// Returns all statuses, ordered by name.
    pub fn statuses(&self) -> Vec<Arc<EnsembleStatus>> {
        self.rows.read().by_name.values().map(|row| row.status.clone()).collect()
    }

    /// Calls `visit` with all rows, ordered by name, without copying them. Blocks writers
    /// meanwhile.
    pub fn with_rows<T>(&self, visit: impl FnOnce(Values<'_, EnsembleName, Row>) -> T) -> T {
        visit(self.rows.read().by_name.values())
    }

    /// Returns an ensemble's row.
    pub fn find(&self, name: &EnsembleName) -> Option<Row> {
        self.rows.read().by_name.get(name).cloned()
    }

    pub fn revision(&self) -> Revision {
        self.rows.read().revision
    }

    /// Returns the revision of the last change other than to counters. Rows read afterwards are at
    /// least as new.
    pub fn changed(&self) -> Revision {
        *self.changes.borrow()
    }

    /// Inserts or replaces a status. If more than counters changed, wakes the streams and returns
    /// `true`.
    pub fn replace(&self, status: EnsembleStatus) -> bool {
        let mut rows = self.rows.write();
        let before = rows.by_name.get(&status.name);
        if before.is_some_and(|row| *row.status == status) {
            return false;
        }
        let changed = before.is_none_or(|row| change::differs(&row.status, &status));
        let listed = before.is_none_or(|row| change::differs_in_lists(&row.status, &status));
        let revision = rows.revision + 1;
        let row = Row {
            updated: revision,
            changed: match before {
                Some(row) if !changed => row.changed,
                _ => revision,
            },
            listed: match before {
                Some(row) if !listed => row.listed,
                _ => revision,
            },
            status: Arc::new(status),
        };
        rows.revision = revision;
        rows.by_name.insert(row.status.name.clone(), row);
        drop(rows);
        if changed {
            self.changes.send_replace(revision);
        }
        changed
    }

    /// Removes an ensemble, and returns whether it was in the table.
    pub fn remove(&self, name: &EnsembleName) -> bool {
        let mut rows = self.rows.write();
        if rows.by_name.remove(name).is_none() {
            return false;
        }
        rows.revision += 1;
        let revision = rows.revision;
        drop(rows);
        self.changes.send_replace(revision);
        true
    }

    /// Subscribes to rows being added, removed or changed by more than counters. Only the latest
    /// revision is retained, so ten missed changes cause one wake-up.
    pub fn watch(&self) -> watch::Receiver<Revision> {
        self.changes.subscribe()
    }
}

#[cfg(test)]
mod tests {
    use menagerie_model::Health;

    use super::*;
    use crate::example::status;

    #[test]
    fn zxid_change_updates_row_without_waking_streams() {
        let table = StatusTable::default();
        assert!(table.replace(status("orders").status()));
        let mut changes = table.watch();
        changes.mark_unchanged();
        assert!(!table.replace(status("orders").zxid(0x1_0000_0099).status()));
        let row = table.find(&status("orders").status().name).unwrap();
        assert_eq!((row.changed, row.updated), (1, 2));
        assert!(!changes.has_changed().unwrap());
    }

    #[test]
    fn health_change_wakes_streams() {
        let table = StatusTable::default();
        table.replace(status("orders").status());
        let mut changes = table.watch();
        changes.mark_unchanged();
        assert!(table.replace(status("orders").health(Health::AtRisk).status()));
        assert_eq!(*changes.borrow_and_update(), 2);
    }

    #[test]
    fn identical_status_keeps_revision() {
        let table = StatusTable::default();
        table.replace(status("orders").status());
        assert!(!table.replace(status("orders").status()));
        assert_eq!(table.revision(), 1);
    }

    #[test]
    fn removal_wakes_streams_once() {
        let table = StatusTable::default();
        let removed = status("orders").status();
        table.replace(removed.clone());
        let mut changes = table.watch();
        changes.mark_unchanged();
        assert!(table.remove(&removed.name));
        assert!(!table.remove(&removed.name));
        assert!(table.find(&removed.name).is_none());
        assert_eq!(*changes.borrow_and_update(), 2);
    }
}
