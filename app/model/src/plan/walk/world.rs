//! What is so, whoever looks: servers with their pods and their data, and what ZooKeeper does about the data. As small as it can be, so that every state
//! is reached.

use super::server::{Data, Disk, Pod, Server, Template};
use crate::MyId;

/// Whoever has the pods made, and replaces them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Maker {
    /// This panel. Kubernetes makes the pods all at once, and replaces none for a new template.
    Panel,
    /// pravega's operator: one pod after the other, each only while all others are Ready. A server asks for its vote as it starts, and gives it up as it
    /// goes for good.
    Pravega,
    /// Stackable's operator: all at once, and for a new template the highest goes first, whoever else is away.
    Stackable,
    /// Nobody that this panel knows: a plain StatefulSet, in which a pod is Ready as soon as its port is open.
    Others,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct World {
    pub maker: Maker,
    /// By ordinal.
    pub servers: Vec<Server>,
    /// What each weighs in a vote, by the committed configuration; one where nothing is said.
    pub weights: &'static [u64],
    /// A server without any data may vote for another one, and so begin anew.
    pub founds: bool,
    /// How many the StatefulSet wants.
    pub wanted: usize,
    /// How many it had, while it is stopped on purpose.
    pub stopped: Option<usize>,
    pub newest: Template,
    /// Something that was committed is gone for good.
    pub has_lost: bool,
}

impl World {
    /// All is well, and `places` servers could be.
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

    /// The same with all data in the pods.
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

    /// Whether these are more than half of the votes.
    pub fn are_enough(&self, which: impl Fn(&Server) -> bool) -> bool {
        2 * self.weigh(which) > self.weigh(|_| true)
    }

    /// Whether those that run have the quorum. Those that are ending run `yet`.
    pub fn holds(&self, yet: bool) -> bool {
        let runs = |server: &Server| server.pod == Pod::Runs || yet && server.pod == Pod::Ending;
        self.are_enough(|server| runs(server) && (self.founds || server.data != Data::Nothing))
    }

    /// Whether all that are wanted serve and vote, and nobody else does.
    pub fn is_whole(&self) -> bool {
        let fits = |(ordinal, server): (usize, &Server)| match ordinal < self.wanted {
            true => server.votes && server.pod == Pod::Runs,
            false => !server.votes && server.pod == Pod::Missing,
        };
        self.holds(false) && self.servers.iter().enumerate().all(fits)
    }

    /// A majority elects whoever among it has most, and fills everybody who runs. Clients write on, so that whoever is away falls behind.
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
