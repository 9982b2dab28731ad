//! The package's two operator topologies.

use serde::{Deserialize, Serialize};
use strum::{EnumIter, EnumString, IntoStaticStr};

/// The number of operator pods. This is unrelated to the size of ensembles.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, EnumString, IntoStaticStr, EnumIter,
)]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case", const_into_str)]
pub enum Topology {
    /// One pod. Nothing is reconciled while it is down.
    Standard,
    /// Three pods: a leader and two standbys.
    HighlyAvailable,
}

impl Topology {
    /// Returns the name of the baseline in the package.
    pub const fn baseline(self) -> &'static str {
        match self {
            Topology::Standard => "zookeeper-operator-standard",
            Topology::HighlyAvailable => "zookeeper-operator-highly-available",
        }
    }

    /// Returns the number of operator pods.
    pub const fn replicas(self) -> u8 {
        match self {
            Topology::Standard => 1,
            Topology::HighlyAvailable => 3,
        }
    }
}
