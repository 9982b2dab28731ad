//! Whether the members have the same data: the result of comparing them, and the record of a
//! difference.
//!
//! # Invariants
//!
//! - Only a complete comparison clears a member that a comparison found to differ. A restart, an
//!   election or silence doesn't.
//! - A member is named only if it differs from a majority. Who leads doesn't matter.

use std::collections::BTreeSet;

use crate::{MyId, ensemble::finding::Finding};

/// Returns the copies of the data that a restore or recovery may use. That of a diverged member
/// counts only if there is no other.
pub fn trusted_copies<T>(
    copies: impl IntoIterator<Item = (MyId, T)>,
    is_diverged: impl Fn(MyId) -> bool,
) -> Vec<T> {
    let (diverged, others): (Vec<_>, Vec<_>) =
        copies.into_iter().partition(|(myid, _)| is_diverged(*myid));
    let trusted = if others.is_empty() { diverged } else { others };
    trusted.into_iter().map(|(_, copy)| copy).collect()
}

/// The members that were compared, grouped by their data.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Comparison {
    /// Members of different groups are proven to differ.
    pub groups: Vec<Vec<MyId>>,
    /// Whether all data was compared. Only then are the members of one group proven to agree.
    pub is_complete: bool,
}

impl Comparison {
    pub fn members(&self) -> impl Iterator<Item = MyId> {
        self.groups.iter().flatten().copied()
    }

    pub const fn found_difference(&self) -> bool {
        self.groups.len() > 1
    }
}

/// Returns whether these members can vouch for their data: more than half of the voters, and at
/// least two copies.
///
/// Weights don't count, because a heavy vote doesn't make a copy more likely to be right.
pub fn is_majority(members: &[MyId], voters: &[MyId]) -> bool {
    members.len() > 1
        && 2 * voters.iter().filter(|voter| members.contains(voter)).count() > voters.len()
}

/// The members whose data was seen to differ. Empty if none was.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Difference {
    /// These differed from a majority.
    pub diverged: BTreeSet<MyId>,
    /// These differed from each other, and no majority showed which is right.
    pub disputed: BTreeSet<MyId>,
    /// Whether a comparison found it, and not just the members' counters.
    pub is_confirmed: bool,
}

impl Difference {
    pub fn is_empty(&self) -> bool {
        self.diverged.is_empty() && self.disputed.is_empty()
    }

    pub fn members(&self) -> impl Iterator<Item = MyId> {
        self.diverged.union(&self.disputed).copied()
    }

    /// Returns whether this member is known to have the wrong data.
    pub fn names(&self, myid: MyId) -> bool {
        self.diverged.contains(&myid) && !self.disputed.contains(&myid)
    }

    /// Takes a comparison into account. What is known of members that weren't in it stays.
    pub fn update(&mut self, comparison: &Comparison, voters: &[MyId]) {
        match comparison.groups.iter().find(|group| is_majority(group, voters)) {
            Some(majority) => self.update_with_majority(comparison, majority),
            None => self.update_without_majority(comparison),
        }
        self.is_confirmed =
            (self.is_confirmed || comparison.found_difference()) && !self.is_empty();
    }

    fn update_with_majority(&mut self, comparison: &Comparison, majority: &[MyId]) {
        let minority: BTreeSet<MyId> =
            comparison.members().filter(|myid| !majority.contains(myid)).collect();
        // A diverged leader passes its data to each member that it syncs in full. The minority then
        // has the good copy.
        let may_have_spread = majority.iter().any(|myid| self.diverged.contains(myid))
            && !minority.is_subset(&self.diverged);
        if may_have_spread {
            self.disputed.extend(comparison.members());
            return;
        }
        if comparison.is_complete {
            self.diverged.retain(|myid| !majority.contains(myid));
        }
        if comparison.is_complete || comparison.found_difference() {
            self.disputed.retain(|myid| !majority.contains(myid) && !minority.contains(myid));
        }
        self.diverged.extend(minority);
    }

