//! The true state of the modelled ensemble: its servers, their pods and data, and ZooKeeper's
//! replication.
//!
//! The model is minimal, so that every state can be explored.

use menagerie_model::{MyId, actions::adoption::AdoptionStage};

use super::server::{Data, Disk, Pod, Server, Template};

/// The controller that creates and replaces the pods.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Owner {
    /// Kubernetes creates the pods in parallel, and doesn't replace them for a new template.
    Menagerie,
    /// Pods are handled one at a time, and only while all others are Ready. A server requests its
    /// vote at startup and gives it up when it is scaled away.
    Pravega,
    /// Pods are created in parallel. A rollout starts with the highest ordinal, even if others are
    /// down.
    Stackable,
    /// A third-party StatefulSet, whose pods are Ready as soon as their port is open.
    Plain,
    /// Like `Plain`, but deployed by Helm with `OnDelete` and parallel pod management.
    Helm,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct World {
    pub owner: Owner,
    /// Indexed by ordinal.
    pub servers: Vec<Server>,
    /// The voter weights of the committed configuration. Missing entries count as one.
    pub weights: &'static [u64],
    /// Whether servers without data can elect each other, and so start an empty ensemble.
    pub empty_can_elect: bool,
    pub replicas: usize,
    /// The members that Menagerie has made observers.
    pub observers: Vec<MyId>,
    /// The previous size, while the ensemble is deliberately stopped.
    pub stopped: Option<usize>,
    pub newest: Template,
    /// While this is set, pods start in parallel and nothing rolls them.
    pub adoption: Option<AdoptionStage>,
    /// Whether committed data is permanently lost.
    pub has_lost_data: bool,
}

impl World {
    /// Creates a healthy ensemble that can grow to `max_servers`.
    pub fn new(owner: Owner, voters: usize, max_servers: usize) -> Self {
        let disk = Disk::Durable;
        let template = Template::Verified;
        let running =
            Server { pod: Pod::Running, data: Data::Current, disk, votes: true, template };
        let missing = Server { pod: Pod::Missing, data: Data::Empty, disk, votes: false, template };
        let mut servers = vec![running; voters];
        servers.resize(max_servers, missing);
        let empty_can_elect = matches!(owner, Owner::Stackable | Owner::Plain | Owner::Helm);
        Self {
            owner,
            servers,
            weights: &[],
            empty_can_elect,
            replicas: voters,
            observers: Vec::new(),
            stopped: None,
            newest: template,
            adoption: None,
            has_lost_data: false,
        }
    }

    /// Moves all data into the pods.
    pub fn ephemeral(mut self) -> Self {
        self.servers.iter_mut().for_each(|server| server.disk = Disk::InPod);
        self
    }

    pub fn voters(&self) -> usize {
        self.servers.iter().filter(|server| server.votes).count()
    }

    fn total_weight(&self, filter: impl Fn(&Server) -> bool) -> u64 {
        self.servers
            .iter()
            .enumerate()
            .filter(|(_, server)| server.votes && filter(server))
            .map(|(ordinal, _)| self.weights.get(ordinal).copied().unwrap_or(1))
            .sum()
    }

    /// Returns whether the selected servers have more than half of the voting weight.
    pub fn is_majority(&self, filter: impl Fn(&Server) -> bool) -> bool {
        2 * self.total_weight(filter) > self.total_weight(|_| true)
    }

    /// Returns whether the running servers form a quorum.
    pub fn has_quorum(&self, include_terminating: bool) -> bool {
        self.is_majority(|server| {
            let runs = server.pod == Pod::Running
                || (include_terminating && server.pod == Pod::Terminating);
            runs && (self.empty_can_elect || server.data != Data::Empty)
        })
    }

    /// Returns whether all desired servers serve as voters or observers, and no others do.
    pub fn is_healthy(&self) -> bool {
        self.has_quorum(false) && (0..self.servers.len()).all(|ordinal| self.is_as_desired(ordinal))
    }

    fn is_as_desired(&self, ordinal: usize) -> bool {
        let server = &self.servers[ordinal];
        if ordinal >= self.replicas {
            return !server.votes && server.pod == Pod::Missing;
        }
        let has_role = server.votes || self.observers.contains(&myid(ordinal));
        has_role && server.pod == Pod::Running
    }

    /// Simulates ZooKeeper: a quorum elects its most up-to-date member, which syncs every running
    /// server. Clients keep writing, so the others fall behind.
    pub fn settle(mut self) -> Self {
        self.verify_template();
        if self.has_quorum(true) {
            let runs = |server: &Server| matches!(server.pod, Pod::Running | Pod::Terminating);
            let leader_data = self
                .servers
                .iter()
                .filter(|server| server.votes && runs(server))
                .map(|server| server.data)
                .max();
            self.has_lost_data |= leader_data != Some(Data::Current);
            for server in &mut self.servers {
                server.data = match server.data {
                    _ if runs(server) => Data::Current,
                    Data::Current => Data::Stale,
                    data => data,
                };
            }
        }
        self.has_lost_data |= self.servers.iter().all(|server| server.data != Data::Current);
        self
    }
}

pub const fn myid(ordinal: usize) -> MyId {
    ordinal as MyId + 1
}
