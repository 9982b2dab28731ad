//! The filter of the operation list.

use serde::{Deserialize, Serialize};

/// The filter of the operation list, as typed. The store parses it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct OperationQuery {
    /// The key of a state; empty for all.
    pub state: String,
    /// `cluster/namespace/name`; empty for all.
    pub ensemble: String,
    /// Page number from 1.
    pub page: String,
}
