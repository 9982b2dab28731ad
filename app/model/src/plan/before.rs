//! Checks, before a pod is deleted, that Kubernetes can recreate it.
//!
//! The checks use freshly read data. Anything that couldn't be read is unknown and doesn't block.

use super::{DiffLine, Guard, GuardFact};
use crate::kubernetes::{node::NodeFit, quantity::Quantity};

/// The cluster state that the checks use.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Before {
    /// The pods to delete, in order.
    pub pods: Vec<Comeback>,
    /// Kind and name of each missing object that the pod template refers to.
    pub missing: Vec<String>,
    /// The namespace's quotas for resources that pods use.
    pub quotas: Vec<QuotaUse>,
    /// The Pod Security level that the namespace enforces, and the template fields that violate it.
    pub security: Option<(String, Vec<String>)>,
    /// Whether only Menagerie's recorded operations change the template.
    pub is_ours: bool,
}

/// A pod to delete, and the conditions for recreating it.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Comeback {
    pub pod: String,
    /// The nodes on which it could be scheduled, given its volume.
    pub fit: Option<NodeFit>,
    /// An image that must be pulled, and whether that is because the pull policy is `Always`.
    pub pull: Option<(String, bool)>,
    /// A pod with a lower ordinal that isn't Ready, if Kubernetes creates the pods in order.
    pub behind: Option<String>,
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

/// One resource of a ResourceQuota, with quantities in Kubernetes notation.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct QuotaUse {
    /// The name of the ResourceQuota.
    pub quota: String,
    /// `pods`, `requests.memory` and so on.
    pub resource: String,
    pub used: String,
    pub hard: String,
}

/// Returns the blockers and warnings for recreating the pods.
pub fn guards(before: &Before) -> Vec<Guard> {
    let missing = (!before.missing.is_empty()).then(|| Guard::blocks(GuardFact::ObjectsMissing { objects: before.missing.clone() }));
    let security = before.security.as_ref().filter(|(_, fields)| !fields.is_empty());
    let security = security.map(|(level, fields)| Guard::blocks(GuardFact::PodSecurity { level: level.clone(), fields: fields.clone() }));
    let quotas = before.quotas.iter().filter(|quota| quota.is_exceeded()).map(QuotaUse::guard);
    let waiting = before.pods.iter().filter_map(|pod| {
        let lower = pod.behind.clone()?;
        Some(Guard::blocks(GuardFact::LowerPodUnready { pod: pod.pod.clone(), lower }))
    });
    let all = missing.into_iter().chain(security).chain(quotas).chain(before.pods.iter().filter_map(placed)).chain(waiting);
    all.chain(pulls(before)).chain(other_templates(before)).collect()
}

fn placed(pod: &Comeback) -> Option<Guard> {
    let fit = pod.fit.as_ref().filter(|fit| fit.fit == 0)?;
    let fact = GuardFact::NoPlaceFor { pod: pod.pod.clone(), fit: fit.clone() };
    Some(if fit.may_grow { Guard::warns(fact) } else { Guard::blocks(fact) })
}

fn pulls(before: &Before) -> Vec<Guard> {
    let mut images: Vec<&(String, bool)> = before.pods.iter().filter_map(|pod| pod.pull.as_ref()).collect();
    images.sort_unstable();
    images.dedup();
    images.into_iter().map(|(image, always)| Guard::warns(GuardFact::ImageNotThere { image: image.clone(), always: *always })).collect()
}

/// Returns one guard for each group of pods with the same template change.
///
/// If others manage the template, a new image or different volumes block: rolling them out is their decision, and must not be a side effect
/// of a restart.
fn other_templates(before: &Before) -> Vec<Guard> {
    let mut guards: Vec<Guard> = Vec::new();
    for pod in &before.pods {
        let Some(TemplateChange { image, volumes, .. }) = &pod.change else { continue };
        let same = |guard: &mut Guard| match &mut guard.fact {
            GuardFact::OtherTemplate { pods, image: known, volumes: moved, .. } if known == image && moved == volumes => {
                pods.push(pod.pod.clone());
                true
            }
            _ => false,
        };
        if !guards.iter_mut().any(same) {
            let fact =
                GuardFact::OtherTemplate { pods: vec![pod.pod.clone()], image: image.clone(), volumes: *volumes, ours: before.is_ours };
            let matters = image.is_some() || *volumes;
            guards.push(if matters && !before.is_ours { Guard::blocks(fact) } else { Guard::warns(fact) });
        }
    }
    guards
}

impl QuotaUse {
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
