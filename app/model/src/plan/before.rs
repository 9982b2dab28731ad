//! What is known, before a pod is deleted, of whether a new one can take its place: judged from what was read just now. What could not be read is not
//! known, and stops nothing.

use super::{DiffLine, Guard, GuardFact};
use crate::kubernetes::{node::NodeFit, quantity::Quantity};

/// What was read.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Before {
    /// Each pod that goes, in that order.
    pub pods: Vec<Comeback>,
    /// What the pod template names and is not there, as kind and name.
    pub missing: Vec<String>,
    /// What quotas of the namespace allow of what pods use.
    pub quotas: Vec<QuotaUse>,
    /// The level of Pod Security that the namespace enforces, and the fields by which the template is against it.
    pub security: Option<(String, Vec<String>)>,
    /// Whether only recorded operations of this panel change the template.
    pub is_ours: bool,
}

/// A pod that goes, and what it needs to come back.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Comeback {
    /// Its name.
    pub pod: String,
    /// Which nodes could take it, with its volume.
    pub fit: Option<NodeFit>,
    /// An image that has to come from its registry, and whether that is because Kubernetes is told to ask it each time.
    pub pull: Option<(String, bool)>,
    /// A pod of a lower number that is not Ready, where Kubernetes makes no higher one before it is.
    pub behind: Option<String>,
    /// What a new pod has otherwise than this one.
    pub change: Option<TemplateChange>,
}

/// How the template by which a pod comes back differs from the one by which it was made.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct TemplateChange {
    /// The lines that differ, as far as they may be read.
    pub lines: Vec<DiffLine>,
    /// The server's image, before and after.
    pub image: Option<(String, String)>,
    /// Whether other volumes are mounted, or elsewhere.
    pub volumes: bool,
}

/// One resource of a quota, as Kubernetes writes it.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct QuotaUse {
    /// The ResourceQuota.
    pub quota: String,
    /// `pods`, `requests.memory` and so on.
    pub resource: String,
    /// What is used.
    pub used: String,
    /// What is allowed.
    pub hard: String,
}

/// What is in the way of a new pod, or should be known first.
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

/// One guard for all pods that change in the same way. Where others change the template, another image or other volumes are their decision, which a
/// restart must not carry out by the way.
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
    /// A pod that goes gives back what its successor asks for, so only what is used beyond the quota already is certain to refuse one.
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
