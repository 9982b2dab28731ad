//! Identifies particular members: the leader, members that were scaled away, and the one whose data
//! has diverged.

use super::EnsembleStatus;
use crate::{
    Member, MyId,
    ensemble::{agreement::is_majority, driver::ScalingMethod, finding::Finding},
};

impl EnsembleStatus {
    /// Returns the leader, or `None` while several members claim to lead.
    pub fn single_leader(&self) -> Option<MyId> {
        let has_two_leaders = self.findings.iter().any(Finding::is_split);
        let member = self.leader.and_then(|index| self.members.get(usize::from(index)));
        if has_two_leaders { None } else { member.map(|member| member.myid) }
    }

    /// Returns whether the member has no pod and is beyond the desired size. Either the ensemble
    /// was scaled down outside Menagerie, or an operator left a voter in the configuration.
    pub fn is_scaled_away(&self, member: &Member) -> bool {
        member.facts.is_none() && self.position(member.myid) > self.replicas
    }

    /// Returns the members that the desired size includes.
    pub fn desired_members(&self) -> impl Iterator<Item = &Member> {
        self.members.iter().filter(|member| self.position(member.myid) <= self.replicas)
    }

    /// Returns the member's ordinal plus one, which is the smallest size that includes it.
    pub fn position(&self, myid: MyId) -> u16 {
        myid.saturating_add(1).saturating_sub(self.first_id())
    }

    /// The inverse of [`Self::position`].
    pub fn id_at(&self, position: u16) -> Option<MyId> {
        position.checked_sub(1)?.checked_add(self.first_id())
    }

    /// Returns the server ID of ordinal 0. An adopted ensemble keeps the IDs that it had.
    fn first_id(&self) -> MyId {
        let first = self
            .members
            .iter()
            .find(|member| self.scaling == ScalingMethod::Menagerie && member.pod.ends_with("-0"));
        first.map_or(1, |member| member.myid)
    }

    pub fn voter_ids(&self) -> Vec<MyId> {
        self.voters(|_| true)
    }

    /// Returns whether the data of any members was seen to differ.
    pub fn has_data_difference(&self) -> bool {
        self.findings.iter().any(Finding::is_data_difference)
    }

    /// Returns whether this member's data was seen to differ from another's.
    pub fn differs(&self, myid: MyId) -> bool {
        self.findings.iter().any(|finding| finding.differing_members().contains(&myid))
    }

    /// Returns a member whose data differs from what the other voters are proven to agree on, so
    /// that replacing it is safe.
    pub fn outlier(&self) -> Option<MyId> {
        self.members.iter().map(|member| member.myid).find(|myid| self.is_outlier(*myid))
    }

    /// Returns whether this member's data differs from what the other voters are proven to agree
    /// on.
    ///
    /// A hint about an observer names the leader too, which is no outlier while the proof includes
    /// it.
    pub fn is_outlier(&self, myid: MyId) -> bool {
        self.differs(myid) && !self.agreeing.contains(&myid) && self.others_agree(myid)
    }

    /// Returns whether the voters besides this member are proven to agree, and to be a majority.
    ///
    /// A voter that is down can't be compared. It is overlooked only if this member is down too,
    /// because otherwise neither could be replaced.
    pub fn others_agree(&self, myid: MyId) -> bool {
        let is_down =
            self.members.iter().any(|member| member.myid == myid && !member.state.is_serving());
        let is_proven = |voter: &Member| {
            self.agreeing.contains(&voter.myid) || is_down && !voter.state.is_serving()
        };
        let doubtful = self
            .voters(|voter| voter.myid != myid && (self.differs(voter.myid) || !is_proven(voter)));
        let others: Vec<MyId> =
            self.agreeing.iter().copied().filter(|other| *other != myid).collect();
        doubtful.is_empty() && is_majority(&others, &self.voter_ids())
    }
}
