//! References to Kubernetes objects.

use serde::{Deserialize, Serialize};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Presence {
    Present,
    /// The cluster lacks the kind, or has no such object that belongs to the ensemble.
    Missing,
    /// Menagerie lacks permission to read the kind.
    Forbidden,
    Unknown,
}

/// A reference to an object in the ensemble's namespace.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ObjectRef {
    pub api_version: String,
    pub kind: String,
    pub name: String,
}
