//! Faults and external changes that a healthy ensemble survives with its data and quorum.

use super::{
    server::{Data, Disk, Pod, Template},
    world::{Maker, World},
};

impl World {
    /// Drains a node, if the PodDisruptionBudget allows it, which requires all other pods to be running.
    pub fn drained(&self, ordinal: usize) -> Option<Self> {
        let others_run = (0..self.wanted).all(|other| self.servers[other].pod == Pod::Runs);
        let mut gone = self.clone();
        gone.end(ordinal);
        let mut next = self.clone();
        next.servers[ordinal].pod = Pod::Ending;
        // Skip drains that would by themselves destroy the only copy of ephemeral data.
        let is_kept = self.servers[ordinal].disk == Disk::Stays || gone.holds(false);
        (ordinal < self.wanted && others_run && is_kept && gone.bears_replacing()).then_some(next)
    }

    /// Loses a node together with its volume. A pod with ephemeral data is recreated elsewhere.
    pub fn burnt(&self, ordinal: usize) -> Option<Self> {
        let mut next = self.clone();
        next.end(ordinal);
        let server = &mut next.servers[ordinal];
        server.data = Data::Nothing;
        if server.disk != Disk::InPod {
            (server.disk, server.pod, server.by) = (Disk::Lost, Pod::Stuck, self.servers[ordinal].by);
        }
        self.costs_nothing(ordinal, next)
    }

    /// Deletes a claim, whose volume disappears as soon as no pod uses it.
    ///
    /// This only matters if all pods can terminate at once, as in a stop, and a stop requires the newest template to be verified.
    pub fn unclaimed(&self, ordinal: usize) -> Option<Self> {
        let (mut next, server) = (self.clone(), self.servers[ordinal]);
        let has_volume = server.disk == Disk::Stays && server.data != Data::Nothing;
        next.servers[ordinal].disk = Disk::Goes;
        if server.pod == Pod::Missing {
            next.end(ordinal);
        }
        let mut then = next.clone();
        let ends = |at: &usize| *at >= self.wanted || self.servers[*at].pod == Pod::Ending;
        (0..self.servers.len()).filter(ends).for_each(|at| then.end(at));
        let may_matter = self.maker == Maker::Panel && self.newest == Template::Proven;
        (may_matter && has_volume && then.are_enough(|server| server.data != Data::Nothing)).then_some(next)
    }

    /// Scales down by one outside Menagerie. An operator doesn't go below its minimum.
    pub fn scaled_beside(&self) -> Option<Self> {
        let ordinal = self.wanted.checked_sub(1)?;
        let mut next = self.clone();
        next.wanted = ordinal;
        match self.maker {
            Maker::Panel => next.end(ordinal),
            Maker::Pravega if ordinal >= 3 => {}
            _ => return None,
        }
        self.costs_nothing(ordinal, next)
    }

    fn costs_nothing(&self, ordinal: usize, next: Self) -> Option<Self> {
        let runs = ordinal < self.wanted && self.servers[ordinal].pod == Pod::Runs;
        (runs && next.holds(false) && next.bears_replacing() && !next.clone().settled().has_lost).then_some(next)
    }

    /// Returns whether the quorum survives the next pod deletion of a running rollout.
    fn bears_replacing(&self) -> bool {
        self.rolled().is_none_or(|next| next.holds(false))
    }
}
