//! The pod lifecycle, as driven by the StatefulSet controller, the kubelet and the operator.

use menagerie_model::actions::adoption::AdoptionStage;

use super::{
    server::{Data, Disk, Pod, Server, Template},
    world::{Owner, World},
};

impl World {
    /// Removes a pod, along with any data that doesn't outlive it.
    pub fn terminate(&mut self, ordinal: usize) {
        let server = &mut self.servers[ordinal];
        server.pod = Pod::Missing;
        server.template = Template::Verified;
        if matches!(server.disk, Disk::Deleting | Disk::InPod) {
            server.data = Data::Empty;
        }
        if server.disk == Disk::Deleting {
            server.disk = Disk::Durable;
        }
    }

    /// Applies the next lifecycle step to a pod. A stuck pod is left alone.
    pub fn reconcile(&self, ordinal: usize) -> Option<Self> {
        let mut next = self.clone();
        let pod = self.servers[ordinal].pod;
        match pod {
            Pod::Terminating => next.terminate(ordinal),
            Pod::Missing if ordinal < self.replicas && self.are_ready(ordinal) => {
                next.start(ordinal)?
            }
            Pod::Missing => return None,
            Pod::Starting => next.servers[ordinal].pod = Pod::Running,
            _ if self.can_scale_away(ordinal) => {
                next.terminate(ordinal);
                next.servers[ordinal].votes &=
                    self.owner != Owner::Pravega || pod != Pod::Running || !self.has_quorum(true);
            }
            _ => return None,
        }
        Some(next)
    }

    /// Removes a pod before its server has given up its vote, as happens if clients stay connected
    /// beyond the grace period.
    pub fn kill(&self, ordinal: usize) -> Option<Self> {
        let runs = self.servers[ordinal].pod == Pod::Running;
        if self.owner != Owner::Pravega || !runs || !self.can_scale_away(ordinal) {
            return None;
        }
        let mut next = self.clone();
        next.terminate(ordinal);
        Some(next)
    }

    /// Deletes the next pod of the owner's rollout, the highest ordinal first.
    pub fn roll_next(&self) -> Option<Self> {
        let mut next = self.clone();
        let is_old = |ordinal: &usize| self.servers[*ordinal].template != self.newest;
        let ordinal = match self.owner {
            _ if self.adoption.is_some() => return None,
            Owner::Menagerie | Owner::Helm => return None,
            Owner::Stackable => (0..self.replicas)
                .rev()
                .find(|index| is_old(index) || !self.servers[*index].is_ready())
                .filter(is_old)?,
            Owner::Pravega | Owner::Plain if self.are_ready(self.replicas) => {
                (0..self.replicas).rev().find(is_old)?
            }
            Owner::Pravega | Owner::Plain => return None,
        };
        if matches!(self.servers[ordinal].pod, Pod::Missing | Pod::Terminating) {
            return None;
        }
        next.terminate(ordinal);
        Some(next)
    }

    /// Sets a new template. The previous one becomes verified if a server has started with it, and
    /// bad otherwise.
    pub fn write_template(&mut self, template: Template) {
        let has_started =
            self.servers.iter().any(|server| server.is_ready() && server.template == Template::New);
        for server in self.servers.iter_mut().filter(|server| server.template == Template::New) {
            server.template = if has_started { Template::Verified } else { Template::Bad };
        }
        self.newest = template;
    }

    /// Marks the newest template as verified once members serve with it and no rollout is pending.
    pub fn verify_template(&mut self) {
        let runs = |ordinal: usize| {
            self.servers[ordinal].pod == Pod::Running
                && self.servers[ordinal].template == Template::New
        };
        let is_verified = if self.owner == Owner::Menagerie {
            (0..self.replicas).any(runs)
        } else {
            (0..self.replicas).all(runs)
        };
        if self.newest == Template::New && is_verified && self.adoption.is_none() {
            self.write_template(Template::Verified);
        }
    }

    fn start(&mut self, ordinal: usize) -> Option<()> {
        let has_quorum = self.has_quorum(true);
        let owner = self.owner;
        let newest = self.newest;
        let server = &mut self.servers[ordinal];
        server.template = newest;
        server.pod =
            if matches!(owner, Owner::Plain | Owner::Helm) { Pod::Starting } else { Pod::Running };
        let refuses_volume =
            self.adoption == Some(AdoptionStage::Begun) && server.data == Data::Empty;
        if newest == Template::Bad || refuses_volume || server.disk == Disk::Lost {
            server.pod = Pod::Stuck;
        } else if owner == Owner::Pravega && (!server.votes || server.data == Data::Empty) {
            // The server requests its vote from the others, which needs a quorum.
            if !has_quorum {
                return None;
            }
            server.votes = true;
        }
        Some(())
    }

    /// Returns whether all lower ordinals are Ready. Always true with parallel pod management.
    fn are_ready(&self, below: usize) -> bool {
        self.is_parallel() || self.servers[..below].iter().all(Server::is_ready)
    }

    /// Returns whether the pod is beyond the replicas and next to terminate. With ordered pod
    /// management, the highest goes first.
    fn can_scale_away(&self, ordinal: usize) -> bool {
        if ordinal < self.replicas {
            return false;
        }
        let are_higher_gone =
            self.servers[ordinal + 1..].iter().all(|server| server.pod == Pod::Missing);
        self.is_parallel() || (self.are_ready(self.replicas) && are_higher_gone)
    }

    const fn is_parallel(&self) -> bool {
        matches!(self.owner, Owner::Menagerie | Owner::Stackable | Owner::Helm)
            || self.adoption.is_some()
    }
}
