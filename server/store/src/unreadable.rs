//! Rows that can't be read, because they are damaged.

use std::{
    collections::{BTreeMap, HashSet},
    fmt::Display,
    hash::{DefaultHasher, Hash, Hasher},
    sync::Arc,
};

use parking_lot::Mutex;
use tracing::warn;

/// The number of rows that are remembered and logged for one table. It bounds memory and the log.
const MAX_ROWS: usize = 10_000;

/// The unreadable rows that this process has encountered, by table. Clones share the same state.
#[derive(Clone, Debug, Default)]
pub struct UnreadableRows(Arc<Mutex<BTreeMap<&'static str, HashSet<u64>>>>);

impl UnreadableRows {
    /// Logs and counts a row, once however often it is read. `row` tells an administrator where to
    /// find it.
    pub fn record(&self, table: &'static str, row: impl Display, cause: impl Display) {
        let row = row.to_string();
        let mut hasher = DefaultHasher::new();
        row.hash(&mut hasher);
        let mut tables = self.0.lock();
        let rows = tables.entry(table).or_default();
        if rows.len() < MAX_ROWS && rows.insert(hasher.finish()) {
            warn!(table, row, error = %cause, "could not read a stored row");
        }
    }

    /// Passes on the result of reading a row, and records a failure.
    pub fn check<T, E: Display>(
        &self,
        table: &'static str,
        row: impl Display,
        result: Result<T, E>,
    ) -> Result<T, E> {
        result.inspect_err(|error| self.record(table, row, error))
    }

    /// Returns the number of rows of each table that has any.
    pub fn counts(&self) -> Vec<(&'static str, usize)> {
        self.0.lock().iter().map(|(table, rows)| (*table, rows.len())).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_row_counts_once_up_to_the_limit() {
        let unreadable = UnreadableRows::default();
        for row in ["a", "b", "a"] {
            unreadable.record("alert", row, "damaged");
        }
        for row in 0..MAX_ROWS + 5 {
            unreadable.record("timeline", row, "damaged");
        }
        assert_eq!(unreadable.counts(), [("alert", 2), ("timeline", MAX_ROWS)]);
    }
}
