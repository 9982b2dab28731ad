//! An ensemble's clients: their sessions, pods and ephemeral znodes.

use serde::{Deserialize, Serialize};

/// A pod that a client runs in.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClientPod {
    pub namespace: String,
    pub name: String,
    pub node: Option<String>,
    /// The pod's controller, such as `StatefulSet kafka`.
    pub workload: Option<String>,
}
