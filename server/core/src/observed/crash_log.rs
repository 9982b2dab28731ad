//! The reason why a member isn't serving, according to the end of its log.

use menagerie_model::{MyId, ServerFault};

/// The parsed log tail. Empty if no line was recognised.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CrashLog {
    pub fault: Option<ServerFault>,
    /// The last failed connection attempt for each peer. This alone isn't a fault, since the peer may be down.
    pub unreachable: Vec<UnreachablePeer>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnreachablePeer {
    pub myid: MyId,
    /// The host as it appears in the server list.
    pub host: String,
    /// The resolved address; `None` if resolution failed.
    pub address: Option<String>,
}
