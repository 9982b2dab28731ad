//! Three members with their volumes, their start script, and the store of backups.

use super::engine::Operation;

/// How many of the writes before the switch a tree has.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Writes {
    Backup,
    Behind,
    Current,
}

/// A restored tree is in a later epoch, so it wins every election.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Tree {
    pub is_restored: bool,
    pub writes: Writes,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Pod {
    Missing,
    Held,
    Running,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Server {
    pub pod: Pod,
    /// Whether its node can be reached. A pod there keeps its state meanwhile.
    pub is_reachable: bool,
    pub data: Option<Tree>,
    pub staged: Option<Writes>,
    pub set_aside: Option<Writes>,
    /// Whether the volume has the mark of the switch.
    pub has_switched: bool,
}

impl Server {
    pub const EMPTY: Self = Self {
        pod: Pod::Missing,
        is_reachable: true,
        data: None,
        staged: None,
        set_aside: None,
        has_switched: false,
    };
    const CURRENT: Self =
        Self { data: Some(Tree { is_restored: false, writes: Writes::Current }), ..Self::EMPTY };

    pub fn is(&self, pod: Pod) -> bool {
        self.is_reachable && self.pod == pod
    }

    pub fn is_available(&self) -> bool {
        self.is_reachable && self.pod != Pod::Missing
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct World {
    pub servers: [Server; 3],
    /// The keys `hold` and `restored` of the ConfigMap.
    pub is_held: bool,
    pub is_switched: bool,
    pub has_backup: bool,
    /// The most recent data that an operation has saved.
    pub saved: Option<Writes>,
}

impl World {
    pub const fn new(has_backup: bool) -> Self {
        Self {
            servers: [Server { pod: Pod::Running, ..Server::CURRENT }; 3],
            is_held: false,
            is_switched: false,
            has_backup,
            saved: None,
        }
    }

    /// Cuts off the nodes of two members.
    pub const fn without_majority(mut self) -> Self {
        self.servers[0].is_reachable = false;
        self.servers[1].is_reachable = false;
        self
    }

    /// Returns the leader's tree. Members without data don't vote.
    pub fn served(&self) -> Option<Tree> {
        let voters = self
            .servers
            .iter()
            .filter(|server| server.is(Pod::Running))
            .filter_map(|server| server.data);
        if voters.clone().count() >= 2 { voters.max() } else { None }
    }

    pub fn stored(&self) -> Option<Writes> {
        self.saved.max(self.has_backup.then_some(Writes::Backup))
    }

    /// Returns the most recent copy in the store or on a volume that isn't `excluded`.
    pub fn best_copy(&self, excluded: [bool; 3]) -> Option<Writes> {
        let volumes = self.servers.iter().zip(excluded).filter(|(_, is_excluded)| !is_excluded);
        volumes
            .map(|(server, _)| server.data.map(|tree| tree.writes).max(server.set_aside))
            .max()
            .flatten()
            .max(self.stored())
    }

    /// Lets a quorum sync every running server. Clients of the earlier data keep writing, so all
    /// other copies fall behind.
    pub fn settle(&mut self) {
        let Some(mut served) = self.served() else { return };
        if !served.is_restored {
            served.writes = Writes::Current;
            self.saved = self.saved.map(|writes| writes.min(Writes::Behind));
            for tree in self.servers.iter_mut().filter_map(|server| server.data.as_mut()) {
                tree.writes = tree.writes.min(Writes::Behind);
            }
        }
        for server in self.servers.iter_mut().filter(|server| server.is(Pod::Running)) {
            server.data = Some(served);
        }
    }

    /// Runs the start script of a pod that is new or waiting.
    pub fn starts(&self, keeps_missed_volumes: bool) -> Vec<Self> {
        self.change_each(|mut server| {
            if !server.is(Pod::Missing) && (self.is_held || !server.is(Pod::Held)) {
                return None;
            }
            if self.is_switched
                && !server.has_switched
                && (server.staged.is_some() || !keeps_missed_volumes)
            {
                server.set_aside = server.data.map(|tree| tree.writes);
                server.data = server.staged.take().map(|writes| Tree { is_restored: true, writes });
                server.has_switched = true;
            }
            Some(Server { pod: if self.is_held { Pod::Held } else { Pod::Running }, ..server })
        })
    }

    /// Brings back a lost node.
    pub fn returns(&self) -> Vec<Self> {
        self.change_each(|server| {
            (!server.is_reachable).then_some(Server { is_reachable: true, ..server })
        })
    }

    pub fn faults(&self, operation: Option<Operation>) -> Vec<Self> {
        let node_lost = self.change_each(|server| {
            server.is_reachable.then_some(Server { is_reachable: false, ..server })
        });
        let pod_deleted = self.change_each(|server| {
            server.is_available().then_some(Server { pod: Pod::Missing, ..server })
        });
        let volume_lost = self.change_each(|server| server.data.map(|_| Server::EMPTY));
        // A kubelet can start a new pod with the ConfigMap as it was a moment ago.
        let is_holding = self.is_held && operation.is_some_and(|operation| operation.is_holding());
        let hold_missed = self.change_each(|server| {
            (is_holding && server.is(Pod::Missing))
                .then_some(Server { pod: Pod::Running, ..server })
        });
        // As from a snapshot of the volume.
        let old_volume_back = self
            .change_each(|_| (self.is_switched && operation.is_none()).then_some(Server::CURRENT));
        [node_lost, pod_deleted, volume_lost, hold_missed, old_volume_back].concat()
    }

    /// Returns one world for each server that `change` applies to.
    fn change_each(&self, change: impl Fn(Server) -> Option<Server>) -> Vec<Self> {
        let changed = (0..self.servers.len())
            .filter_map(|ordinal| Some(self.with_server(ordinal, change(self.servers[ordinal])?)));
        changed.collect()
    }

    pub const fn with_server(mut self, ordinal: usize, server: Server) -> Self {
        self.servers[ordinal] = server;
        self
    }
}
