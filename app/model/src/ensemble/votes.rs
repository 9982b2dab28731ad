//! Who counts how much in a quorum, as ZooKeeper itself counts it: a majority of the weight in a majority of the groups (`QuorumHierarchical`). Where
//! no groups are configured every voter weighs one and all of them are one group, which is the plain majority (`QuorumMaj`).

use serde::{Deserialize, Serialize};

use crate::MyId;

/// The groups of a configuration, each with the weight of its servers.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Votes {
    groups: Vec<Vec<(MyId, u64)>>,
}

impl Votes {
    /// Every voter counts the same.
    pub fn equal(voters: impl IntoIterator<Item = MyId>) -> Self {
        Self::weighed(vec![voters.into_iter().map(|myid| (myid, 1)).collect()])
    }

    /// Servers in groups, each with its weight. A group without any weight has no say, and is not counted among the groups.
    pub fn weighed(groups: Vec<Vec<(MyId, u64)>>) -> Self {
        Self { groups: groups.into_iter().filter(|group| weight(group) > 0).collect() }
    }

    /// Whether counting heads comes to the same.
    pub fn are_equal(&self) -> bool {
        self.groups.len() <= 1 && self.groups.iter().flatten().all(|(_, weight)| *weight == 1)
    }

    /// Whether these servers hold a quorum.
    pub fn hold(&self, there: &[MyId]) -> bool {
        self.groups.iter().filter(|group| to_lose(group, there).is_some()).count() > self.groups.len() / 2
    }

    /// How many of these servers may be lost, whichever they are, before the quorum is; `None` where they hold none.
    pub fn survive(&self, there: &[MyId]) -> Option<u16> {
        let mut majorities: Vec<u16> = self.groups.iter().filter_map(|group| to_lose(group, there)).collect();
        let spare = majorities.len().checked_sub(self.groups.len() / 2 + 1)?;
        // The cheapest way to lose it: as many groups as are too many, each by its heaviest servers.
        majorities.sort_unstable();
        Some(majorities.iter().take(spare + 1).sum::<u16>().saturating_sub(1))
    }

    /// Whether these servers hold a quorum, and without this one no longer do.
    pub fn need(&self, there: &[MyId], myid: MyId) -> bool {
        let others: Vec<MyId> = there.iter().copied().filter(|other| *other != myid).collect();
        self.hold(there) && !self.hold(&others)
    }
}

fn weight(group: &[(MyId, u64)]) -> u64 {
    group.iter().fold(0, |sum, (_, weight)| sum.saturating_add(*weight))
}

/// How many servers of a group have to be lost, the heaviest first, until those that are there have no majority of its weight; `None` where they have
/// none.
fn to_lose(group: &[(MyId, u64)], there: &[MyId]) -> Option<u16> {
    let half = weight(group) / 2;
    let mut weights: Vec<u64> = group.iter().filter(|(myid, _)| there.contains(myid)).map(|(_, weight)| *weight).collect();
    weights.sort_unstable();
    let mut left = weights.iter().fold(0_u64, |sum, weight| sum.saturating_add(*weight));
    let mut lost = 0;
    while left > half {
        left = left.saturating_sub(weights.pop()?);
        lost += 1;
    }
    (lost > 0).then_some(lost)
}

#[cfg(test)]
mod tests;
