//! Checks, before a pod is deleted, that Kubernetes can recreate it.
//!
//! The checks use freshly read data. Anything that couldn't be read is unknown and doesn't block.
//!
//! # Invariants
//!
//! - A restart that would change the ZooKeeper version is announced as an upgrade.

use menagerie_model::plan::{
    Guard, GuardFact,
    preflight::{PodPreflight, Preflight, PreflightFact, QuotaUsage, TemplateChange},
};

/// Returns the blockers and warnings for recreating the pods.
pub fn guards(preflight: &Preflight) -> Vec<Guard> {
    let missing = (!preflight.missing.is_empty()).then(|| {
        Guard::blocks(PreflightFact::ObjectsMissing { objects: preflight.missing.clone() })
    });
    let security = preflight.security.as_ref().filter(|(_, fields)| !fields.is_empty());
    let security = security.map(|(level, fields)| {
        Guard::blocks(PreflightFact::PodSecurity { level: level.clone(), fields: fields.clone() })
    });
    let quotas = preflight.quotas.iter().filter(|quota| quota.is_exceeded()).map(QuotaUsage::guard);
    let waiting = preflight.pods.iter().filter_map(|pod| {
        let lower = pod.waits_for.clone()?;
        Some(Guard::blocks(PreflightFact::LowerPodUnready { pod: pod.pod.clone(), lower }))
    });
    let all = missing
        .into_iter()
        .chain(security)
        .chain(quotas)
        .chain(preflight.pods.iter().filter_map(check_schedulable))
        .chain(waiting);
    all.chain(check_image_pulls(preflight)).chain(check_template_changes(preflight)).collect()
}

fn check_schedulable(pod: &PodPreflight) -> Option<Guard> {
    let fit = pod.fit.as_ref().filter(|fit| fit.fit == 0)?;
    let fact = GuardFact::Preflight(PreflightFact::PodUnschedulable {
        pod: pod.pod.clone(),
        fit: fit.clone(),
    });
    Some(if fit.may_grow { Guard::warns(fact) } else { Guard::blocks(fact) })
}

fn check_image_pulls(preflight: &Preflight) -> Vec<Guard> {
    let mut images: Vec<&(String, bool)> =
        preflight.pods.iter().filter_map(|pod| pod.pull.as_ref()).collect();
    images.sort_unstable();
    images.dedup();
    images
        .into_iter()
        .map(|(image, always)| {
            Guard::warns(PreflightFact::ImagePullRequired { image: image.clone(), always: *always })
        })
        .collect()
}

/// Returns one guard for each group of pods with the same template change.
///
/// If others manage the template, a new image or different volumes block: rolling them out is their
/// decision, and must not be a side effect of a restart.
fn check_template_changes(preflight: &Preflight) -> Vec<Guard> {
    let mut guards: Vec<Guard> = Vec::new();
    for pod in &preflight.pods {
        let Some(TemplateChange { image, volumes, .. }) = &pod.change else { continue };
        let try_merge = |guard: &mut Guard| match &mut guard.fact {
            GuardFact::Preflight(PreflightFact::OtherTemplate {
                pods,
                image: other_image,
                volumes: other_volumes,
                ..
            }) if other_image == image && other_volumes == volumes => {
                pods.push(pod.pod.clone());
                true
            }
            _ => false,
        };
        if !guards.iter_mut().any(try_merge) {
            let fact = GuardFact::Preflight(PreflightFact::OtherTemplate {
                pods: vec![pod.pod.clone()],
                image: image.clone(),
                volumes: *volumes,
                owns_template: preflight.owns_template,
            });
            let is_significant = image.is_some() || *volumes;
            guards.push(if is_significant && !preflight.owns_template {
                Guard::blocks(fact)
            } else {
                Guard::warns(fact)
            });
        }
    }
    guards
}

#[cfg(test)]
mod tests;
