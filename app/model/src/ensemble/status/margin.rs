//! An ensemble's fault tolerance. Voters are counted as ZooKeeper counts them, except that terminating members count as lost.

use super::EnsembleStatus;
use crate::{Health, Member, MyId, Votes, ensemble::finding::Finding};

impl EnsembleStatus {
    /// Returns the voters' weights.
    pub fn votes(&self) -> Votes {
        self.weights.clone().unwrap_or_else(|| Votes::equal(self.voters(|_| true)))
    }

    /// Returns how many more voters can fail in the worst case, or `None` without a quorum. Returns 0 if the quorum depends on terminating
    /// members.
    pub fn survives(&self) -> Option<u16> {
        let votes = self.votes();
        let ending = || votes.hold(&self.voters(|member| member.state.serves())) && self.health != Health::NoQuorum;
        votes.survive(&self.voters(Member::serves_on)).or_else(|| ending().then_some(0))
    }

    /// Returns whether losing this member would lose the quorum.
    pub fn needs(&self, myid: MyId) -> bool {
        self.votes().need(&self.voters(Member::serves_on), myid)
    }

    /// Returns whether the other members form a quorum, whether or not this one is serving.
    pub fn holds_without(&self, myid: MyId) -> bool {
        self.votes().hold(&self.voters(|member| member.serves_on() && member.myid != myid))
    }

    /// Returns the voters whose loss alone would lose the quorum.
    pub fn decisive(&self) -> Vec<MyId> {
        let (votes, there) = (self.votes(), self.voters(Member::serves_on));
        there.iter().copied().filter(|myid| votes.need(&there, *myid)).collect()
    }

    /// Returns the configured number of voters and the object to scale back up, if scaling it down has cost the quorum.
    pub fn unwanted(&self) -> Option<(u16, &str)> {
        self.findings.iter().filter(|_| self.health == Health::NoQuorum).find_map(|finding| match finding {
            Finding::VotersUnwanted { voters, object, .. } => Some((*voters, object.as_str())),
            _ => None,
        })
    }

    /// Returns whether the worst problem is that the data uses more than half of the heap. Waiting doesn't fix that.
    pub fn lacks_heap(&self) -> bool {
        let worst = self.findings.first().filter(|_| self.health == Health::Degraded);
        worst.is_some_and(|worst| matches!(worst, Finding::HeapCrowded { .. }) && worst.severity() == Health::Degraded)
    }

    /// Returns the voters that match `predicate`.
    pub(super) fn voters(&self, which: impl Fn(&Member) -> bool) -> Vec<MyId> {
        self.members.iter().filter(|member| member.votes() && which(member)).map(|member| member.myid).collect()
    }
}
