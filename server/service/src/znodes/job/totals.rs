//! What a job has found so far. Previews show it, and it is stored with the job's progress.

use menagerie_model::{
    Zxid,
    znodes::{ZnodePath, change::NoUndo},
};
use menagerie_view::znodes::{change::clear::ClearOutcome, compare::Difference};
use serde::{Deserialize, Serialize};

use crate::znodes::compare::MAX_ROWS;

const MAX_LISTED_PATHS: usize = 20;
const MAX_LISTED_COUNTERS: usize = 1_000;

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Totals {
    /// The znodes or records that were read, whether they change or not.
    pub read: u64,
    /// How many there are to read, if that is known.
    pub expected: Option<u64>,
    pub created: u64,
    /// The znodes whose data or ACL is replaced.
    pub changed: u64,
    /// Of those, the ones that keep their data and only get a higher version.
    pub raised_tables: u64,
    pub deleted: u64,
    /// The records whose znodes have their data already, and those whose znodes keep other data.
    pub same: u64,
    pub conflicts: u64,
    pub first_conflicts: Vec<ZnodePath>,
    /// The first of the selected znodes.
    pub first: Vec<ZnodePath>,
    /// The size of the data in the selected subtree.
    pub bytes: u64,
    pub ephemeral: u64,
    /// The highest `czxid` in the selected subtree.
    pub newest: Option<Zxid>,
    /// The sum of what the counters of the records are ahead of their znodes.
    pub counter_gap: u64,
    /// The parents whose counters are too high to be carried over.
    pub counters_behind: Vec<ZnodePath>,
    /// The same for a copy of the selected subtree, whether the job copies it or not.
    #[serde(skip)]
    pub high_counters: Vec<ZnodePath>,
    pub cleared: Option<ClearOutcome>,
    /// The size of the undo, and why none is kept.
    pub undo_bytes: u64,
    pub no_undo: Option<NoUndo>,
    /// The first records that are missing or differ, and one more if there are too many to show.
    #[serde(skip)]
    pub differences: Vec<Difference>,
    /// Whether a preview ran out of time.
    #[serde(skip)]
    pub is_partial: bool,
}

impl Totals {
    pub const fn writes(&self) -> u64 {
        self.created + self.changed + self.deleted
    }

    /// Returns the number of znodes that get other data or another ACL.
    pub const fn replaced(&self) -> u64 {
        self.changed.saturating_sub(self.raised_tables)
    }

    pub(super) fn add_first(&mut self, path: &ZnodePath) {
        if self.first.len() < MAX_LISTED_PATHS {
            self.first.push(path.clone());
        }
    }

    pub(super) fn add_conflict(&mut self, path: ZnodePath) {
        self.conflicts += 1;
        if self.first_conflicts.len() < MAX_LISTED_PATHS {
            self.first_conflicts.push(path);
        }
    }

    pub(super) fn add_counter_behind(&mut self, parent: ZnodePath) {
        if self.counters_behind.len() < MAX_LISTED_COUNTERS
            && !self.counters_behind.contains(&parent)
        {
            self.counters_behind.push(parent);
        }
    }

    pub(super) fn add_high_counter(&mut self, parent: &ZnodePath) {
        if self.high_counters.len() < MAX_LISTED_COUNTERS {
            self.high_counters.push(parent.clone());
        }
    }

    /// `present` is the size of the znode's data, if it exists.
    pub(super) fn add_difference(
        &mut self,
        path: &ZnodePath,
        bytes: usize,
        present: Option<usize>,
    ) {
        if self.differences.len() <= MAX_ROWS {
            self.differences.push(Difference {
                relative_path: path.to_string(),
                bytes: Some(bytes as u64),
                other_bytes: present.map(|bytes| bytes as u64),
            });
        }
    }
}
