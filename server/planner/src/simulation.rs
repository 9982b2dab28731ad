//! Simulates which members vote and serve during and after each step of a plan.
//!
//! The plan page renders this result. No step leaves fewer serving voters than the quorum needs,
//! unless the plan warns of it.

use std::collections::BTreeMap;

use menagerie_model::{
    MyId, QuorumBar, VoterState, Votes,
    plan::{DiffLine, PlannedStep, Step, Write},
};

use super::context::PlanContext;

/// The result of a simulation.
pub(crate) struct SimulatedPlan {
    pub steps: Vec<PlannedStep>,
    pub writes: Vec<Write>,
    pub after: QuorumBar,
}

/// The simulated members and the steps so far.
pub(crate) struct QuorumSimulation {
    members: BTreeMap<MyId, SimulatedMember>,
    /// The configured weights. No plan changes the voters of a weighted ensemble.
    weights: Option<Votes>,
    steps: Vec<PlannedStep>,
    writes: Vec<Write>,
}

#[derive(Clone, Copy)]
struct SimulatedMember {
    state: VoterState,
    votes: bool,
}

impl QuorumSimulation {
    /// Starts from the members' current state.
    pub fn new(cx: &PlanContext<'_>) -> Self {
        let entry = |member: &menagerie_model::Member| {
            (member.myid, SimulatedMember { state: member.voter_state, votes: member.votes() })
        };
        Self {
            members: cx.status.members.iter().map(entry).collect(),
            weights: cx.status.weights.clone(),
            steps: Vec::new(),
            writes: Vec::new(),
        }
    }

    pub fn voter_count(&self) -> usize {
        self.members.values().filter(|member| member.votes).count()
    }

    /// Adds a step that changes no member.
    pub fn push(&mut self, step: Step, estimate_s: u16) {
        let during = self.quorum_bar();
        self.steps.push(PlannedStep { step, during, estimate_s });
    }

    /// Restarts a member, which returns as a follower. If it was the leader, another is elected.
    pub fn restart(&mut self, step: Step, myid: MyId, estimate_s: u16) {
        let was_leader = self.is_leader(myid);
        self.set(myid, VoterState::Syncing);
        self.push(step, estimate_s);
        if was_leader {
            self.elect();
        }
        self.set(
            myid,
            if was_leader && self.voter_count() == 1 {
                VoterState::Leader
            } else {
                VoterState::Follower
            },
        );
    }

    /// Starts a server. A new one joins without a vote, and an existing voter keeps its vote.
    pub fn start(&mut self, step: Step, myid: MyId, estimate_s: u16) {
        let votes = self.members.get(&myid).is_some_and(|member| member.votes);
        self.members.insert(myid, SimulatedMember { state: VoterState::Syncing, votes });
        self.push(step, estimate_s);
        self.set(myid, VoterState::Follower);
    }

    /// Adds servers through an operator, which starts them one by one and gives them their votes
    /// within the step.
    pub fn join(&mut self, step: Step, joiners: &[MyId], estimate_s: u16) {
        for myid in joiners {
            self.members.insert(*myid, SimulatedMember { state: VoterState::Syncing, votes: true });
        }
        self.push(step, estimate_s);
        joiners.iter().for_each(|myid| self.set(*myid, VoterState::Follower));
    }

    /// Removes a voter's vote and its pod in one step. If it was the leader, another is elected.
    pub fn leave(&mut self, step: Step, myid: MyId, estimate_s: u16) {
        let was_leader = self.is_leader(myid);
        self.members.remove(&myid);
        if was_leader {
            self.elect();
        }
        self.push(step, estimate_s);
    }

    /// Puts all members into `state` from this step on.
    pub fn set_all(&mut self, step: Step, state: VoterState, estimate_s: u16) {
        self.members.values_mut().for_each(|member| member.state = state);
        self.push(step, estimate_s);
    }

    /// Adds a step after which all members serve under one leader.
    pub fn serve_all(&mut self, step: Step, estimate_s: u16) {
        self.push(step, estimate_s);
        self.members.values_mut().for_each(|member| member.state = VoterState::Follower);
        self.elect();
    }

    /// Adds a step after which these members serve again. If that restores the quorum, a leader is
    /// elected.
    pub fn recover(&mut self, step: Step, myids: &[MyId], estimate_s: u16) {
        self.push(step, estimate_s);
        myids.iter().for_each(|myid| self.set(*myid, VoterState::Follower));
        if !self.members.values().any(|member| member.state == VoterState::Leader)
            && self.quorum_bar().quorum().has_majority()
        {
            self.elect();
        }
    }

    pub fn remove_all(&mut self, step: Step, estimate_s: u16) {
        self.members.clear();
        self.push(step, estimate_s);
    }

    /// Promotes synced servers to voters, all at once.
    pub fn give_votes(&mut self, step: Step, myids: &[MyId], estimate_s: u16) {
        for myid in myids {
            self.members
                .insert(*myid, SimulatedMember { state: VoterState::Follower, votes: true });
        }
        self.push(step, estimate_s);
    }

    /// Demotes voters, all at once. If one was the leader, another is elected.
    pub fn take_votes(&mut self, step: Step, myids: &[MyId], estimate_s: u16) {
        let was_leader = myids.iter().any(|myid| self.is_leader(*myid));
        for (_, member) in self.members.iter_mut().filter(|(myid, _)| myids.contains(myid)) {
            member.votes = false;
            member.state = if member.state == VoterState::Leader {
                VoterState::Follower
            } else {
                member.state
            };
        }
        if was_leader {
            self.elect();
        }
        self.push(step, estimate_s);
    }

    /// Drops a member that is already gone, without adding a step.
    pub fn forget(&mut self, myid: MyId) {
        self.members.remove(&myid);
    }

    /// Stops a server that has no vote.
    pub fn stop(&mut self, step: Step, myid: MyId, estimate_s: u16) {
        self.members.remove(&myid);
        self.push(step, estimate_s);
    }

    /// Records a write for the most recently added step.
    pub fn record_write(&mut self, object: String, lines: Vec<DiffLine>) {
        let step = self.steps.len().saturating_sub(1) as u16;
        self.writes.push(Write { object, step, lines });
    }

    pub fn finish(self) -> SimulatedPlan {
        let after = self.quorum_bar();
        SimulatedPlan { steps: self.steps, writes: self.writes, after }
    }

    fn set(&mut self, myid: MyId, state: VoterState) {
        if let Some(member) = self.members.get_mut(&myid) {
            member.state = state;
        }
    }

    fn is_leader(&self, myid: MyId) -> bool {
        self.members.get(&myid).is_some_and(|member| member.state == VoterState::Leader)
    }

    /// Makes the first following voter the leader. In reality any synced voter can win.
    fn elect(&mut self) {
        if let Some(member) = self
            .members
            .values_mut()
            .find(|member| member.votes && member.state == VoterState::Follower)
        {
            member.state = VoterState::Leader;
        }
    }

    fn quorum_bar(&self) -> QuorumBar {
        QuorumBar::from_states(
            self.members.iter().map(|(myid, member)| (*myid, member.votes, member.state)),
            self.weights.as_ref(),
        )
    }
}
