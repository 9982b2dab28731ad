//! One server: its pod, its data, and where that lies.

use std::fmt;

/// The pod of a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Pod {
    Missing,
    /// Marked for deletion, by somebody who drains its node; its server answers yet.
    Ending,
    /// Its server does not come up.
    Stuck,
    /// Its port is open, and it has not joined the others.
    Starts,
    Runs,
}

/// What a server has of everything that was committed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum Data {
    Nothing,
    /// What was committed while it was away is missing.
    Old,
    All,
}

/// Where that lies.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Disk {
    /// On a volume.
    Stays,
    /// On a volume whose claim somebody has deleted: it goes with the pod.
    Goes,
    /// On a volume that went with its node, and no pod starts on what is left of it.
    Lost,
    /// In the pod.
    InPod,
}

/// Templates, by what has come of them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Template {
    /// Members serve by it.
    Proven,
    /// They would, and none has yet.
    New,
    /// No server comes up by it.
    Bad,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub struct Server {
    pub pod: Pod,
    pub data: Data,
    pub disk: Disk,
    pub votes: bool,
    /// The template by which its pod was made.
    pub by: Template,
}

impl Server {
    /// As Kubernetes calls it.
    pub const fn is_ready(&self) -> bool {
        matches!(self.pod, Pod::Starts | Pod::Runs)
    }
}

/// In a story only what is not as usual.
impl fmt::Debug for Server {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:?} {:?}", self.pod, self.data)?;
        if self.disk != Disk::Stays {
            write!(f, " {:?}", self.disk)?;
        }
        if self.by != Template::Proven {
            write!(f, " by {:?}", self.by)?;
        }
        f.write_str(if self.votes { "" } else { " no vote" })
    }
}
