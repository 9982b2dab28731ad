//! Simulates which members vote and serve during and after each step of a plan.
//!
//! The plan page renders this result. No step leaves fewer serving voters than the quorum needs, unless the plan warns of it.

use std::collections::BTreeMap;

use super::{DiffLine, PlannedStep, Situation, Step, Write};
use crate::{Cell, MyId, Strip, Votes};

/// The result of a simulation.
pub(super) struct Rehearsed {
    pub steps: Vec<PlannedStep>,
    pub writes: Vec<Write>,
    pub after: Strip,
}

/// The simulated members and the steps so far.
pub(super) struct Rehearsal {
    members: BTreeMap<MyId, Place>,
    /// The configured weights. No plan changes the voters of a weighted ensemble.
    weights: Option<Votes>,
    steps: Vec<PlannedStep>,
    writes: Vec<Write>,
}

#[derive(Clone, Copy)]
struct Place {
    cell: Cell,
    votes: bool,
}

impl Rehearsal {
    /// Starts from the members' current state.
    pub fn of(s: &Situation<'_>) -> Self {
        let place = |member: &crate::Member| (member.myid, Place { cell: member.cell, votes: member.votes() });
        Self {
            members: s.status.members.iter().map(place).collect(),
            weights: s.status.weights.clone(),
            steps: Vec::new(),
            writes: Vec::new(),
        }
    }

    pub fn voters(&self) -> usize {
        self.members.values().filter(|place| place.votes).count()
    }

    /// Adds a step that changes no member.
    pub fn quiet(&mut self, step: Step, about_s: u16) {
        let during = self.strip();
        self.steps.push(PlannedStep { step, during, about_s });
    }

    /// Restarts a member, which returns as a follower. If it was the leader, another is elected.
    pub fn restart(&mut self, step: Step, myid: MyId, about_s: u16) {
        let led = self.leads(myid);
        self.set(myid, Cell::Syncing);
        self.quiet(step, about_s);
        if led {
            self.elect();
        }
        self.set(myid, if led && self.voters() == 1 { Cell::Leader } else { Cell::Follower });
    }

    /// Starts a server. A new one joins without a vote, and an existing voter keeps its vote.
    pub fn start(&mut self, step: Step, myid: MyId, about_s: u16) {
        let votes = self.members.get(&myid).is_some_and(|place| place.votes);
        self.members.insert(myid, Place { cell: Cell::Syncing, votes });
        self.quiet(step, about_s);
        self.set(myid, Cell::Follower);
    }

    /// Adds servers through an operator, which starts them one by one and gives them their votes within the step.
    pub fn join(&mut self, step: Step, joiners: &[MyId], about_s: u16) {
        for myid in joiners {
            self.members.insert(*myid, Place { cell: Cell::Syncing, votes: true });
        }
        self.quiet(step, about_s);
        joiners.iter().for_each(|myid| self.set(*myid, Cell::Follower));
    }

    /// Removes a voter's vote and its pod in one step. If it was the leader, another is elected.
    pub fn leave(&mut self, step: Step, myid: MyId, about_s: u16) {
        let led = self.leads(myid);
        self.members.remove(&myid);
        if led {
            self.elect();
        }
        self.quiet(step, about_s);
    }

    /// Puts all members into `state` from this step on.
    pub fn all(&mut self, step: Step, cell: Cell, about_s: u16) {
        self.members.values_mut().for_each(|place| place.cell = cell);
        self.quiet(step, about_s);
    }

    /// Adds a step after which all members serve under one leader.
    pub fn serve(&mut self, step: Step, about_s: u16) {
        self.quiet(step, about_s);
        self.members.values_mut().for_each(|place| place.cell = Cell::Follower);
        self.elect();
    }

    pub fn end_all(&mut self, step: Step, about_s: u16) {
        self.members.clear();
        self.quiet(step, about_s);
    }

    /// Promotes synced servers to voters, all at once.
    pub fn give_votes(&mut self, step: Step, myids: &[MyId], about_s: u16) {
        for myid in myids {
            self.members.insert(*myid, Place { cell: Cell::Follower, votes: true });
        }
        self.quiet(step, about_s);
    }

    /// Demotes voters, all at once. If one was the leader, another is elected.
    pub fn take_votes(&mut self, step: Step, myids: &[MyId], about_s: u16) {
        let led = myids.iter().any(|myid| self.leads(*myid));
        for (_, place) in self.members.iter_mut().filter(|(myid, _)| myids.contains(myid)) {
            place.votes = false;
            place.cell = if place.cell == Cell::Leader { Cell::Follower } else { place.cell };
        }
        if led {
            self.elect();
        }
        self.quiet(step, about_s);
    }

    /// Drops a member that is already gone, without adding a step.
    pub fn forget(&mut self, myid: MyId) {
        self.members.remove(&myid);
    }

    /// Stops a server that has no vote.
    pub fn stop(&mut self, step: Step, myid: MyId, about_s: u16) {
        self.members.remove(&myid);
        self.quiet(step, about_s);
    }

    /// Records a write for the most recently added step.
    pub fn writes(&mut self, object: String, lines: Vec<DiffLine>) {
        let step = self.steps.len().saturating_sub(1) as u16;
        self.writes.push(Write { object, step, lines });
    }

    pub fn end(self) -> Rehearsed {
        let after = self.strip();
        Rehearsed { steps: self.steps, writes: self.writes, after }
    }

    fn set(&mut self, myid: MyId, cell: Cell) {
        if let Some(place) = self.members.get_mut(&myid) {
            place.cell = cell;
        }
    }

    fn leads(&self, myid: MyId) -> bool {
        self.members.get(&myid).is_some_and(|place| place.cell == Cell::Leader)
    }

    /// Makes the first following voter the leader. In reality any synced voter can win.
    fn elect(&mut self) {
        if let Some(place) = self.members.values_mut().find(|place| place.votes && place.cell == Cell::Follower) {
            place.cell = Cell::Leader;
        }
    }

    fn strip(&self) -> Strip {
        Strip::counted(self.members.iter().map(|(myid, place)| (*myid, place.votes, place.cell)), self.weights.as_ref())
    }
}
