//! Counts the znodes that are meant to stay, by branch. Does no I/O.

use std::collections::{BTreeMap, HashMap};

use menagerie_model::znodes::{Stat, ZnodePath, is_sequential, usage::Outline};

use super::sample::SampledZnode;

/// A branch is reported if it has at least one part in this many. That also bounds the number of
/// branches.
const MIN_SHARE: f64 = 200.0;

#[derive(Default)]
pub struct OutlineTally {
    /// By path, without a final slash.
    branches: BTreeMap<String, f64>,
    /// The weights of the parents below which no lasting znode has been seen yet.
    parents: HashMap<String, f64>,
}

impl OutlineTally {
    /// Takes the znodes from the top down. A parent counts once something lasting is below it.
    pub fn count(&mut self, znode: &SampledZnode, stat: &Stat) {
        let path = znode.path.as_str();
        if ZnodePath::is_reserved(path) || path.split('/').any(is_sequential) {
            return;
        }
        // The parent of a lock is empty once that is released, and may be a container.
        let is_emptied = stat.data_length == 0 && stat.cversion > 0;
        if stat.num_children > 0 {
            self.parents.insert(path.to_owned(), znode.weight);
        } else if !stat.is_ephemeral() && !is_emptied {
            self.add(path, znode.weight);
            for (end, _) in path.rmatch_indices('/') {
                let Some(weight) = self.parents.remove(&path[..end]) else { break };
                self.add(&path[..end], weight);
            }
        }
    }

    fn add(&mut self, path: &str, weight: f64) {
        let ends = path.match_indices('/').map(|(end, _)| end).chain([path.len()]);
        for end in ends.take(Outline::MAX_DEPTH + 1) {
            *self.branches.entry(path[..end].to_owned()).or_default() += weight;
        }
    }

    pub fn into_outline(self, is_partial: bool) -> Outline {
        let total = self.branches.get("").copied().unwrap_or_default();
        let notable = self.branches.into_iter().filter(|(_, znodes)| znodes * MIN_SHARE >= total);
        let branches = notable.filter_map(|(path, znodes)| {
            Some((ZnodePath::parse(ZnodePath::or_root(&path)).ok()?, znodes.round() as u64))
        });
        Outline { branches: branches.collect(), is_partial }
    }
}
