//! Changes the ZooKeeper version: writes the image once, and checks what the new pods report.
//!
//! With Menagerie's layout, each member is restarted in its own step (`restart`). If the pravega
//! operator replaces the pods, `rollout` watches them.

use menagerie_kubernetes::{Cluster, LiveImage, PatchTarget, WriteError};
use menagerie_model::{
    Member,
    actions::{deployment::DeploymentFact, intent::Intent},
    ensemble::member::PodFacts,
    kubernetes::image::may_stand_for,
    operations::{Check, Condition, FailureReason},
    plan::{GuardFact, Step},
};
use menagerie_planner::upgrade::deployed;

use super::{
    conditions::check,
    guard,
    halt::Halt,
    last_known_good,
    run::Run,
    snapshot::{Snapshot, serving_srvr},
    write::{Found, Write},
};

/// The kubelet's reasons for an image pull that it retries forever, or not at all. `ErrImagePull`
/// alone may be transient.
pub(super) const PULL_FAILURES: [&str; 3] =
    ["ImagePullBackOff", "InvalidImageName", "ErrImageNeverPull"];

/// Rechecks the guards and writes the image, unless it is already set.
///
/// Then waits until the controller has seen it, because a pod deleted earlier would come back with
/// the old image.
pub(super) async fn write_image(run: &mut Run<'_>, image: &str) -> Result<(), Halt> {
    let target = patch_target(run, Condition::ImageWritten).await?;
    last_known_good::record(run).await?;
    write(run, &target, image).await?;
    let is_operator_managed = !matches!(target, PatchTarget::StatefulSet(_));
    let now = run.clock.now();
    if is_operator_managed {
        return run.save_checks(vec![check(Condition::ImageWritten, true, image, now)]).await;
    }
    // Admission may have added a digest, or changed the registry.
    let stored = read(run, &target, image)
        .await?
        .template_image
        .filter(|stored| may_stand_for(stored, image));
    let image = stored.as_deref().unwrap_or(image);
    run.wait_until(0, |snapshot| {
        let met =
            snapshot.observed.image.as_deref() == Some(image) && !snapshot.observed.rolling_out;
        let evidence = snapshot.observed.image.clone().unwrap_or_default();
        vec![check(Condition::ImageWritten, met, evidence, snapshot.at)]
    })
    .await
}

/// Checks that the member reports the new version. An upgrade adds this to the restart checks.
pub(super) fn version_reported(snapshot: &Snapshot, member: &Member, version: &str) -> Check {
    let reported = serving_srvr(member).map(|srvr| srvr.version.clone());
    let met = reported.as_deref().is_some_and(|reported| is_same_version(reported, version));
    check(Condition::VersionReported, met, reported.unwrap_or_else(|| "–".to_owned()), snapshot.at)
}

/// Returns whether the pod lacks the upgrade's image. If it was replaced externally before the
/// image was written, it needs a restart despite its new UID.
pub(super) fn runs_another_image(run: &Run<'_>, snapshot: &Snapshot, facts: &PodFacts) -> bool {
    let Intent::Upgrade { image, version } = &run.plan.intent else { return false };
    if run.plan.awaits_deployment() {
        !deployed::has_version(facts.image.as_deref(), version)
    } else {
        !runs_image(snapshot, facts, image)
    }
}

/// Returns whether the pod has this image, or is from the newest template and has what admission
/// made of the image.
pub(super) fn runs_image(snapshot: &Snapshot, facts: &PodFacts, image: &str) -> bool {
    let is_newest =
        facts.revision.is_some() && facts.revision == snapshot.observed.last_known_good.newest;
    facts
        .image
        .as_deref()
        .is_some_and(|actual| actual == image || is_newest && may_stand_for(actual, image))
}

