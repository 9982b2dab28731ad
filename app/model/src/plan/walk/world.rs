//! The true state of the modelled ensemble: its servers, their pods and data, and ZooKeeper's replication.
//!
//! The model is minimal, so that every state can be explored.

use super::server::{Data, Disk, Pod, Server, Template};
use crate::MyId;

/// The controller that creates and replaces the pods.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Maker {
    /// Kubernetes creates the pods in parallel, and doesn't replace them for a new template.
    Panel,
    /// Pods are handled one at a time, and only while all others are Ready. A server requests its vote at startup and gives it up when it
    /// is scaled away.
    Pravega,
    /// Pods are created in parallel. A rollout starts with the highest ordinal, even if others are down.
    Stackable,
    /// A third-party StatefulSet, whose pods are Ready as soon as their port is open.
    Others,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct World {
    pub maker: Maker,
    /// Indexed by ordinal.
    pub servers: Vec<Server>,
    /// The voter weights of the committed configuration. Missing entries count as one.
    pub weights: &'static [u64],
    /// Whether servers without data can elect each other, and so start an empty ensemble.
    pub founds: bool,
    pub wanted: usize,
    /// The previous size, while the ensemble is deliberately stopped.
    pub stopped: Option<usize>,
    pub newest: Template,
    /// Whether committed data is permanently lost.
    pub has_lost: bool,
}

impl World {
    /// Creates a healthy ensemble that can grow to `max_servers`.
    pub fn of(maker: Maker, voters: usize, places: usize) -> Self {
        let (disk, by) = (Disk::Stays, Template::Proven);
        let server = |ordinal| match ordinal < voters {
            true => Server { pod: Pod::Runs, data: Data::All, disk, votes: true, by },
            false => Server { pod: Pod::Missing, data: Data::Nothing, disk, votes: false, by },
        };
        let founds = matches!(maker, Maker::Stackable | Maker::Others);
        Self {
            maker,
            servers: (0..places).map(server).collect(),
            weights: &[],
            founds,
            wanted: voters,
            stopped: None,
            newest: by,
            has_lost: false,
        }
    }

    /// Moves all data into the pods.
    pub fn in_pods(mut self) -> Self {
        self.servers.iter_mut().for_each(|server| server.disk = Disk::InPod);
        self
    }

    pub fn voters(&self) -> usize {
        self.servers.iter().filter(|server| server.votes).count()
    }

    fn weigh(&self, which: impl Fn(&Server) -> bool) -> u64 {
        let weight = |ordinal: usize| self.weights.get(ordinal).copied().unwrap_or(1);
        self.servers.iter().enumerate().filter(|(_, server)| server.votes && which(server)).map(|(ordinal, _)| weight(ordinal)).sum()
    }

    /// Returns whether the selected servers have more than half of the voting weight.
    pub fn are_enough(&self, which: impl Fn(&Server) -> bool) -> bool {
        2 * self.weigh(which) > self.weigh(|_| true)
    }

    /// Returns whether the running servers form a quorum.
    pub fn holds(&self, yet: bool) -> bool {
        let runs = |server: &Server| server.pod == Pod::Runs || yet && server.pod == Pod::Ending;
        self.are_enough(|server| runs(server) && (self.founds || server.data != Data::Nothing))
    }

    /// Returns whether all desired servers serve and vote, and no others do.
    pub fn is_whole(&self) -> bool {
        let fits = |(ordinal, server): (usize, &Server)| match ordinal < self.wanted {
            true => server.votes && server.pod == Pod::Runs,
            false => !server.votes && server.pod == Pod::Missing,
        };
        self.holds(false) && self.servers.iter().enumerate().all(fits)
    }

    /// Simulates ZooKeeper: a quorum elects its most up-to-date member, which syncs every running server. Clients keep writing, so the
    /// others fall behind.
    pub fn settled(mut self) -> Self {
        self.prove();
        if self.holds(true) {
            let runs = |server: &Server| matches!(server.pod, Pod::Runs | Pod::Ending);
            let most = self.servers.iter().filter(|server| server.votes && runs(server)).map(|server| server.data).max();
            self.has_lost |= most != Some(Data::All);
            for server in &mut self.servers {
                server.data = match server.data {
                    _ if runs(server) => Data::All,
                    Data::All => Data::Old,
                    data => data,
                };
            }
        }
        self.has_lost |= self.servers.iter().all(|server| server.data != Data::All);
        self
    }
}

pub const fn myid(ordinal: usize) -> MyId {
    ordinal as MyId + 1
}
