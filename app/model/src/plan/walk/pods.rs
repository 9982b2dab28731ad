//! The pod lifecycle, as driven by the StatefulSet controller, the kubelet and the operator.

use super::{
    server::{Data, Disk, Pod, Server, Template},
    world::{Maker, World},
};

impl World {
    /// Removes a pod, along with any data that doesn't outlive it.
    pub fn end(&mut self, ordinal: usize) {
        let server = &mut self.servers[ordinal];
        (server.pod, server.by) = (Pod::Missing, Template::Proven);
        if matches!(server.disk, Disk::Goes | Disk::InPod) {
            server.data = Data::Nothing;
        }
        if server.disk == Disk::Goes {
            server.disk = Disk::Stays;
        }
    }

    /// Applies the next lifecycle step to a pod. A stuck pod is left alone.
    pub fn tended(&self, ordinal: usize) -> Option<Self> {
        let (mut next, pod) = (self.clone(), self.servers[ordinal].pod);
        match pod {
            Pod::Ending => next.end(ordinal),
            Pod::Missing if ordinal < self.wanted && self.are_ready(ordinal) => next.start(ordinal)?,
            Pod::Missing => return None,
            Pod::Starts => next.servers[ordinal].pod = Pod::Runs,
            _ if self.may_go(ordinal) => {
                next.end(ordinal);
                next.servers[ordinal].votes &= self.maker != Maker::Pravega || pod != Pod::Runs || !self.holds(true);
            }
            _ => return None,
        }
        Some(next)
    }

    /// Removes a pod before its server has given up its vote, as happens if clients stay connected beyond the grace period.
    pub fn killed(&self, ordinal: usize) -> Option<Self> {
        let mut next = self.clone();
        next.end(ordinal);
        (self.maker == Maker::Pravega && self.servers[ordinal].pod == Pod::Runs && self.may_go(ordinal)).then_some(next)
    }

    /// Deletes the next pod of the owner's rollout, the highest ordinal first.
    pub fn rolled(&self) -> Option<Self> {
        let mut next = self.clone();
        let is_old = |ordinal: &usize| self.servers[*ordinal].by != self.newest;
        let ordinal = match self.maker {
            Maker::Panel => return None,
            Maker::Stackable => (0..self.wanted).rev().find(|at| is_old(at) || !self.servers[*at].is_ready()).filter(is_old)?,
            Maker::Pravega | Maker::Others => (0..self.wanted).rev().find(is_old).filter(|_| self.are_ready(self.wanted))?,
        };
        next.end(ordinal);
        (!matches!(self.servers[ordinal].pod, Pod::Missing | Pod::Ending)).then_some(next)
    }

    /// Sets a new template. The previous one becomes verified if a member serves with it, and bad otherwise.
    pub fn write(&mut self, template: Template) {
        let has_served = self.servers.iter().any(|server| server.pod == Pod::Runs && server.by == Template::New);
        for server in self.servers.iter_mut().filter(|server| server.by == Template::New) {
            server.by = if has_served { Template::Proven } else { Template::Bad };
        }
        self.newest = template;
    }

    /// Marks the newest template as verified once members serve with it and no rollout is pending.
    pub fn prove(&mut self) {
        let runs = |ordinal: usize| self.servers[ordinal].pod == Pod::Runs && self.servers[ordinal].by == Template::New;
        let is_proven = if self.maker == Maker::Panel { (0..self.wanted).any(runs) } else { (0..self.wanted).all(runs) };
        if self.newest == Template::New && is_proven {
            self.write(Template::Proven);
        }
    }

    fn start(&mut self, ordinal: usize) -> Option<()> {
        let holds = self.holds(true);
        let (maker, newest, server) = (self.maker, self.newest, &mut self.servers[ordinal]);
        (server.by, server.pod) = (newest, if maker == Maker::Others { Pod::Starts } else { Pod::Runs });
        if newest == Template::Bad || server.disk == Disk::Lost {
            server.pod = Pod::Stuck;
        } else if maker == Maker::Pravega && (!server.votes || server.data == Data::Nothing) {
            // The server requests its vote from the others, which needs a quorum.
            server.votes = holds.then_some(true)?;
        }
        Some(())
    }

    /// Returns whether all lower ordinals are Ready. Always true with parallel pod management.
    fn are_ready(&self, below: usize) -> bool {
        self.has_no_order() || self.servers[..below].iter().all(Server::is_ready)
    }

    /// Returns whether the pod is beyond the replicas and next to terminate. With ordered pod management, the highest goes first.
    fn may_go(&self, ordinal: usize) -> bool {
        let are_gone = || self.servers[ordinal + 1..].iter().all(|server| server.pod == Pod::Missing);
        ordinal >= self.wanted && (self.has_no_order() || self.are_ready(self.wanted) && are_gone())
    }

    const fn has_no_order(&self) -> bool {
        matches!(self.maker, Maker::Panel | Maker::Stackable)
    }
}