impl Run<'_> {
    /// Fails the operation if a pod can't pull the new image, since waiting won't help. The failure
    /// names the pod and the reason.
    pub fn check_image_pull(&self, snapshot: &Snapshot) -> Result<(), Halt> {
        let Intent::Upgrade { image, .. } = &self.plan.intent else { return Ok(()) };
        let image = match &snapshot.observed.image {
            Some(deployed) if self.plan.awaits_deployment() => deployed,
            _ => image,
        };
        // Until the image is written, the newest pod may be that of an earlier attempt with another
        // registry.
        let is_written = !self.progress.steps[self.step_index..]
            .iter()
            .any(|record| matches!(record.step, Step::WriteImage { .. }));
        let has_image = |facts: &PodFacts| {
            facts.image.as_ref() == Some(image) || is_written && runs_image(snapshot, facts, image)
        };
        let Some((pod, reason)) = find_pull_failure(snapshot, has_image) else { return Ok(()) };
        if self.plan.awaits_deployment() {
            let fact =
                GuardFact::Deployment(DeploymentFact::ImageNotPulled { pod, image: image.clone() });
            return Err(Halt::Failed(FailureReason::GuardFailed { fact }));
        }
        let object = match (&snapshot.observed.size, &snapshot.observed.stateful_set) {
            (Some(size), _) => size.object.clone(),
            (None, Some(set)) => format!("StatefulSet {set}"),
            (None, None) => self.name.name.clone(),
        };
        Err(Halt::Failed(FailureReason::ImageNotPulled {
            driver: snapshot.observed.driver,
            object,
            pod,
            image: image.clone(),
            reason,
        }))
    }
}

fn find_pull_failure(
    snapshot: &Snapshot,
    has_image: impl Fn(&PodFacts) -> bool,
) -> Option<(String, String)> {
    snapshot.status.members.iter().find_map(|member| {
        let facts =
            member.facts.as_deref().filter(|facts| has_image(facts) && !facts.terminating)?;
        let reason =
            facts.reason.as_ref().filter(|reason| PULL_FAILURES.contains(&reason.as_str()))?;
        Some((member.pod.clone(), reason.clone()))
    })
}

/// Compares versions without their suffixes. `srvr` reports the base version, while an offered
/// version may name a build of it.
pub(super) fn is_same_version(reported: &str, version: &str) -> bool {
    without_suffix(reported) == without_suffix(version)
}

fn without_suffix(version: &str) -> &str {
    version.split(['-', ',']).next().unwrap_or_default().trim()
}

/// Waits for the ensemble's objects. A timeout names `awaited`.
pub(super) async fn patch_target(
    run: &mut Run<'_>,
    awaited: Condition,
) -> Result<PatchTarget, Halt> {
    loop {
        if let Some(snapshot) = run.snapshot().await? {
            return PatchTarget::from_ensemble(&snapshot.observed)
                .ok_or(Halt::Failed(FailureReason::EnsembleGone));
        }
        run.check_deadline(awaited)?;
        run.tick().await?;
    }
}

async fn write(run: &mut Run<'_>, target: &PatchTarget, image: &str) -> Result<(), Halt> {
    let Intent::Upgrade { version, .. } = run.plan.intent.clone() else {
        return Err(Halt::Failed(FailureReason::EnsembleGone));
    };
    run.apply(&mut SetImage { target, image, release: version }).await
}

struct SetImage<'a> {
    target: &'a PatchTarget,
    image: &'a str,
    release: String,
}

impl Write for SetImage<'_> {
    type Current = String;

    fn object(&self) -> String {
        self.target.title()
    }

    async fn read(&mut self, run: &mut Run<'_>) -> Result<Found<String>, Halt> {
        let current = read(run, self.target, self.image).await?;
        run.ensure_same_ensemble(&current.uid)?;
        Ok(Found::applied_if(current.is_written, current.resource_version))
    }

    async fn guard(&self, run: &mut Run<'_>) -> Result<(), Halt> {
        guard::recheck(run).await
    }

    async fn patch(
        &self,
        cluster: &Cluster,
        namespace: &str,
        version: String,
    ) -> Result<(), WriteError> {
        cluster.set_image(namespace, self.target, self.image, &self.release, &version, false).await
    }
}

pub(super) async fn read(
    run: &mut Run<'_>,
    target: &PatchTarget,
    image: &str,
) -> Result<LiveImage, Halt> {
    let cluster = run.cluster()?;
    let namespace = run.name.namespace.clone();
    run.with_retry(|| cluster.fetch_image(&namespace, target, image))
        .await?
        .ok_or(Halt::Failed(FailureReason::EnsembleGone))
}

#[cfg(test)]
mod tests {
    use super::is_same_version;

    #[test]
    fn version_comparison_ignores_build_suffix() {
        for (reported, offered, same) in [
            ("3.9.4", "3.9.4", true),
            ("3.9.4", "3.9.4-jre-17", true),
            ("3.9.3", "3.9.4", false),
            ("3.9", "3.9.4", false),
        ] {
            assert_eq!(is_same_version(reported, offered), same, "{reported}, {offered}");
        }
    }
}
