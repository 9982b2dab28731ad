//! Follows the znodes that a measurement has found near a limit.

use std::cmp::Reverse;

use menagerie_model::{
    ensemble::client_problem::ClientProblem,
    znodes::{
        ZnodePath,
        usage::{HighCounter, PACKET_LIMIT, WideParent},
    },
};
use menagerie_zookeeper::{
    session::Session,
    znodes::{ReadError, StatResult},
};

const MAX_SUSPECTS: usize = 5;

/// The znodes that are near a limit, the nearest first.
#[derive(Default)]
pub struct Suspects {
    pub(super) wide: Vec<WideParent>,
    pub(super) counters: Vec<HighCounter>,
}

impl Suspects {
    pub fn add(&mut self, wide: &[WideParent], counters: &[HighCounter]) {
        self.wide.retain(|old| wide.iter().all(|new| new.path != old.path));
        self.wide.extend_from_slice(wide);
        self.wide.sort_by_key(|parent| Reverse(parent.list_bytes));
        self.wide.truncate(MAX_SUSPECTS);
        self.counters.retain(|old| counters.iter().all(|new| new.path != old.path));
        self.counters.extend_from_slice(counters);
        self.counters.sort_by_key(|counter| Reverse(counter.highest()));
        self.counters.truncate(MAX_SUSPECTS);
    }

    pub(super) const fn is_empty(&self) -> bool {
        self.wide.is_empty() && self.counters.is_empty()
    }

    /// Reads their stats. The length of a list is scaled by the number of children, because listing
    /// them is what costs so much.
    pub(super) async fn reread(&self, session: &Session) -> Result<Self, ReadError> {
        let paths: Vec<ZnodePath> = self
            .wide
            .iter()
            .map(|wide| &wide.path)
            .chain(self.counters.iter().map(|high| &high.path))
            .cloned()
            .collect();
        let mut stats = session.stats(&paths).await?.into_iter().map(StatResult::ok);

        let wide = self.wide.iter().zip(stats.by_ref()).filter_map(|(old, stat)| {
            Some(with_children(old, stat?.num_children.unsigned_abs().into()))
        });
        let wide: Vec<WideParent> =
            wide.filter(|wide| wide.list_bytes > PACKET_LIMIT / 4).collect();
        let counters: Vec<HighCounter> = self
            .counters
            .iter()
            .zip(stats)
            .filter_map(|(old, stat)| HighCounter::new(&old.path, &stat?))
            .collect();
        let mut current = Self::default();
        current.add(&wide, &counters);
        Ok(current)
    }

    pub(super) fn problems(&self) -> impl Iterator<Item = (ClientProblem, &ZnodePath)> {
        let wide = self.wide.iter().map(|wide| {
            (
                ClientProblem::ChildList { children: wide.children, bytes: wide.list_bytes },
                &wide.path,
            )
        });
        let counters = self.counters.iter().map(|high| {
            let value = high.highest();
            let problem = if value == high.sequence {
                ClientProblem::SequenceEnds { value }
            } else {
                ClientProblem::VersionEnds { value }
            };
            (problem, &high.path)
        });
        wide.chain(counters)
    }
}

fn with_children(old: &WideParent, children: u64) -> WideParent {
    let list_bytes = old.list_bytes * children / old.children.max(1);
    WideParent { path: old.path.clone(), children, list_bytes }
}
