//! The facts that guards establish about the nodes that new pods need.

use serde::{Deserialize, Serialize};

use crate::kubernetes::node::NodeFit;

/// A fact about the nodes that new pods need.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum SchedulingFact {
    /// Menagerie lacks permission to read nodes, so a scheduling problem only shows at the first
    /// member.
    NodesNotSeen,
    /// The number of nodes that could run a new pod, and why the others couldn't.
    NodesFit { fit: NodeFit },
    /// Anti-affinity requires a separate node or zone for each member. `available` counts those
    /// nodes or zones, if known.
    #[serde(rename = "PlacesApart")]
    AntiAffinityDomains {
        members: u16,
        #[serde(rename = "places")]
        available: Option<u16>,
        zones: bool,
    },
    /// Like `AntiAffinityDomains` when nodes can't be read. `nodes` counts the nodes on which
    /// members run now.
    #[serde(rename = "MembersApart")]
    AntiAffinityNodes { members: u16, nodes: u16, zones: bool },
}
