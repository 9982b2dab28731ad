//! Faults and external changes that a healthy ensemble survives with its data and quorum.

use super::{
    server::{Data, Disk, Pod, Template},
    world::{Owner, World},
};

impl World {
    /// Drains a node, if the PodDisruptionBudget allows it, which requires all other pods to be
    /// running.
    pub fn drain_node(&self, ordinal: usize) -> Option<Self> {
        let others_run = (0..self.replicas).all(|other| self.servers[other].pod == Pod::Running);
        let mut evicted = self.clone();
        evicted.terminate(ordinal);
        let mut next = self.clone();
        next.servers[ordinal].pod = Pod::Terminating;
        // Skip drains that would by themselves destroy the only copy of ephemeral data.
        let keeps_data = self.servers[ordinal].disk == Disk::Durable || evicted.has_quorum(false);
        let is_allowed = ordinal < self.replicas && others_run;
        if !is_allowed || !keeps_data || !evicted.survives_rollout() {
            return None;
        }
        Some(next)
    }

    /// Loses a node together with its volume. A pod with ephemeral data is recreated elsewhere.
    pub fn lose_node(&self, ordinal: usize) -> Option<Self> {
        let mut next = self.clone();
        next.terminate(ordinal);
        let server = &mut next.servers[ordinal];
        server.data = Data::Empty;
        if server.disk != Disk::InPod {
            server.disk = Disk::Lost;
            server.pod = Pod::Stuck;
            server.template = self.servers[ordinal].template;
        }
        self.accept_if_survivable(ordinal, next)
    }

    /// Deletes a claim, whose volume disappears as soon as no pod uses it.
    ///
    /// This only matters if all pods can terminate at once, as in a stop, and a stop requires the
    /// newest template to be verified.
    pub fn delete_claim(&self, ordinal: usize) -> Option<Self> {
        let mut next = self.clone();
        let server = self.servers[ordinal];
        let has_volume = server.disk == Disk::Durable && server.data != Data::Empty;
        next.servers[ordinal].disk = Disk::Deleting;
        if server.pod == Pod::Missing {
            next.terminate(ordinal);
        }
        let mut eventually = next.clone();
        for (index, server) in self.servers.iter().enumerate() {
            if index >= self.replicas || server.pod == Pod::Terminating {
                eventually.terminate(index);
            }
        }
        let may_matter = self.owner == Owner::Menagerie && self.newest == Template::Verified;
        if !may_matter || !has_volume {
            return None;
        }
        eventually.is_majority(|server| server.data != Data::Empty).then_some(next)
    }

    /// Scales down by one outside Menagerie. An operator doesn't go below its minimum.
    pub fn scale_externally(&self) -> Option<Self> {
        let ordinal = self.replicas.checked_sub(1)?;
        let mut next = self.clone();
        next.replicas = ordinal;
        match self.owner {
            Owner::Menagerie => next.terminate(ordinal),
            Owner::Pravega if ordinal >= 3 => {}
            _ => return None,
        }
        self.accept_if_survivable(ordinal, next)
    }

    fn accept_if_survivable(&self, ordinal: usize, next: Self) -> Option<Self> {
        let runs = ordinal < self.replicas && self.servers[ordinal].pod == Pod::Running;
        if !runs || !next.has_quorum(false) || !next.survives_rollout() {
            return None;
        }
        if next.clone().settle().has_lost_data {
            return None;
        }
        Some(next)
    }

    /// Returns whether the quorum survives the next pod deletion of a running rollout.
    fn survives_rollout(&self) -> bool {
        self.roll_next().is_none_or(|next| next.has_quorum(false))
    }
}
