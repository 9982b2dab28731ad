//! Checks, before a pod is deleted, that Kubernetes can recreate it.
//!
//! The checks use freshly read data. Anything that couldn't be read is unknown and doesn't block.
//!
//! # Invariants
//!
//! - A restart that would change the ZooKeeper version is announced as an upgrade.

use super::{DiffLine, Guard, GuardFact};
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

/// Returns the blockers and warnings for recreating the pods.
pub fn guards(preflight: &Preflight) -> Vec<Guard> {
    let missing = (!preflight.missing.is_empty()).then(|| Guard::blocks(GuardFact::ObjectsMissing { objects: preflight.missing.clone() }));
    let security = preflight.security.as_ref().filter(|(_, fields)| !fields.is_empty());
    let security = security.map(|(level, fields)| Guard::blocks(GuardFact::PodSecurity { level: level.clone(), fields: fields.clone() }));
    let quotas = preflight.quotas.iter().filter(|quota| quota.is_exceeded()).map(QuotaUsage::guard);
    let waiting = preflight.pods.iter().filter_map(|pod| {
        let lower = pod.waits_for.clone()?;
        Some(Guard::blocks(GuardFact::LowerPodUnready { pod: pod.pod.clone(), lower }))
    });
    let all = missing.into_iter().chain(security).chain(quotas).chain(preflight.pods.iter().filter_map(check_schedulable)).chain(waiting);
    all.chain(check_image_pulls(preflight)).chain(check_template_changes(preflight)).collect()
}

fn check_schedulable(pod: &PodPreflight) -> Option<Guard> {
    let fit = pod.fit.as_ref().filter(|fit| fit.fit == 0)?;
    let fact = GuardFact::PodUnschedulable { pod: pod.pod.clone(), fit: fit.clone() };
    Some(if fit.may_grow { Guard::warns(fact) } else { Guard::blocks(fact) })
}

fn check_image_pulls(preflight: &Preflight) -> Vec<Guard> {
    let mut images: Vec<&(String, bool)> = preflight.pods.iter().filter_map(|pod| pod.pull.as_ref()).collect();
    images.sort_unstable();
    images.dedup();
    images.into_iter().map(|(image, always)| Guard::warns(GuardFact::ImagePullRequired { image: image.clone(), always: *always })).collect()
}

/// Returns one guard for each group of pods with the same template change.
///
/// If others manage the template, a new image or different volumes block: rolling them out is their decision, and must not be a side effect
/// of a restart.
fn check_template_changes(preflight: &Preflight) -> Vec<Guard> {
    let mut guards: Vec<Guard> = Vec::new();
    for pod in &preflight.pods {
        let Some(TemplateChange { image, volumes, .. }) = &pod.change else { continue };
        let try_merge = |guard: &mut Guard| match &mut guard.fact {
            GuardFact::OtherTemplate { pods, image: other_image, volumes: other_volumes, .. }
                if other_image == image && other_volumes == volumes =>
            {
                pods.push(pod.pod.clone());
                true
            }
            _ => false,
        };
        if !guards.iter_mut().any(try_merge) {
            let fact = GuardFact::OtherTemplate {
                pods: vec![pod.pod.clone()],
                image: image.clone(),
                volumes: *volumes,
                owns_template: preflight.owns_template,
            };
            let is_significant = image.is_some() || *volumes;
            guards.push(if is_significant && !preflight.owns_template { Guard::blocks(fact) } else { Guard::warns(fact) });
        }
    }
    guards
}

impl QuotaUsage {
    /// Returns whether usage is already above the limit. Only then is a new pod certain to be refused, because the deleted pod frees what
    /// its replacement requests.
    fn is_exceeded(&self) -> bool {
        Quantity::parse(&self.used).zip(Quantity::parse(&self.hard)).is_some_and(|(used, hard)| used > hard)
    }

    fn guard(&self) -> Guard {
        let Self { quota, resource, used, hard } = self.clone();
        Guard::blocks(GuardFact::QuotaExceeded { quota, resource, used, hard })
    }
}

#[cfg(test)]
mod tests;
