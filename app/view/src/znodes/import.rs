//! The preview of importing znodes from a file.

use menagerie_model::{EnsembleName, self_service::policy::PolicyDecision, znodes::ZnodePath};
use serde::{Deserialize, Serialize};

use crate::znodes::{compare::Difference, reason::ReasonPrompt};

/// The data of the import page.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ImportPage {
    pub ensemble: EnsembleName,
    /// The maximum file size.
    pub max_bytes: u64,
    /// Set once a file has been uploaded.
    pub preview: Option<ImportPreview>,
}

/// A parsed file, compared with the existing znodes.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ImportPreview {
    /// The file's lines, which the form submits again.
    pub lines: String,
    /// The destination of the first znode. Empty keeps its path.
    pub to: String,
    /// The ACL entries that replace masked digests, as entered.
    pub acl: String,
    /// Whether to overwrite znodes with different data.
    pub replace: bool,
    /// The number of znodes to create.
    pub created: u64,
    /// The number of znodes to overwrite.
    pub replaced: u64,
    /// The number of znodes that already match.
    pub same: u64,
    /// The number of znodes that differ and are left unchanged.
    pub conflicts: u64,
    /// Parents whose sequence counters are too large to be carried over.
    pub counters_behind: Vec<ZnodePath>,
    /// The first paths of the file that were left out.
    pub skipped: Vec<String>,
    /// The first differences between the file and the existing znodes.
    pub rows: Vec<Difference>,
    /// Whether `rows` has all differences.
    pub is_complete: bool,
    /// `None` without a policy.
    pub policy: Option<PolicyDecision>,
    pub reason_prompt: ReasonPrompt,
}
