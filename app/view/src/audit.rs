//! The page of the audit log.

use menagerie_model::{
    Timestamp,
    audit::{AuditEvent, ChainStatus},
};
use serde::{Deserialize, Serialize};

/// The value of the `check` parameter that requests verification of the hash chain.
pub const VERIFY_CHAIN: &str = "chain";

/// One page of the audit log, newest first.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct AuditPage {
    /// At most 50.
    pub events: Vec<AuditEvent>,
    /// The `before` cursor for the next page.
    pub next_before: Option<i64>,
    /// Number of matching events.
    pub matched: u32,
    /// The query parameter that is invalid, if any.
    pub invalid_field: Option<String>,
    /// The result of verification, if requested.
    pub chain: Option<ChainStatus>,
    /// Whether the viewer can verify the chain, which requires access to the entire log.
    pub can_check: bool,
    /// Server time when the page was built.
    pub now: Timestamp,
}
