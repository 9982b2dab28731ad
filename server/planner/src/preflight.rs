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
    let mut guards = Vec::new();
    if !preflight.missing.is_empty() {
        guards.push(Guard::blocks(PreflightFact::ObjectsMissing {
            objects: preflight.missing.clone(),
        }));
    }
    if let Some((level, fields)) = preflight.security.clone()
        && !fields.is_empty()
    {
        guards.push(Guard::blocks(PreflightFact::PodSecurity { level, fields }));
    }
    guards
        .extend(preflight.quotas.iter().filter(|quota| quota.is_exceeded()).map(QuotaUsage::guard));
    guards.extend(preflight.pods.iter().filter_map(check_schedulable));
    for pod in &preflight.pods {
        if let Some(lower) = pod.waits_for.clone() {
            guards.push(Guard::blocks(PreflightFact::LowerPodUnready {
                pod: pod.pod.clone(),
                lower,
            }));
        }
    }
    guards.extend(check_image_pulls(preflight));
    guards.extend(check_template_changes(preflight));
    guards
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
        let group = guards.iter_mut().find_map(|guard| match &mut guard.fact {
            GuardFact::Preflight(PreflightFact::OtherTemplate {
                pods,
                image: other_image,
                volumes: other_volumes,
                ..
            }) if other_image == image && other_volumes == volumes => Some(pods),
            _ => None,
        });
        if let Some(pods) = group {
            pods.push(pod.pod.clone());
        } else {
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