    fn update_without_majority(&mut self, comparison: &Comparison) {
        let mut sides = comparison.groups.clone();
        for side in &mut sides {
            side.retain(|myid| !self.diverged.contains(myid));
        }
        sides.retain(|side| !side.is_empty());
        if sides.len() > 1 {
            self.disputed.extend(sides.concat());
        }
    }

    /// Reports those of `members` that are concerned.
    pub fn findings(&self, members: &[MyId]) -> Vec<Finding> {
        let named =
            self.diverged.iter().filter(|myid| self.names(**myid) && members.contains(myid));
        let disputed: Vec<MyId> =
            self.disputed.iter().copied().filter(|myid| members.contains(myid)).collect();
        let mut findings: Vec<Finding> =
            named.map(|myid| Finding::MemberDiverged { myid: *myid }).collect();
        if !disputed.is_empty() {
            findings.push(Finding::DataDisputed { members: disputed });
        }
        findings
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const THREE: &[MyId] = &[1, 2, 3];
    const FIVE: &[MyId] = &[1, 2, 3, 4, 5];

    fn complete(groups: &[&[MyId]]) -> Comparison {
        Comparison {
            groups: groups.iter().map(|group| group.to_vec()).collect(),
            is_complete: true,
        }
    }

    fn partial(groups: &[&[MyId]]) -> Comparison {
        Comparison { is_complete: false, ..complete(groups) }
    }

    fn findings_after(voters: &[MyId], comparisons: &[Comparison]) -> Vec<Finding> {
        let mut difference = Difference::default();
        comparisons.iter().for_each(|comparison| difference.update(comparison, voters));
        difference.findings(FIVE)
    }

    const fn diverged(myid: MyId) -> Finding {
        Finding::MemberDiverged { myid }
    }

    fn disputed(members: &[MyId]) -> Finding {
        Finding::DataDisputed { members: members.to_vec() }
    }

    #[test]
    fn only_members_outside_a_majority_are_named() {
        let cases = [
            (THREE, complete(&[&[1, 2, 3]]), vec![]),
            (THREE, complete(&[&[1, 3], &[2]]), vec![diverged(2)]),
            (THREE, partial(&[&[1], &[2, 3]]), vec![diverged(1)]),
            (THREE, complete(&[&[1], &[2]]), vec![disputed(&[1, 2])]),
            (THREE, complete(&[&[1], &[2], &[3]]), vec![disputed(THREE)]),
            (FIVE, complete(&[&[1, 3, 5], &[2, 4]]), vec![diverged(2), diverged(4)]),
            (FIVE, complete(&[&[1, 3], &[2]]), vec![disputed(THREE)]),
            (&[1], complete(&[&[1], &[2]]), vec![disputed(&[1, 2])]),
            (&[1], complete(&[&[1, 3], &[2]]), vec![diverged(2)]),
        ];
        for (voters, comparison, expected) in cases {
            assert_eq!(
                findings_after(voters, std::slice::from_ref(&comparison)),
                expected,
                "{comparison:?} of {voters:?}"
            );
        }
    }

    #[test]
    fn named_member_is_cleared_only_by_proof() {
        let then = |later| findings_after(THREE, &[complete(&[&[1, 3], &[2]]), later]);
        assert_eq!(then(complete(&[&[1, 3]])), [diverged(2)], "it wasn't compared");
        assert_eq!(then(partial(&[&[1, 2, 3]])), [diverged(2)], "an ACL may hide the difference");
        assert_eq!(
            then(complete(&[&[2], &[3]])),
            [diverged(2)],
            "it still explains the difference"
        );
        assert_eq!(then(complete(&[&[1, 2, 3]])), []);
    }

    #[test]
    fn good_copy_is_not_named_after_diverged_data_has_spread() {
        let spread = complete(&[&[1, 2], &[3]]);
        let mut comparisons = vec![complete(&[&[1, 3], &[2]]), spread.clone(), spread];
        assert_eq!(findings_after(THREE, &comparisons), [disputed(THREE)]);
        comparisons.push(complete(&[&[1, 2, 3]]));
        assert_eq!(findings_after(THREE, &comparisons), []);
    }
}
