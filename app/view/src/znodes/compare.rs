//! A paginated comparison of two subtrees.

use menagerie_model::{
    EnsembleName, Timestamp, self_service::policy::PolicyDecision, znodes::ZnodePath,
};
use serde::{Deserialize, Serialize};

use crate::znodes::reason::ReasonPrompt;

/// The query parameters of the comparison page.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct CompareQuery {
    /// The subtree in this ensemble. Empty for the root.
    pub path: String,
    /// The other ensemble as `cluster/namespace/name`; empty for the same.
    pub with: String,
    /// The subtree in the other ensemble. Empty for the same path.
    pub other: String,
    /// The path after which to continue, relative to both subtrees.
    pub after: String,
}

/// One page of a comparison.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ComparePage {
    pub ensemble: EnsembleName,
    /// The subtree in this ensemble.
    pub path: ZnodePath,
    /// The other ensemble.
    pub with: EnsembleName,
    /// The subtree in the other ensemble.
    pub other: ZnodePath,
    /// Ensembles to compare with.
    pub choices: Vec<String>,
    /// The differences, in tree order.
    pub rows: Vec<Difference>,
    /// The number of znodes compared.
    pub read: u64,
    /// The number of branches skipped because an ACL hides them on either side.
    pub denied: u64,
    /// Whether the viewer may write to the other subtree.
    pub can_copy: bool,
    /// `None` without a policy.
    pub policy: Option<PolicyDecision>,
    pub reason_prompt: ReasonPrompt,
    /// The cursor for the next page, or `None` at the end.
    pub next: Option<String>,
    pub read_at: Timestamp,
}

/// A znode that differs between the two subtrees.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Difference {
    /// Empty for the roots of the subtrees.
    pub relative_path: String,
    /// The data size in this subtree, or `None` if the znode is missing.
    pub bytes: Option<u64>,
    /// The data size in the other subtree, or `None` if the znode is missing.
    pub other_bytes: Option<u64>,
}
