//! What would happen if nodes, zones or pods were lost now.

use serde::{Deserialize, Serialize};

use crate::{EnsembleName, Strip};

/// What is lost. Names are parted by commas or spaces.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct WhatIfQuery {
    /// Only in this cluster; empty for all.
    pub cluster: String,
    /// Nodes.
    pub nodes: String,
    /// Zones.
    pub zones: String,
    /// Pods, with `namespace/` or without.
    pub pods: String,
}

/// What it costs an ensemble, the worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Loss {
    /// Every copy of its data goes with the pods.
    Data,
    /// It stops serving.
    Quorum,
    /// Its members can't be polled, so nobody can say.
    Unknown,
    /// It serves, and survives fewer losses than before.
    Margin,
    /// It loses only observers, or members that are out anyway.
    Nothing,
}

/// An ensemble that has members there.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Affected {
    /// Which.
    pub ensemble: EnsembleName,
    /// What it costs.
    pub loss: Loss,
    /// The pods that go.
    pub pods: Vec<String>,
    /// Its members afterwards.
    pub after: Strip,
}

/// A node or a zone with members.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Domain {
    /// Its cluster.
    pub cluster: String,
    /// Its name.
    pub name: String,
    /// Whether it is a zone.
    pub is_zone: bool,
    /// Whether it is a node that is cordoned.
    pub is_cordoned: bool,
    /// The worst that its loss costs.
    pub worst: Loss,
    /// How many ensembles it costs that.
    pub ensembles: u32,
}

/// The page.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct WhatIfPage {
    /// The worst first; nothing while nothing is chosen.
    pub affected: Option<Vec<Affected>>,
    /// Names that have no member which whoever asks may see.
    pub unmatched: Vec<String>,
    /// What can be chosen, the worst first.
    pub domains: Vec<Domain>,
}
