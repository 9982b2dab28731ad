//! Findings over the fleet: what is wrong, how many ensembles have it, and what was accepted until when.

use serde::{Deserialize, Serialize};

use crate::{EnsembleName, Timestamp, ensemble::finding::Finding};

/// A finding that a person accepted: it does not count until then.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Acceptance {
    /// Of which ensemble.
    pub ensemble: EnsembleName,
    /// Its kind, see [`Finding::kind`].
    pub kind: String,
    /// Why.
    pub reason: String,
    /// Who accepted it.
    pub by: String,
    /// Until when.
    pub until: Timestamp,
}

impl Acceptance {
    /// Whether it is about that finding of that ensemble, and still counts.
    pub fn covers(&self, ensemble: &EnsembleName, finding: &Finding, now: Timestamp) -> bool {
        self.until > now && self.kind == finding.kind() && self.ensemble == *ensemble
    }
}

/// Findings of one kind.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FindingGroup {
    /// Ensembles that have it, by name; at most [`LISTED`].
    pub found: Vec<Found>,
    /// All that have it.
    pub ensembles: u32,
}

/// One of them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Found {
    /// Where.
    pub ensemble: EnsembleName,
    /// What.
    pub finding: Finding,
    /// Whether whoever looks may accept it.
    pub can_accept: bool,
}

/// So many ensembles are listed of a kind.
pub const LISTED: usize = 100;

/// The page.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FindingsPage {
    /// The worst first; of equals that which most have.
    pub groups: Vec<FindingGroup>,
    /// What was accepted, each with whether whoever looks may reopen it.
    pub accepted: Vec<(Acceptance, bool)>,
    /// Ensembles that may be seen.
    pub ensembles: u32,
    /// The server's clock when this was made.
    pub now: Timestamp,
}

/// What the form sends that accepts findings.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct AcceptForm {
    /// The kind.
    pub kind: String,
    /// Why.
    pub reason: String,
    /// For so many days: 1 to 365.
    pub days: String,
}
