//! A modelled ZooKeeper server with its pod, data and storage.

use std::fmt;

/// The state of a server's pod.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Pod {
    Missing,
    /// Marked for deletion by a node drain. The server still responds.
    Terminating,
    /// The server fails to start.
    Stuck,
    /// The port is open, but the server hasn't joined the quorum.
    Starting,
    Running,
}

/// A server's copy of the committed data.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum Data {
    Empty,
    /// Lacks the writes committed while the server was down.
    Stale,
    Current,
}

/// A server's storage.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Disk {
    /// A volume.
    Durable,
    /// A volume whose claim was deleted. It disappears with the pod.
    Deleting,
    /// A volume that was lost with its node. No pod can start on its claim.
    Lost,
    InPod,
}

/// A pod template, classified by whether it works.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Template {
    /// Members have served with it.
    Verified,
    /// It works, but no member has served with it yet.
    New,
    /// No server starts with it.
    Bad,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub struct Server {
    pub pod: Pod,
    pub data: Data,
    pub disk: Disk,
    pub votes: bool,
    /// The template from which the pod was created.
    pub template: Template,
}

impl Server {
    /// Returns whether Kubernetes considers the pod Ready.
    pub const fn is_ready(&self) -> bool {
        matches!(self.pod, Pod::Starting | Pod::Running)
    }
}

/// Leaves out default values to keep traces short.
impl fmt::Debug for Server {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:?} {:?}", self.pod, self.data)?;
        if self.disk != Disk::Durable {
            write!(f, " {:?}", self.disk)?;
        }
        if self.template != Template::Verified {
            write!(f, " by {:?}", self.template)?;
        }
        f.write_str(if self.votes { "" } else { " no vote" })
    }
}
