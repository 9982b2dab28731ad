//! A change to znodes as the audit records it.

use serde::{Deserialize, Serialize};

use super::{AuditAction, AuditResult};
use crate::{Timestamp, znodes::ZnodePath};

/// A change that was made through Menagerie.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ZnodeChangeRecord {
    /// The number of its audit entry.
    pub number: i64,
    pub at: Timestamp,
    pub actor: String,
    pub action: AuditAction,
    pub path: ZnodePath,
    pub result: AuditResult,
    /// Whether it can be undone, provided that nothing has been written since.
    pub undoable: bool,
    pub undone: bool,
}
