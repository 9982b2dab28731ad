//! An ensemble's fault tolerance. Voters are counted as ZooKeeper counts them, except that
//! terminating members count as lost.

use super::EnsembleStatus;
use crate::{Health, Member, MyId, Votes, ensemble::finding::Finding};

impl EnsembleStatus {
    /// Returns the voters' weights.
    pub fn votes(&self) -> Votes {
        self.weights.clone().unwrap_or_else(|| Votes::equal(self.voters(|_| true)))
    }

    /// Returns how many more voters can fail in the worst case, or `None` without a quorum. Returns
    /// 0 if the quorum depends on terminating members.
    pub fn fault_tolerance(&self) -> Option<u16> {
        let votes = self.votes();
        if let Some(tolerance) = votes.fault_tolerance(&self.voters(Member::keeps_serving)) {
            return Some(tolerance);
        }
        let holds_with_terminating = votes
            .has_quorum(&self.voters(|member| member.state.is_serving()))
            && self.health != Health::NoQuorum;
        holds_with_terminating.then_some(0)
    }

    /// Returns whether losing this member would lose the quorum.
    pub fn is_critical(&self, myid: MyId) -> bool {
        self.votes().is_critical(&self.voters(Member::keeps_serving), myid)
    }

    /// Returns whether the other members form a quorum, whether or not this one is serving.
    pub fn has_quorum_without(&self, myid: MyId) -> bool {
        self.votes()
            .has_quorum(&self.voters(|member| member.keeps_serving() && member.myid != myid))
    }

    /// Returns the voters whose loss alone would lose the quorum.
    pub fn critical_voters(&self) -> Vec<MyId> {
        let votes = self.votes();
        let serving = self.voters(Member::keeps_serving);
        serving.iter().copied().filter(|myid| votes.is_critical(&serving, *myid)).collect()
    }

    /// Returns the configured number of voters and the object to scale back up, if scaling it down
    /// has cost the quorum.
    pub fn scaled_below_quorum(&self) -> Option<(u16, &str)> {
        if self.health != Health::NoQuorum {
            return None;
        }
        self.findings.iter().find_map(|finding| match finding {
            Finding::VotersScaledAway { voters, object, .. } => Some((*voters, object.as_str())),
            _ => None,
        })
    }

    /// Returns whether the worst problem is that the data uses more than half of the heap. Waiting
    /// doesn't fix that.
    pub fn is_low_on_heap(&self) -> bool {
        let Some(worst @ Finding::HeapPressure { .. }) = self.findings.first() else {
            return false;
        };
        self.health == Health::Degraded && worst.severity() == Health::Degraded
    }

    /// Returns the voters that match `predicate`.
    pub(super) fn voters(&self, predicate: impl Fn(&Member) -> bool) -> Vec<MyId> {
        self.members
            .iter()
            .filter(|member| member.votes() && predicate(member))
            .map(|member| member.myid)
            .collect()
    }
}
