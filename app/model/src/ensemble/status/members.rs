//! Which of its members stands out: the one that leads, one that is wanted no more, the one whose data differs from all others'.

use super::EnsembleStatus;
use crate::{Member, MyId, ensemble::finding::Finding};

impl EnsembleStatus {
    /// The leader; none while two say they lead.
    pub fn single_leader(&self) -> Option<MyId> {
        let two = self.findings.iter().any(|finding| matches!(finding, Finding::TwoLeaders { .. }));
        let member = self.leader.and_then(|index| self.members.get(usize::from(index)));
        member.filter(|_| !two).map(|member| member.myid)
    }

    /// Whether a member has no pod and its StatefulSet wants none: somebody wrote a smaller number beside the panel, or an operator left a vote behind.
    pub fn is_unwanted(&self, member: &Member) -> bool {
        member.facts.is_none() && u16::from(member.myid) > self.replicas
    }

    /// The voter that has other data than all others, who hold a quorum without it. Data is compared with the leader's, so that a leader is alone where
    /// every other voter differs from it in the same way.
    pub fn odd_one(&self) -> Option<MyId> {
        self.voters(|_| true).into_iter().find(|myid| self.differs_alone(*myid) && self.holds_without(*myid))
    }

    fn differs_alone(&self, myid: MyId) -> bool {
        let found = |voter: MyId| self.findings.iter().find(|finding| finding.data_differs() == Some(voter));
        let others: Vec<_> = self.voters(|voter| voter.myid != myid).into_iter().map(found).collect();
        if self.single_leader() != Some(myid) {
            return found(myid).is_some() && others.iter().all(Option::is_none);
        }
        let first = others.first().copied().flatten();
        first.is_some_and(|first| others.iter().all(|finding| finding.is_some_and(|finding| finding.is_same_difference(first))))
    }
}
