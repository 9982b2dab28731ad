//! Known states in which an operator gets stuck or doesn't honour its spec.
//!
//! Each was observed on a real operator (pravega v0.2.15, OpenSaola v1.2.0) or found in its code.
//! The catalogue's messages explain how to recover.

mod blocks;

use serde::{Deserialize, Serialize};

use crate::{Health, kubernetes::pod::PodKey};

/// A known problem with an ensemble's operator. `object` names the affected resource.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, strum::EnumCount)]
#[serde(rename_all = "snake_case")]
pub enum OperatorProblem {
    /// The platform rejects the spec, giving `reason`. The previous spec is still running.
    Refused { object: String, reason: String },
    /// The controller hasn't observed the latest change, so it is down or hung.
    NotObserved { object: String },
    /// The object declares members but has no StatefulSet. Either no operator is running, or the
    /// reason is only in its log.
    NoStatefulSet { object: String },
    /// The operator doesn't apply the declared size to the StatefulSet (pravega: "Znode exists
    /// check failed").
    SizeNotApplied { object: String, declared: u16, replicas: u16 },
    /// The object changed, but its dependents haven't and it reports no reason. The operator is
    /// down or hung.
    #[serde(rename = "nobody_acts")]
    NotReconciled { object: String, change: UnappliedChange },
    /// The operator hasn't created its size record in ZooKeeper yet (`metaRootCreated`). Scaling
    /// would block forever.
    RecordMissing { object: String },
    /// The record of an earlier ensemble of the same name still exists (pravega: "node already
    /// exists"). The operator reports no version and can't scale.
    #[serde(rename = "record_in_the_way")]
    RecordConflict { object: String },
    /// A change isn't applied, and the storage is ephemeral. The operator's record in ZooKeeper was
    /// lost when all pods were gone at once, so it can't scale. The pravega operator still reports
    /// `metaRootCreated`.
    RecordLost {
        object: String,
        declared: u16,
        #[serde(rename = "wanted")]
        replicas: u16,
    },
    /// An image upgrade is under way.
    Upgrading { object: String, to: Option<String> },
    /// An upgrade failed. The operator ignores all changes until the status is fixed.
    UpgradeFailed { object: String, reason: String },
    /// The operator reports an error, quoted in `reason`.
    Failing { object: String, reason: String },
    /// The object is being deleted, but its finalizer doesn't complete.
    DeletionHangs { object: String, finalizer: String },
    /// A restart was requested through the platform's own action, but nothing performs it.
    RestartIgnored { object: String },
    /// The requested package update is impossible. All later changes are ignored until it is
    /// cancelled.
    UpdateStuck { object: String, version: String },
    /// The volumes don't have the declared size, because the change reaches neither the StatefulSet
    /// nor the claims.
    VolumeSizeIgnored {
        declared: String,
        #[serde(rename = "has")]
        actual: String,
    },
    /// The superuser password is the package's public default. `grants_access` is whether it gives
    /// a client superuser access, if that was tested.
    DefaultPassword {
        object: String,
        #[serde(rename = "opens")]
        grants_access: Option<bool>,
    },
    /// The object's package no longer exists. The platform has it cached only until its next
    /// restart.
    PackageGone { object: String, package: String },
    /// The parameters contain a one-off restart trigger, so every change to the object restarts all
    /// members.
    RestartsAtEveryChange { object: String },
    /// The object differs from what its parent declares, for example after a manual edit. The next
    /// change of any kind reverts it.
    #[serde(rename = "edited_below")]
    Drifted {
        object: String,
        #[serde(rename = "above")]
        parent: String,
        fields: Vec<DriftedField>,
    },
    /// The object sets these keys, but the operator appends the same keys, so the operator's values
    /// win.
    SettingsOverridden { object: String, keys: Vec<String> },
    /// The PodDisruptionBudget was created with another value and is never updated.
    BudgetIgnored {
        declared: u16,
        #[serde(rename = "has")]
        actual: String,
    },
    /// The data is stored in the pods. If all are gone at once, a new, empty ensemble replaces the
    /// old one.
    EphemeralData { object: String },
    /// Reconciliation is paused.
    Paused { object: String },
    /// The operator is configured to run no members.
    Stopped { object: String },
}

/// A change to an operator's object that hasn't reached its dependents.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum UnappliedChange {
    /// The declared member count differs from the StatefulSet's.
    Members {
        declared: u16,
        #[serde(rename = "wanted")]
        replicas: u16,
    },
    /// The declared image differs from the StatefulSet's.
    Image {
        declared: String,
        #[serde(rename = "named")]
        actual: String,
    },
    /// These declared pod fields differ from the StatefulSet's template.
    PodTemplate { fields: Vec<PodKey> },
    /// Declared settings are missing from the ConfigMap that members read.
    Settings { config_map: String },
}

/// A field whose value in a dependent object differs from the declared one.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DriftedField {
    /// For example `replicas`.
    pub field: String,
    pub declared: String,
    #[serde(rename = "has")]
    pub actual: String,
}

impl OperatorProblem {
    /// Returns the object that the operator isn't reconciling, if that is the problem.
    pub const fn stalled_object(&self) -> Option<&String> {
        match self {
            OperatorProblem::NotReconciled { object, .. }
            | OperatorProblem::RecordLost { object, .. }
            | OperatorProblem::NotObserved { object }
            | OperatorProblem::NoStatefulSet { object }
            | OperatorProblem::Paused { object } => Some(object),
            _ => None,
        }
    }

    /// Records the result of a login with the default password.
    #[must_use]
    pub fn with_login_result(self, login_succeeded: Option<bool>) -> Self {
        match self {
            OperatorProblem::DefaultPassword { object, .. } => {
                OperatorProblem::DefaultPassword { object, grants_access: login_succeeded }
            }
            other => other,
        }
    }

    /// Returns how many seconds the state can last in normal operation. The pravega operator's
    /// status lags by up to 30 s.
    pub const fn grace_period_s(&self) -> i64 {
        match self {
            OperatorProblem::NotObserved { .. } => 10,
            OperatorProblem::NoStatefulSet { .. }
            | OperatorProblem::Drifted { .. }
            | OperatorProblem::PackageGone { .. } => 15,
            OperatorProblem::SizeNotApplied { .. }
            | OperatorProblem::RecordConflict { .. }
            | OperatorProblem::RecordMissing { .. } => 60,
            OperatorProblem::DeletionHangs { .. } | OperatorProblem::RestartIgnored { .. } => 60,
            // Updating to a package that exists takes a second.
            OperatorProblem::UpdateStuck { .. } => 10,
            OperatorProblem::NotReconciled { .. } | OperatorProblem::RecordLost { .. } => 60,
            _ => 0,
        }
    }

    /// Returns the worst health that this problem alone justifies. Members keep serving regardless
    /// of their operator's state.
    pub const fn severity(&self) -> Health {
        match self {
            OperatorProblem::RecordMissing { .. }
            | OperatorProblem::Upgrading { .. }
            | OperatorProblem::EphemeralData { .. }
            | OperatorProblem::VolumeSizeIgnored { .. }
            | OperatorProblem::RestartsAtEveryChange { .. }
            | OperatorProblem::Drifted { .. }
            | OperatorProblem::SettingsOverridden { .. }
            | OperatorProblem::BudgetIgnored { .. }
            | OperatorProblem::Paused { .. }
            | OperatorProblem::Stopped { .. } => Health::Healthy,
            _ => Health::Degraded,
        }
    }
}
