//! The forms and the page of a restore or a recovery.

use crate::{backups::page::RestoreRange, checkbox};
use menagerie_model::{
    EnsembleName, MyId, Timestamp, Zxid,
    form_field::InvalidField,
    plan::{GuardFact, Plan},
};
use serde::{Deserialize, Serialize};

use super::input::parse_member;

/// The form of a restore, as typed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct RestorePointForm {
    /// The ensemble that was backed up, as `cluster/namespace/name`. Empty for the one that is
    /// restored.
    pub source: String,
    /// A backup's time, one that the shipped logs cover, or the zxid of the last transaction to
    /// keep.
    pub time: String,
    /// For a zxid that several ensembles of that name have had: the time of any backup of the one
    /// that is meant.
    pub backup: String,
    /// Whether the plan is asked for.
    #[serde(with = "checkbox")]
    pub review: bool,
}

impl RestorePointForm {
    /// Takes the fields of [`Intent::Restore`](crate::plan::Intent::Restore).
    pub fn for_review(source: &EnsembleName, at: Timestamp, zxid: Option<Zxid>) -> Self {
        let (time, backup) = match zxid {
            Some(zxid) => (zxid.to_string(), at.rfc3339()),
            None => (at.rfc3339(), String::new()),
        };
        Self { source: source.to_string(), time, backup, review: true }
    }
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct RestorePage {
    pub name: EnsembleName,
    pub form: RestorePointForm,
    /// The times of the source's backups, newest first.
    pub backups: Vec<Timestamp>,
    pub ranges: Vec<RestoreRange>,
    /// Why the form gives no plan.
    pub error: Option<menagerie_model::error::AppError>,
    /// Shown in place of the form.
    pub blocked_by: Option<GuardFact>,
    pub plan: Option<Plan>,
    pub now: Timestamp,
}

/// The query of the recovery page.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct RecoverQuery {
    /// The IDs of the members whose volumes are given up, separated by commas.
    pub lost: String,
}

impl RecoverQuery {
    pub fn new(lost: &[MyId]) -> Self {
        Self { lost: lost.iter().map(MyId::to_string).collect::<Vec<_>>().join(",") }
    }

    pub fn members(&self) -> Result<Vec<MyId>, InvalidField> {
        self.lost.split(',').map(str::trim).filter(|id| !id.is_empty()).map(parse_member).collect()
    }
}
