//! The overview of the backup storage, with the backups of earlier ensembles.

use crate::checkbox;
use menagerie_model::{EnsembleName, Timestamp, backups::stored::StoreScan};
use serde::{Deserialize, Serialize};

/// The backups of the deleted ensembles of one name.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct EarlierBackups {
    pub name: EnsembleName,
    pub count: u64,
    pub bytes: u64,
    pub newest: Timestamp,
    /// Whether another ensemble has the name now.
    pub is_recreated: bool,
    /// Whether Menagerie can't see the place where the ensemble would run, so that its deletion
    /// isn't proven.
    pub may_still_run: bool,
}

/// The store, as a cluster's administrator sees it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct StoreOverview {
    pub earlier: Vec<EarlierBackups>,
    /// The last scan of each scope, newest first. `None` if the viewer can't scan.
    pub scans: Option<Vec<StoreScan>>,
}

/// The form that deletes the backups of deleted ensembles.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct DeleteEarlierForm {
    /// The number of backups, as confirmation.
    pub count: String,
    /// Whether to delete the assigned backups instead of the others.
    #[serde(with = "checkbox")]
    pub assigned: bool,
    pub reason: String,
}
