//! The record that keeps an ensemble's identity when Menagerie recreates its StatefulSet.

use std::time::Duration;

use menagerie_model::{EnsembleName, OperationId, Timestamp, Uid};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Recreation {
    pub operation: OperationId,
    pub ensemble: EnsembleName,
    /// The UID of the ensemble's first StatefulSet, to which its backups, credentials and requests
    /// are bound.
    pub ensemble_uid: Uid,
    /// The creation time of that StatefulSet.
    pub created_at: Timestamp,
    /// The old StatefulSet, until the new one has adopted the pods or the operation has ended.
    pub manifest: Option<serde_json::Value>,
    /// Whether Menagerie may have sent the deletion.
    pub is_deleting: bool,
    /// `None` until the new StatefulSet exists.
    pub new_uid: Option<Uid>,
}

/// How often a replica reads the records while an operation may be recreating a StatefulSet, or
/// after a failure.
pub const REFRESH_INTERVAL: Duration = Duration::from_secs(1);
