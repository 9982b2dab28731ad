//! Weighted quorums, counted as in ZooKeeper's `QuorumHierarchical`: a majority of the weight in a
//! majority of the groups.
//!
//! Without configured groups, all voters form one group and have weight one, which gives the simple
//! majority of `QuorumMaj`.

use serde::{Deserialize, Serialize};

use crate::MyId;

/// The groups of a configuration, each with the weight of its servers.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Votes {
    groups: Vec<Vec<(MyId, u64)>>,
}

impl Votes {
    /// Gives every voter the same weight.
    pub fn equal(voters: impl IntoIterator<Item = MyId>) -> Self {
        Self::weighted(vec![voters.into_iter().map(|myid| (myid, 1)).collect()])
    }

    /// Builds the votes from groups of weighted servers. Groups with a total weight of zero are
    /// ignored.
    pub fn weighted(groups: Vec<Vec<(MyId, u64)>>) -> Self {
        Self { groups: groups.into_iter().filter(|group| weight(group) > 0).collect() }
    }

    /// Returns whether there is at most one group and every weight is one.
    pub fn is_simple_majority(&self) -> bool {
        self.groups.len() <= 1 && self.groups.iter().flatten().all(|(_, weight)| *weight == 1)
    }

    /// Returns whether the servers in `serving` form a quorum.
    pub fn has_quorum(&self, serving: &[MyId]) -> bool {
        self.groups
            .iter()
            .filter(|group| failures_to_lose_majority(group, serving).is_some())
            .count()
            > self.groups.len() / 2
    }

    /// Returns how many of `serving` can fail in the worst case, or `None` if they don't form a
    /// quorum.
    pub fn fault_tolerance(&self, serving: &[MyId]) -> Option<u16> {
        let mut majorities: Vec<u16> = self
            .groups
            .iter()
            .filter_map(|group| failures_to_lose_majority(group, serving))
            .collect();
        let spare = majorities.len().checked_sub(self.groups.len() / 2 + 1)?;
        // In the worst case, the spare groups and one more lose their majority, weakest group and
        // heaviest server first.
        majorities.sort_unstable();
        Some(majorities.iter().take(spare + 1).sum::<u16>().saturating_sub(1))
    }

    /// Returns whether `serving` forms a quorum, but not without `myid`.
    pub fn is_critical(&self, serving: &[MyId], myid: MyId) -> bool {
        let others: Vec<MyId> = serving.iter().copied().filter(|other| *other != myid).collect();
        self.has_quorum(serving) && !self.has_quorum(&others)
    }
}

fn weight(group: &[(MyId, u64)]) -> u64 {
    group.iter().fold(0, |sum, (_, weight)| sum.saturating_add(*weight))
}

/// Returns how many serving servers must fail, heaviest first, for the group to lose its majority.
/// `None` if it has no majority.
fn failures_to_lose_majority(group: &[(MyId, u64)], serving: &[MyId]) -> Option<u16> {
    let half = weight(group) / 2;
    let mut weights: Vec<u64> = group
        .iter()
        .filter(|(myid, _)| serving.contains(myid))
        .map(|(_, weight)| *weight)
        .collect();
    weights.sort_unstable();
    let mut remaining = weights.iter().fold(0_u64, |sum, weight| sum.saturating_add(*weight));
    let mut lost = 0;
    while remaining > half {
        remaining = remaining.saturating_sub(weights.pop()?);
        lost += 1;
    }
    (lost > 0).then_some(lost)
}

#[cfg(test)]
mod tests;
