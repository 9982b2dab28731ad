//! The update strategy of a StatefulSet.

use std::fmt;

/// Decides who replaces the pods of a StatefulSet after its template has changed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum UpdateStrategy {
    /// Kubernetes replaces them by ordinal, and knows nothing of the leader.
    #[default]
    RollingUpdate,
    /// A pod keeps its template until something deletes it.
    OnDelete,
    /// A strategy that Menagerie doesn't know. The name is empty for a workload that isn't a
    /// StatefulSet.
    Other(String),
}

impl UpdateStrategy {
    pub fn from_name(name: &str) -> Self {
        match name {
            "RollingUpdate" => Self::RollingUpdate,
            "OnDelete" => Self::OnDelete,
            other => Self::Other(other.to_owned()),
        }
    }

    pub const fn is_on_delete(&self) -> bool {
        matches!(self, Self::OnDelete)
    }
}

impl fmt::Display for UpdateStrategy {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::RollingUpdate => "RollingUpdate",
            Self::OnDelete => "OnDelete",
            Self::Other(name) => name,
        })
    }
}
