//! The reasons that an operation stops without a user's request.

use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;

use super::{Condition, DataWatermark};
use crate::{
    OperationId,
    ensemble::{driver::DriverKind, operator_problem::OperatorProblem},
    error::AppError,
    plan::GuardFact,
};

/// The reason that an operation failed or paused itself.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr)]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum FailureReason {
    /// Kubernetes refused a request with this message.
    KubernetesRefused {
        message: String,
    },
    /// Another client modified the object after planning.
    Conflict {
        object: String,
    },
    /// ZooKeeper refused a `reconfig`. `error` is the name of its error code.
    ReconfigRefused {
        error: String,
    },
    /// A condition wasn't met in time.
    TimedOut {
        condition: Condition,
        after_s: u32,
    },
    /// A guard no longer passes, so no further change was made.
    GuardFailed {
        fact: GuardFact,
    },
    /// This leader has less data than the ensemble had before the operation removed a pod.
    DataLost {
        pod: String,
        before: DataWatermark,
        after: DataWatermark,
    },
    EnsembleGone,
    /// The operator didn't act before the timeout.
    OwnerIdle {
        #[serde(rename = "trouble")]
        problem: OperatorProblem,
    },
    /// The object is marked for deletion, but the controllers of these finalizers don't remove
    /// them.
    DeletionHangs {
        object: String,
        finalizers: Vec<String>,
    },
    /// Nothing acted on the object's restart trigger. `removed` lists what was cleaned up.
    #[serde(rename = "TriggerUnheard")]
    #[strum(serialize = "trigger_unheard")]
    TriggerIgnored {
        object: String,
        after_s: u32,
        removed: Vec<String>,
    },
    /// No node can run a new pod. The message comes from Kubernetes.
    #[serde(rename = "PodNotPlaced")]
    #[strum(serialize = "pod_not_placed")]
    PodUnschedulable {
        pod: String,
        message: String,
    },
    /// A new pod doesn't have the values that were written.
    PodNotAsWritten {
        pod: String,
        #[serde(rename = "has")]
        actual: String,
    },
    /// A pod can't pull the new image. `reason` comes from Kubernetes. `object` declares the image,
    /// for example `ZookeeperCluster zk-orders`, and `driver` manages that object.
    ImageNotPulled {
        driver: DriverKind,
        object: String,
        pod: String,
        image: String,
        reason: String,
    },
    /// A step of a restore or a recovery failed. Unless `has_switched`, the members have their
    /// earlier data.
    RestoreFailed {
        reason: String,
        has_switched: bool,
    },
    /// A step of a data operation met this error. `None` for those who may not read its paths.
    DataRefused {
        error: Option<Box<AppError>>,
    },
    /// That operation has taken over the znodes that this one was changing.
    Superseded {
        by: OperationId,
    },
}

impl From<AppError> for FailureReason {
    fn from(error: AppError) -> Self {
        match error {
            AppError::Blocked { fact } => Self::GuardFailed { fact: *fact },
            AppError::NoEnsemble { .. } => Self::EnsembleGone,
            error => Self::DataRefused { error: Some(Box::new(error)) },
        }
    }
}

impl FailureReason {
    /// Returns the kind under which the audit records it.
    pub fn audit_kind(&self) -> &'static str {
        match self {
            Self::DataRefused { error: Some(error) } => error.into_str(),
            other => other.into_str(),
        }
    }

    pub(super) fn hide_paths(&mut self) {
        if let Self::DataRefused { error } = self {
            *error = None;
        }
    }
}
