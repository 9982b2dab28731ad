//! What breaks, or is done past this panel, and costs an ensemble that is well neither its data nor its quorum.

use super::{
    server::{Data, Disk, Pod, Template},
    world::{Maker, World},
};

impl World {
    /// A node is drained, as far as the budget allows: all others run.
    pub fn drained(&self, ordinal: usize) -> Option<Self> {
        let others_run = (0..self.wanted).all(|other| self.servers[other].pod == Pod::Runs);
        let mut gone = self.clone();
        gone.end(ordinal);
        let mut next = self.clone();
        next.servers[ordinal].pod = Pod::Ending;
        // What lies in a lone pod is lost by the drain alone.
        let is_kept = self.servers[ordinal].disk == Disk::Stays || gone.holds(false);
        (ordinal < self.wanted && others_run && is_kept && gone.bears_replacing()).then_some(next)
    }

    /// A node is gone, and the volume with it. What keeps its data in the pod is made anew elsewhere.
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

    /// Somebody deletes the claim of its volume, which is gone as soon as no pod uses it. That matters where all pods may end at once, as by a stop, and
    /// none is allowed before members have served by the newest template.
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

    /// Somebody writes one member fewer, past this panel. An operator goes no further down than it can.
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

    /// Whether the quorum stays although somebody goes on replacing pods by a newer template.
    fn bears_replacing(&self) -> bool {
        self.rolled().is_none_or(|next| next.holds(false))
    }
}
