//! Predicts the effect of losing nodes, zones or pods.

use serde::{Deserialize, Serialize};

use crate::{EnsembleName, QuorumBar};

/// The failures to simulate. Names are separated by commas or spaces.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct WhatIfQuery {
    /// Only in this cluster; empty for all.
    pub cluster: String,
    pub nodes: String,
    pub zones: String,
    /// Pod names, optionally prefixed with `namespace/`.
    pub pods: String,
}

/// The impact of a failure on an ensemble, worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Loss {
    /// Every copy of the data is lost with the pods.
    Data,
    /// The ensemble stops serving.
    Quorum,
    /// The members can't be polled.
    Unknown,
    /// The ensemble keeps serving, with less fault tolerance.
    Margin,
    /// Only observers or members that are already down are lost.
    Nothing,
}

/// An ensemble that would lose members.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AffectedEnsemble {
    pub ensemble: EnsembleName,
    pub loss: Loss,
    /// The pods that would be lost.
    pub pods: Vec<String>,
    /// The members' states after the failure.
    pub after: QuorumBar,
}

/// A node or a zone that hosts members.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FailureDomain {
    pub cluster: String,
    pub name: String,
    pub is_zone: bool,
    /// Only set for nodes.
    pub is_cordoned: bool,
    /// The worst impact of losing this domain.
    pub worst: Loss,
    /// Number of ensembles with that impact.
    pub ensembles: u32,
}

/// The content of the what-if page.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct WhatIfPage {
    /// Worst first. `None` until a failure is selected.
    pub affected: Option<Vec<AffectedEnsemble>>,
    /// The requested names that match no member visible to the viewer.
    pub unmatched: Vec<String>,
    /// The domains to choose from, worst first.
    pub domains: Vec<FailureDomain>,
}
