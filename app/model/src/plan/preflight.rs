//! The forecast of whether Kubernetes would run new pods.

use serde::{Deserialize, Serialize};

use super::{DiffLine, Guard};
use crate::kubernetes::{node::NodeFit, quantity::Quantity};

/// The cluster state that the checks use.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Preflight {
    /// The pods to delete, in order.
    pub pods: Vec<PodPreflight>,
    /// Kind and name of each missing object that the pod template refers to.
    pub missing: Vec<String>,
    /// The namespace's quotas for resources that pods use.
    pub quotas: Vec<QuotaUsage>,
    /// The Pod Security level that the namespace enforces, and the template fields that violate it.
    pub security: Option<(String, Vec<String>)>,
    /// Whether only Menagerie's recorded operations change the template.
    pub owns_template: bool,
}

/// A pod to delete, and the conditions for recreating it.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct PodPreflight {
    pub pod: String,
    /// The nodes on which it could be scheduled, given its volume.
    pub fit: Option<NodeFit>,
    /// An image that must be pulled, and whether that is because the pull policy is `Always`.
    pub pull: Option<(String, bool)>,
    /// A pod with a lower ordinal that isn't Ready, if Kubernetes creates the pods in order.
    pub waits_for: Option<String>,
    /// The difference between this pod and its replacement.
    pub change: Option<TemplateChange>,
}

/// The difference between the template that a pod was created from and the current one.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct TemplateChange {
    /// The differing lines, as far as they are readable.
    pub lines: Vec<DiffLine>,
    /// The server's image, before and after.
    pub image: Option<(String, String)>,
    /// Whether the volumes or their mount paths differ.
    pub volumes: bool,
}

impl TemplateChange {
    /// The length at which `lines` is cut off.
    pub const MAX_LINES: usize = 60;
}

/// One resource of a ResourceQuota, with quantities in Kubernetes notation.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct QuotaUsage {
    /// The name of the ResourceQuota.
    pub quota: String,
    /// `pods`, `requests.memory` and so on.
    pub resource: String,
    pub used: String,
    pub hard: String,
}

impl QuotaUsage {
    /// Returns whether usage is already above the limit. Only then is a new pod certain to be
    /// refused, because the deleted pod frees what its replacement requests.
    pub fn is_exceeded(&self) -> bool {
        Quantity::parse(&self.used)
            .zip(Quantity::parse(&self.hard))
            .is_some_and(|(used, hard)| used > hard)
    }

    pub fn guard(&self) -> Guard {
        let Self { quota, resource, used, hard } = self.clone();
        Guard::blocks(PreflightFact::QuotaExceeded { quota, resource, used, hard })
    }
}

/// A fact about the pods that will replace deleted ones.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum PreflightFact {
    /// No node could run this pod's replacement.
    #[serde(rename = "NoPlaceFor")]
    PodUnschedulable { pod: String, fit: NodeFit },
    /// The pod template refers to these objects, which don't exist.
    ObjectsMissing { objects: Vec<String> },
    /// Kubernetes only recreates `pod` once all pods with lower ordinals are Ready, and `lower`
    /// isn't.
    LowerPodUnready { pod: String, lower: String },
    /// The image must be pulled, because no node is known to have it or because the pull policy is
    /// `Always`.
    #[serde(rename = "ImageNotThere")]
    ImagePullRequired { image: String, always: bool },
    /// These pods will be recreated from a different template. `image` has the old and new server
    /// image if they differ, `volumes` says whether the data would move, and `owns_template`
    /// whether only Menagerie changes the template.
    OtherTemplate {
        pods: Vec<String>,
        image: Option<(String, String)>,
        volumes: bool,
        #[serde(rename = "ours")]
        owns_template: bool,
    },
    /// A quota is already exceeded, so a new pod would be refused.
    QuotaExceeded { quota: String, resource: String, used: String, hard: String },
    /// These template fields violate the namespace's Pod Security level, so a new pod would be
    /// refused.
    PodSecurity { level: String, fields: Vec<String> },
    /// This claim was expanded, but new claims get the smaller size of the StatefulSet's template.
    VolumeExpanded { claim: String, size: String, template: String },
    /// These pods were resized in place, and come back with the template's resources.
    PodsResized { pods: Vec<String> },
}
