//! The preview of importing znodes from a file or a backup.

use menagerie_model::{
    EnsembleName,
    self_service::policy::PolicyDecision,
    znodes::{ZnodePath, change::NoUndo},
};
use serde::{Deserialize, Serialize};

use crate::{
    backups::restore::BringBackQuery,
    znodes::{compare::Difference, reason::ReasonPrompt},
};

/// The data of the import page.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ImportPage {
    pub ensemble: EnsembleName,
    /// The size of the largest file, unpacked.
    pub max_bytes: u64,
    /// The input, with the upload that holds its znodes.
    pub query: BringBackQuery,
    /// Set once there is an upload, unless there is a `problem`.
    pub preview: Option<ImportPreview>,
    /// Why the preview failed.
    pub problem: Option<ImportProblem>,
    pub rejection: Option<ImportRejection>,
}

/// An error as text in the user's language, because the browser can't parse every kind.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ImportProblem {
    pub message: String,
    pub advice: String,
    pub status: u16,
    /// Whether the import was refused for want of an undo.
    pub lacks_undo: bool,
}

/// A rejected form whose response is the page itself, and the input that the query lacks.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ImportRejection {
    pub problem: ImportProblem,
    /// The paths of the ticked rows.
    pub selected: Vec<String>,
    pub without_undo: bool,
    pub reason: String,
    pub start_at: String,
    pub start_zone: String,
    pub emergency: String,
}

/// An upload, compared with the existing znodes.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ImportPreview {
    /// The number of znodes to create.
    pub created: u64,
    /// The number of znodes to overwrite.
    pub replaced: u64,
    /// The number of znodes that already match.
    pub same: u64,
    /// The number of znodes that differ and are left unchanged.
    pub conflicts: u64,
    /// Whether the time ran out. The numbers then cover only the first znodes.
    pub is_partial: bool,
    /// Why the import can't be undone.
    pub no_undo: Option<NoUndo>,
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
