//! Adds up the members' rates for each top-level znode.

use std::{cmp::Reverse, collections::BTreeMap};

use menagerie_model::{EnsembleName, Timestamp};

use super::FleetState;
use crate::timeline::BusyPath;

const MAX_PATHS: usize = 5;
/// One request a second.
const MIN_TENTHS: u32 = 10;

impl FleetState {
    /// Returns the top-level znodes with the most requests. Ignores `mntr` responses older than
    /// `stale_before`.
    pub fn busiest_paths(&self, name: &EnsembleName, stale_before: Timestamp) -> Vec<BusyPath> {
        self.read(|ensembles| {
            let probes = ensembles.get(name).into_iter().flat_map(|entry| entry.probes.values());
            let current = probes
                .filter(|probe| probe.mntr.as_ref().is_some_and(|mntr| mntr.at >= stale_before));
            let mut rates: BTreeMap<&str, (u32, u32)> = BTreeMap::new();
            for path in current
                .flat_map(|probe| &probe.paths.rates)
                .filter(|path| path.reads > 0 || path.writes > 0)
            {
                let (reads, writes) = rates.entry(&path.name).or_default();
                *reads = reads.saturating_add(path.reads);
                *writes = path.writes.max(*writes);
            }
            let requests = |(reads, writes): &(u32, u32)| reads.saturating_add(*writes);
            let mut busiest: Vec<_> =
                rates.into_iter().filter(|(_, rates)| requests(rates) >= MIN_TENTHS).collect();
            busiest.sort_by_key(|(_, rates)| Reverse(requests(rates)));
            busiest
                .into_iter()
                .take(MAX_PATHS)
                .map(|(name, (reads, writes))| BusyPath { name: name.to_owned(), reads, writes })
                .collect()
        })
    }
}
