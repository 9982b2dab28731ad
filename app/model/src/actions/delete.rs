//! The facts that guards establish about a deletion.

use serde::{Deserialize, Serialize};

/// A fact about a deletion.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum DeleteFact {
    /// The members belong to several objects, and a deletion only removes one.
    SeveralObjects { objects: Vec<String> },
    /// The data is deleted with the ensemble.
    VolumesDeleted { claims: Vec<String> },
    /// Applications have chroots in the ensemble through these Stackable objects.
    ChrootsLost { objects: Vec<String> },
    #[serde(rename = "VolumesKept")]
    VolumesRetained { claims: Vec<String> },
    /// The data should be retained, but deleting this object deletes the volumes.
    #[serde(rename = "VolumesNotKept")]
    VolumesNotRetained { object: String },
    /// How the ensemble runs, for the one that takes over its volumes.
    LastRun(Box<LastRun>),
}

/// The version and the sizes with which an ensemble ran until its deletion. Each value is written
/// as in the forms, and `None` if unknown.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LastRun {
    pub version: String,
    pub cpu: Option<String>,
    pub memory: Option<String>,
    pub heap_mb: Option<String>,
    /// Also `None` if `jute.maxbuffer` wasn't set.
    pub max_buffer: Option<String>,
    /// The JVM option for the encoding in which the members decoded passwords. Also `None` if that
    /// was the image's.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub encoding_option: Option<String>,
}
