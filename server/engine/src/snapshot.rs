//! A snapshot of an ensemble's in-memory state: its objects from the watch, and its members from
//! their latest polls.

use std::sync::Arc;

use menagerie_core::{clock::Clock, observed::ObservedEnsemble};
use menagerie_model::{
    EnsembleName, EnsembleStatus, Member, MyId, Timestamp,
    ensemble::{
        finding::Finding,
        member::{Mntr, PodFacts, Srvr},
    },
};
use menagerie_state::FleetState;

/// An ensemble's state at one moment.
pub(super) struct Snapshot {
    pub status: Arc<EnsembleStatus>,
    pub observed: Arc<ObservedEnsemble>,
    pub at: Timestamp,
}

impl Snapshot {
    /// Takes a snapshot. Returns `None` if the ensemble isn't in memory.
    pub fn take(state: &FleetState, name: &EnsembleName, clock: Clock) -> Option<Self> {
        let row = state.statuses.find(name)?;
        let observed = state.observed(name)?;
        Some(Self { status: row.status, observed, at: clock.now() })
    }

    pub fn member(&self, myid: MyId) -> Option<&Member> {
        self.status.members.iter().find(|member| member.myid == myid)
    }

    /// Returns the member that runs in this pod.
    pub fn member_in(&self, pod: &str) -> Option<&Member> {
        self.status.members.iter().find(|member| member.pod == pod)
    }

    pub fn pod(&self, pod: &str) -> Option<&PodFacts> {
        self.member_in(pod).and_then(|member| member.facts.as_deref())
    }

    /// Returns the leader, or `None` if there is none or two members claim to lead.
    pub fn leader(&self) -> Option<&Member> {
        let has_two_leaders = self
            .status
            .findings
            .iter()
            .any(|finding| matches!(finding, Finding::TwoLeaders { .. }));
        if has_two_leaders {
            None
        } else {
            self.status.leader.and_then(|index| self.status.members.get(usize::from(index)))
        }
    }

    /// Returns the leader's follower counts. They are stale if they predate the last state change
    /// of any voter, including the leader.
    pub fn leader_counts(&self) -> LeaderCounts<'_> {
        let voters = self.status.members.iter().filter(|member| member.votes());
        let changed_at = voters.filter_map(|voter| voter.since).max();
        match self.leader().map(|leader| leader.mntr.as_deref()) {
            Some(Some(observation))
                if changed_at.is_none_or(|changed| observation.at >= changed) =>
            {
                LeaderCounts::Current(&observation.value)
            }
            Some(Some(_)) => LeaderCounts::Stale,
            Some(None) | None => LeaderCounts::Unavailable,
        }
    }
}

/// The leader's report on its followers.
pub(super) enum LeaderCounts<'a> {
    Current(&'a Mntr),
    /// The report predates the latest state change.
    Stale,
    /// There is no leader, or it can't be queried.
    Unavailable,
}

/// Returns the member's `srvr` response if it is currently serving.
pub(super) fn serving_srvr(member: &Member) -> Option<&Srvr> {
    if member.state.is_serving() {
        member.srvr.as_ref().map(|observation| &observation.value)
    } else {
        None
    }
}
