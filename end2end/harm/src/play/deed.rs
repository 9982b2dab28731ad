//! The actions that the test can request, and their REST requests.

use serde_json::{Value, json};

use super::Player;
use crate::panel::CLUSTER;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Deed {
    Create,
    Restart(&'static str),
    Scale(u16),
    /// Sets `maxClientCnxns`.
    Configure(u16),
    /// Sets the heap size in MB, through the pod template.
    Heap(u16),
    Upgrade(&'static str),
    Repair,
    /// Replaces the lost member with this `myid`.
    Replace(usize),
    Stop,
    Start,
    Delete {
        volumes: bool,
    },
}

impl Deed {
    /// Returns the action's name, which is also its REST path segment, except for `Create`.
    pub const fn word(self) -> &'static str {
        match self {
            Self::Create => "create",
            Self::Restart(_) => "restart",
            Self::Scale(_) => "scale",
            Self::Configure(_) => "configure",
            Self::Heap(_) => "pod-template",
            Self::Upgrade(_) => "upgrade",
            Self::Repair => "repair",
            Self::Replace(_) => "replace",
            Self::Stop => "stop",
            Self::Start => "start",
            Self::Delete { .. } => "delete",
        }
    }

    pub fn path(self, player: &Player) -> String {
        let ensemble = player.path();
        if self == Self::Create { "/ensembles".into() } else { format!("{ensemble}/{}", self.word()) }
    }

    pub fn body(self, player: &Player) -> Value {
        match self {
            Self::Create => json!({
                "driver": player.kind.driver(), "cluster": CLUSTER, "namespace": player.namespace, "name": "zk", "members": 3,
                "version": player.kind.first_version(), "cpu": "20m", "memory": "384Mi", "heapMb": 96, "storage": "100Mi",
            }),
            Self::Restart(by) => json!({ "by": by }),
            Self::Scale(members) => json!({ "members": members }),
            Self::Configure(connections) => json!({ "settings": { "maxClientCnxns": connections.to_string() } }),
            Self::Heap(mb) => json!({ "fields": { "heapMb": mb.to_string() } }),
            Self::Upgrade(version) => json!({ "version": version }),
            Self::Repair | Self::Stop | Self::Start => json!({}),
            Self::Replace(member) => json!({ "member": member }),
            Self::Delete { volumes } => json!({ "volumes": volumes }),
        }
    }
}

impl Player {
    /// Returns the ensemble's REST path.
    pub fn path(&self) -> String {
        format!("/ensembles/{CLUSTER}/{}/zk", self.namespace)
    }
}
