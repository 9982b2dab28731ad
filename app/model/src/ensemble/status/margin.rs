//! What an ensemble could lose: its voters counted as ZooKeeper counts them, those that are about to end not among them.

use super::EnsembleStatus;
use crate::{Health, Member, MyId, Votes, ensemble::finding::Finding};

impl EnsembleStatus {
    /// How much each of its voters counts.
    pub fn votes(&self) -> Votes {
        self.weights.clone().unwrap_or_else(|| Votes::equal(self.voters(|_| true)))
    }

    /// How many more voters may be lost, whichever they are, before the quorum is; `None` where there is none. While only those that are ending keep
    /// it, nothing is left to lose.
    pub fn survives(&self) -> Option<u16> {
        let votes = self.votes();
        let ending = || votes.hold(&self.voters(|member| member.state.serves())) && self.health != Health::NoQuorum;
        votes.survive(&self.voters(Member::serves_on)).or_else(|| ending().then_some(0))
    }

    /// Whether the quorum goes with this member.
    pub fn needs(&self, myid: MyId) -> bool {
        self.votes().need(&self.voters(Member::serves_on), myid)
    }

    /// Whether the others hold the quorum without this member, serving or not.
    pub fn holds_without(&self, myid: MyId) -> bool {
        self.votes().hold(&self.voters(|member| member.serves_on() && member.myid != myid))
    }

    /// The voters of which none may be lost.
    pub fn decisive(&self) -> Vec<MyId> {
        let (votes, there) = (self.votes(), self.voters(Member::serves_on));
        there.iter().copied().filter(|myid| votes.need(&there, *myid)).collect()
    }

    /// How many voters are configured, and the object that should want as many again, where it wants fewer and that costs the quorum.
    pub fn unwanted(&self) -> Option<(u16, &str)> {
        self.findings.iter().filter(|_| self.health == Health::NoQuorum).find_map(|finding| match finding {
            Finding::VotersUnwanted { voters, object, .. } => Some((*voters, object.as_str())),
            _ => None,
        })
    }

    /// Whether nothing is worse than that the data takes more than half of the heap: waiting does not help then.
    pub fn lacks_heap(&self) -> bool {
        let worst = self.findings.first().filter(|_| self.health == Health::Degraded);
        worst.is_some_and(|worst| matches!(worst, Finding::HeapCrowded { .. }) && worst.severity() == Health::Degraded)
    }

    /// Its voters, those of a kind.
    pub(super) fn voters(&self, which: impl Fn(&Member) -> bool) -> Vec<MyId> {
        self.members.iter().filter(|member| member.votes() && which(member)).map(|member| member.myid).collect()
    }
}
