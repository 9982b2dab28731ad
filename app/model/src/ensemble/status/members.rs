//! Identifies particular members: the leader, members that were scaled away, and the one whose data has diverged.

use super::EnsembleStatus;
use crate::{
    Member, MyId,
    ensemble::{driver::ScalingMethod, finding::Finding},
};

impl EnsembleStatus {
    /// Returns the leader, or `None` while several members claim to lead.
    pub fn single_leader(&self) -> Option<MyId> {
        let has_two_leaders = self.findings.iter().any(|finding| matches!(finding, Finding::TwoLeaders { .. }));
        let member = self.leader.and_then(|index| self.members.get(usize::from(index)));
        member.filter(|_| !has_two_leaders).map(|member| member.myid)
    }

    /// Returns whether the member has no pod and is beyond the desired size. Either the ensemble was scaled down outside Menagerie, or an
    /// operator left a voter in the configuration.
    pub fn is_scaled_away(&self, member: &Member) -> bool {
        member.facts.is_none() && self.position(member.myid) > self.replicas
    }

    /// Returns the members that the desired size includes.
    pub fn desired_members(&self) -> impl Iterator<Item = &Member> {
        self.members.iter().filter(|member| self.position(member.myid) <= self.replicas)
    }

    /// Returns the member's ordinal plus one, which is the smallest size that includes it.
    pub fn position(&self, myid: MyId) -> u16 {
        (u16::from(myid) + 1).saturating_sub(self.first_id())
    }

    /// The inverse of [`Self::position`].
    pub fn id_at(&self, position: u16) -> Option<MyId> {
        MyId::try_from(position.checked_sub(1)?.checked_add(self.first_id())?).ok()
    }

    /// Returns the server ID of ordinal 0. An adopted ensemble keeps the IDs that it had.
    fn first_id(&self) -> u16 {
        let first = self.members.iter().find(|member| self.scaling == ScalingMethod::Menagerie && member.pod.ends_with("-0"));
        first.map_or(1, |member| member.myid.into())
    }

    /// Returns a member whose data differs from what the voters agree on, so that replacing it is safe.
    pub fn outlier(&self) -> Option<MyId> {
        self.sole_diverged_voter().or_else(|| self.diverged_observer())
    }

    /// Needs a second member that agrees with the leader. Otherwise the observer may have the only good copy.
    fn diverged_observer(&self) -> Option<MyId> {
        let has_diverged = |member: &&Member| self.findings.iter().any(|finding| finding.diverged_member() == Some(member.myid));
        let (diverged, others): (Vec<&Member>, Vec<&Member>) = self.members.iter().partition(has_diverged);
        let is_confirmed = others.iter().filter(|member| member.state.is_serving()).count() > 1;
        diverged.first().filter(|_| is_confirmed && diverged.iter().all(|member| !member.votes())).map(|member| member.myid)
    }

    /// Returns the only voter whose data differs, if the others form a quorum without it.
    ///
    /// Data is compared with the leader's, so the leader is the outlier if every other voter differs from it in the same way.
    fn sole_diverged_voter(&self) -> Option<MyId> {
        self.voters(|_| true).into_iter().find(|myid| self.is_only_diverged(*myid) && self.has_quorum_without(*myid))
    }

    fn is_only_diverged(&self, myid: MyId) -> bool {
        let divergence = |voter: MyId| self.findings.iter().find(|finding| finding.diverged_member() == Some(voter));
        let others: Vec<_> = self.voters(|voter| voter.myid != myid).into_iter().map(divergence).collect();
        if self.single_leader() != Some(myid) {
            return divergence(myid).is_some() && others.iter().all(Option::is_none);
        }
        let first = others.first().copied().flatten();
        first.is_some_and(|first| others.iter().all(|finding| finding.is_some_and(|finding| finding.is_same_divergence(first))))
    }
}
