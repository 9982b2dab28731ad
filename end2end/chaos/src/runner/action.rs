//! The actions that the test can request, and their REST requests.

use serde_json::{Value, json};

use super::{Kind, Runner};
use crate::replica::CLUSTER;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Action {
    Create,
    Restart(&'static str),
    Scale(u16),
    /// Sets the number of observers.
    Observers(u16),
    /// Sets `maxClientCnxns`. OpenSaola's package lacks it, and gets `autopurge.snapRetainCount`
    /// instead.
    Configure(u16),
    /// Turns the Prometheus provider on or off.
    Metrics(bool),
    /// Sets the heap size in MB, through the pod template.
    Heap(u16),
    /// Expands the volumes to this many MiB.
    ExpandVolumes(u16),
    Upgrade(&'static str),
    Repair,
    Adopt,
    UndoAdoption,
    /// Turns TLS and SASL between members on or off. The plaintext port stays open.
    Security(bool),
    /// Adds a SASL user.
    AddUser,
    /// Gives the super-user a second password.
    RotatePassword,
    /// Ends the super-user's older password.
    RetirePassword,
    /// Replaces the member with this `myid`: a lost one as a remedy, and otherwise one whose data
    /// the test has made to differ.
    Replace(usize),
    /// Restores the ensemble in place, to a second shortly before.
    Restore,
    /// Destroys the volumes of a majority, and recovers from that.
    Recover,
    Stop,
    Start,
    Delete {
        volumes: bool,
    },
}

impl Action {
    /// Returns the action's name, which is also its REST path segment, except for `Create`.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Create => "create",
            Self::Restart(_) => "restart",
            Self::Scale(_) | Self::Observers(_) => "scale",
            Self::Configure(_) | Self::Metrics(_) => "configure",
            Self::Heap(_) => "pod-template",
            Self::ExpandVolumes(_) => "expand-volumes",
            Self::Upgrade(_) => "upgrade",
            Self::Repair => "repair",
            Self::Adopt => "adopt",
            Self::UndoAdoption => "undo-adoption",
            Self::Security(_) | Self::AddUser | Self::RotatePassword | Self::RetirePassword => {
                "security"
            }
            Self::Replace(_) => "replace",
            Self::Restore => "restore",
            Self::Recover => "recover",
            Self::Stop => "stop",
            Self::Start => "start",
            Self::Delete { .. } => "delete",
        }
    }

    /// Returns the name in the statistics and for `--actions`. It tells apart the actions that
    /// share a path.
    pub const fn label(self) -> &'static str {
        match self {
            Self::Observers(_) => "observers",
            Self::Metrics(_) => "metrics",
            Self::AddUser => "add-user",
            Self::RotatePassword => "rotate",
            Self::RetirePassword => "retire",
            _ => self.name(),
        }
    }

    /// Returns how often the action restarts each member at most.
    pub const fn max_rounds(self) -> usize {
        match self {
            Self::Adopt => 2,
            // For the hold and the switch, and once more if a pod has started with an outdated
            // ConfigMap.
            Self::Restore | Self::Recover => 3,
            // Three, and one that completes an interrupted round.
            Self::Security(_) | Self::AddUser | Self::RotatePassword | Self::RetirePassword => 4,
            _ => 1,
        }
    }

    pub fn path(self, runner: &Runner) -> String {
        let ensemble = runner.path();
        if self == Self::Create {
            "/ensembles".into()
        } else {
            format!("{ensemble}/{}", self.name())
        }
    }

    pub fn body(self, runner: &Runner) -> Value {
        match self {
            Self::Create => json!({
                "driver": runner.kind.driver(),
                "cluster": CLUSTER,
                "namespace": runner.namespace,
                "name": "zk",
                "members": 3,
                "version": runner.kind.initial_version(),
                "cpu": "20m",
                "memory": "384Mi",
                "heapMb": 96,
                "storage": "100Mi",
            }),
            Self::Restart(by) => json!({ "by": by }),
            Self::Scale(members) => json!({ "members": members, "observers": runner.observers }),
            Self::Observers(observers) => json!({ "members": runner.size, "observers": observers }),
            Self::Configure(count) if runner.kind == Kind::Saola => {
                json!({ "settings": { "autopurge.snapRetainCount": count.to_string() } })
            }
            Self::Configure(connections) => {
                json!({ "settings": { "maxClientCnxns": connections.to_string() } })
            }
            Self::Metrics(is_on) => {
                json!({
                    "settings": {
                        "metricsProvider.className": if is_on { "prometheus" } else { "default" },
                    },
                })
            }
            Self::Heap(mb) => json!({ "fields": { "heapMb": mb.to_string() } }),
            Self::ExpandVolumes(mib) => json!({ "storage": format!("{mib}Mi") }),
            Self::Upgrade(version) => json!({ "version": version }),
            Self::Security(is_on) => {
                json!({ "tls": if is_on { "menagerie" } else { "off" }, "memberSasl": is_on })
            }
            Self::AddUser => json!({ "addUsers": [format!("app{}", runner.number)] }),
            Self::RotatePassword => json!({ "rotate": ["super"] }),
            Self::RetirePassword => json!({ "retire": ["super"] }),
            Self::Restore => json!({ "time": runner.restore_time.rfc3339() }),
            Self::Repair
            | Self::Adopt
            | Self::UndoAdoption
            | Self::Stop
            | Self::Start
            | Self::Recover => json!({}),
            Self::Replace(member) => json!({ "member": member }),
            Self::Delete { volumes } => json!({ "volumes": volumes }),
        }
    }
}

impl Runner {
    /// Returns the ensemble's REST path.
    pub fn path(&self) -> String {
        format!("/ensembles/{CLUSTER}/{}/zk", self.namespace)
    }
}
