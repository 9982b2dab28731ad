//! What the last lines of a member's log say of why it does not serve.

use menagerie_model::{MyId, ServerFault};

/// Nothing where no line is known.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LastWords {
    pub fault: Option<ServerFault>,
    /// Servers that it tried to reach in vain, each as it was tried last. One that is down cannot be reached, so that this alone is no fault.
    pub unreached: Vec<Unreached>,
}

/// A server that could not be reached.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unreached {
    pub myid: MyId,
    /// As the list of servers has it.
    pub host: String,
    /// What the name resolved to; `None` where it did not.
    pub address: Option<String>,
}
