//! The list of the whole fleet's findings.

use menagerie_model::{
    EnsembleName,
    actions::remedy::Remedy,
    ensemble::finding::{Finding, acceptance::Acceptance},
};
use serde::{Deserialize, Serialize};

/// Findings of one kind.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FindingGroup {
    /// The affected ensembles, sorted by name. At most [`MAX_ROWS_PER_KIND`].
    pub rows: Vec<FindingRow>,
    /// Total number of affected ensembles.
    pub ensembles: u32,
}

/// One ensemble's finding.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FindingRow {
    pub ensemble: EnsembleName,
    pub finding: Finding,
    /// Whether the viewer can accept the finding.
    pub can_accept: bool,
    /// Set by the service.
    pub remedies: Vec<Remedy>,
}

pub const MAX_ROWS_PER_KIND: usize = 100;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct FleetFindings {
    /// Worst first, then most common first.
    pub groups: Vec<FindingGroup>,
    /// Each acceptance, with whether the viewer can reopen the finding.
    pub accepted: Vec<(Acceptance, bool)>,
}

/// The form that accepts findings.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct AcceptForm {
    pub kind: String,
    pub reason: String,
    /// Days until the acceptance expires, from 1 to 365.
    pub days: String,
}

/// The input of a rejected [`AcceptForm`], as the URL carries it back. The reason travels with the
/// error.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct RejectedAcceptance {
    /// The kind of the finding.
    pub accept: String,
    pub days: String,
    /// The selected ensembles, separated by commas.
    pub selected: String,
}

impl RejectedAcceptance {
    pub fn new(form: &AcceptForm, selected: &[EnsembleName]) -> Self {
        let selected: Vec<_> = selected.iter().map(EnsembleName::to_string).collect();
        Self { accept: form.kind.clone(), days: form.days.clone(), selected: selected.join(",") }
    }

    pub fn has_selected(&self, name: &str) -> bool {
        self.selected.split(',').any(|selected| selected == name)
    }
}
