//! Quorum arithmetic and the quorum bar: how many voters exist, are serving and can still fail.

use serde::{Deserialize, Serialize};

use crate::{Member, MyId, Votes};

/// The number of voters in an ensemble, and how many are serving.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Quorum {
    /// Participants in the voting view.
    pub voters: u16,
    /// Voters that are currently leading or following.
    pub serving: u16,
}

impl Quorum {
    /// Returns the size of a majority.
    pub const fn needed(self) -> u16 {
        self.voters / 2 + 1
    }

    /// Returns whether a majority is serving.
    pub const fn has_majority(self) -> bool {
        self.voters > 0 && self.serving >= self.needed()
    }

    /// Returns how many more voters can fail without stopping writes, or `None` without a quorum.
    pub const fn fault_tolerance(self) -> Option<u16> {
        if self.has_majority() { Some(self.serving - self.needed()) } else { None }
    }

    /// Returns the quorum after one serving voter fails.
    pub const fn without_one(self) -> Self {
        Self { voters: self.voters, serving: self.serving.saturating_sub(1) }
    }
}

/// The state of one cell in the quorum bar. Variants are in display order, left to right.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum VoterState {
    Leader,
    /// An up-to-date follower, or a serving observer.
    Follower,
    /// A follower whose zxid has been behind for more than a moment.
    Lagging,
    /// Catching up with the leader, or being restarted by an operation.
    Syncing,
    /// Looking for a leader.
    Electing,
    Down,
    /// Couldn't be polled.
    Unknown,
    /// Stopped on purpose.
    Stopped,
    /// Will be added by a plan.
    Planned,
}

impl VoterState {
    pub const fn is_serving(self) -> bool {
        matches!(self, VoterState::Leader | VoterState::Follower | VoterState::Lagging)
    }
}

/// The quorum bar: the voters (leader, followers, then those not serving), the majority marker, and
/// the observers separately.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct QuorumBar {
    /// The number of cells to the left of the majority marker.
    pub needed: u16,
    /// In display order.
    pub voters: Vec<VoterState>,
    /// In display order.
    pub observers: Vec<VoterState>,
    /// Set if the voters have unequal weights.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub by_weight: Option<WeightedQuorum>,
}

/// The quorum state of voters with unequal weights.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct WeightedQuorum {
    /// How many more voters can fail in the worst case. `None` without a quorum.
    pub survives: Option<u16>,
}

impl QuorumBar {
    /// Sorts the cells so that all healthy bars of one size look the same.
    pub fn new(mut voters: Vec<VoterState>, mut observers: Vec<VoterState>) -> Self {
        voters.sort_unstable();
        observers.sort_unstable();
        let needed = Quorum { voters: voters.len() as u16, serving: 0 }.needed();
        Self { needed, voters, observers, by_weight: None }
    }

    pub fn from_members<'a>(
        members: impl Iterator<Item = &'a Member> + Clone,
        weights: Option<&Votes>,
    ) -> Self {
        Self::from_states(
            members.map(|member| (member.myid, member.votes(), member.voter_state)),
            weights,
        )
    }

    /// Builds the bar from `(myid, is_voter, state)` tuples. If `weights` are given, they determine
    /// the quorum.
    pub fn from_states(
        members: impl Iterator<Item = (MyId, bool, VoterState)>,
        weights: Option<&Votes>,
    ) -> Self {
        let mut voters = Vec::new();
        let mut observers = Vec::new();
        let mut serving = Vec::new();
        for (myid, is_voter, state) in members {
            if !is_voter {
                observers.push(state);
                continue;
            }
            voters.push(state);
            if weights.is_some() && state.is_serving() {
                serving.push(myid);
            }
        }
        let by_weight =
            weights.map(|weights| WeightedQuorum { survives: weights.fault_tolerance(&serving) });
        Self { by_weight, ..Self::new(voters, observers) }
    }

    /// Marks every cell as unknown, except stopped and planned ones.
    pub fn into_unknown(mut self) -> Self {
        for cell in self.voters.iter_mut().chain(&mut self.observers) {
            if !matches!(cell, VoterState::Stopped | VoterState::Planned) {
                *cell = VoterState::Unknown;
            }
        }
        self
    }

    /// Counts the voters, ignoring weights.
    pub fn quorum(&self) -> Quorum {
        Quorum {
            voters: self.voters.len() as u16,
            serving: self.voters.iter().filter(|c| c.is_serving()).count() as u16,
        }
    }

    /// Returns how many more voters can fail in the worst case, or `None` without a quorum.
    pub fn fault_tolerance(&self) -> Option<u16> {
        match self.by_weight {
            Some(weighted) => weighted.survives,
            None => self.quorum().fault_tolerance(),
        }
    }

    /// Returns whether the serving voters form a quorum.
    pub fn has_quorum(&self) -> bool {
        self.fault_tolerance().is_some()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn even_size_adds_no_fault_tolerance() {
        let tolerance = |n| Quorum { voters: n, serving: n }.fault_tolerance();
        assert_eq!([1, 2, 3, 4, 5, 6, 7].map(tolerance), [0, 0, 1, 1, 2, 2, 3].map(Some));
    }

    #[test]
    fn fault_tolerance_is_none_without_majority() {
        assert_eq!(Quorum { voters: 3, serving: 1 }.fault_tolerance(), None);
        assert_eq!(Quorum { voters: 0, serving: 0 }.fault_tolerance(), None);
    }

    #[test]
    fn bar_sorts_leader_first_and_down_last() {
        let bar = QuorumBar::new(
            vec![VoterState::Down, VoterState::Follower, VoterState::Leader],
            vec![],
        );
        assert_eq!(bar.voters, [VoterState::Leader, VoterState::Follower, VoterState::Down]);
        assert_eq!(bar.needed, 2);
        assert_eq!(bar.quorum().fault_tolerance(), Some(0));
    }
}
