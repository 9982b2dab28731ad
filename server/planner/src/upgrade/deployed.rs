//! Upgrades of a StatefulSet that stays with Helm, Argo CD or Flux.
//!
//! Its deployer would undo a patch. So the plan hands out the value to commit, waits for the new
//! template, and then restarts the members.

use menagerie_model::{
    EnsembleStatus, Member,
    actions::deployment::DeploymentFact,
    ensemble::release::parse_version,
    kubernetes::image::{repository, split},
    plan::{DiffLine, Guard, Step, preflight::TemplateChange},
};

use crate::{
    context::PlanContext,
    deployment::{self, DEPLOY_S},
    restart::simulate_matching,
    simulation::QuorumSimulation,
};

/// The label that charts derive from the image.
const VERSION_LABEL: &str = "metadata.labels.app.kubernetes.io/version";

/// Returns the ensemble's image with another tag, or `None` unless a deployer owns it and its tags
/// are ZooKeeper's versions.
pub fn image_for(status: &EnsembleStatus, version: &str) -> Option<String> {
    let image = status
        .image
        .as_deref()
        .filter(|image| deployment::is_deployed(status) && !image.contains('@'))?;
    let (repository, tag) = split(image);
    let is_versioned =
        repository.rsplit('/').next() == Some("zookeeper") && parse_version(release(tag)).is_some();
    is_versioned.then(|| format!("{repository}:{version}"))
}

/// Returns whether the image's tag is this version, with any suffix such as `-debian-12-r21`.
pub fn has_version(image: Option<&str>, version: &str) -> bool {
    image.is_some_and(|image| {
        release(menagerie_model::kubernetes::image::tag(image)) == release(version)
    })
}

/// Lists the fields in which a new template differs by more than the server's tag.
pub fn unplanned_fields(change: &TemplateChange) -> Vec<String> {
    let tags = change
        .image
        .iter()
        .filter(|(before, after)| repository(before) == repository(after))
        .flat_map(|(before, after)| [before, after]);
    let mut fields = Vec::new();
    for DiffLine::Added(line) | DiffLine::Removed(line) | DiffLine::Same(line) in &change.lines {
        let Some((field, value)) = line.split_once(": ") else { continue };
        let is_tag = field.ends_with("].image") && tags.clone().any(|image| image == value);
        if field != VERSION_LABEL && !is_tag {
            fields.push(field.to_owned());
        }
    }
    if change.lines.len() >= TemplateChange::MAX_LINES {
        fields.push("…".to_owned());
    }
    fields
}

pub(crate) fn applies(cx: &PlanContext<'_>) -> bool {
    cx.adoption.is_none() && image_for(cx.status, "").is_some()
}

/// Returns whether a deployed version is waiting for members to restart.
pub(crate) fn has_pending_version(cx: &PlanContext<'_>) -> bool {
    let Some(image) = cx.status.image.as_deref() else { return false };
    let (_, tag) = split(image);
    applies(cx) && !is_complete(cx.status, tag)
}

/// Returns whether the template and all pods have the version. The value may have been deployed
/// before the plan.
pub fn is_complete(status: &EnsembleStatus, version: &str) -> bool {
    has_version(status.image.as_deref(), version)
        && status.members.iter().all(|member| runs_version(member, version))
}

/// Adds the steps, and returns the reminder to deploy the value if that is still to do.
pub(super) fn simulate(
    sim: &mut QuorumSimulation,
    cx: &PlanContext<'_>,
    version: &str,
    image: &str,
) -> Option<Guard> {
    let is_pending = !has_version(cx.status.image.as_deref(), version);
    sim.push(Step::Recheck, 1);
    sim.push(
        Step::AwaitDeployment { version: version.to_owned(), replicas: cx.status.replicas },
        if is_pending { DEPLOY_S } else { 1 },
    );
    if is_pending && let Some(deployer) = cx.status.deployer.as_ref() {
        sim.record_write(
            deployer.to_string(),
            vec![DiffLine::Same("image:".into()), DiffLine::Added(format!("  tag: \"{version}\""))],
        );
    }
    simulate_matching(sim, cx, |member| {
        !(member.state.is_serving() && runs_version(member, version))
    });
    sim.push(Step::Watch { seconds: cx.pace.watch_s }, cx.pace.watch_s);
    is_pending.then(|| Guard::warns(DeploymentFact::AwaitsImage { image: image.to_owned() }))
}

fn runs_version(member: &Member, version: &str) -> bool {
    member.facts.as_ref().is_some_and(|facts| has_version(facts.image.as_deref(), version))
}

fn release(tag: &str) -> &str {
    tag.split_once('-').map_or(tag, |(release, _)| release)
}

#[cfg(test)]
mod tests {
    use menagerie_model::{actions::upgrade::UpgradeFact, plan::GuardFact};

    use super::*;
    use crate::example::{Example, ensemble};

    fn with_template(image: &str) -> Example {
        let mut example = ensemble(3).with_version("3.8.6").deployed_by_helm();
        example.status.image = Some(image.into());
        example
    }

    #[test]
    fn upgrade_needs_on_delete_and_tags_that_are_versions() {
        let blocker = |example: Example| example.upgrade("3.9.4").blocker().cloned();
        let bitnami = || with_template("bitnami/zookeeper:3.8.6-debian-12-r1");
        assert_eq!(blocker(bitnami()), Some(GuardFact::Deployment(DeploymentFact::NeedsOnDelete)));
        assert_eq!(blocker(bitnami().on_delete()), None);
        for image in [
            "confluentinc/cp-zookeeper:7.6.0",
            "apachepulsar/pulsar:3.0.0",
            "zookeeper:latest",
            "zookeeper:3.8.6@sha256:00",
        ] {
            assert!(
                matches!(
                    blocker(with_template(image).on_delete()),
                    Some(GuardFact::Upgrade(UpgradeFact::UpgradeUnsupported { .. }))
                ),
                "{image}"
            );
        }
    }

    #[test]
    fn value_deployed_beforehand_still_restarts_every_member() {
        let plan = with_template("docker.io/library/zookeeper:3.9.4").on_delete().upgrade("3.9.4");
        assert_eq!(plan.blocker(), None);
        assert_eq!(
            plan.steps
                .iter()
                .filter(|planned| matches!(planned.step, Step::RestartMember { .. }))
                .count(),
            3
        );
    }

    #[test]
    fn another_repository_is_unplanned() {
        let fields = |after: &str| {
            let lines =
                [format!("spec.containers[zk].image: {after}"), format!("{VERSION_LABEL}: 3.9.4")];
            unplanned_fields(&TemplateChange {
                lines: lines.map(DiffLine::Added).into(),
                image: Some(("a/zookeeper:3.8.6".into(), after.into())),
                volumes: false,
            })
        };
        assert!(fields("a/zookeeper:3.9.4").is_empty());
        assert_eq!(fields("b/zookeeper:3.9.4"), ["spec.containers[zk].image"]);
    }
}
