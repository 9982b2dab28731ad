//! Changes the ZooKeeper version: writes the image once, and checks what the new pods report.
//!
//! With Menagerie's layout, each member is restarted in its own step (`restart`). If the pravega operator replaces the pods, `rollout`
//! watches them.

use menagerie_kubernetes::{ImagePlace, SeenImage, WriteError};
use menagerie_model::{
    Member,
    ensemble::member::PodFacts,
    operation::{Check, Condition, Trouble},
    plan::Intent,
};

use super::{
    conditions::check,
    guard::{self, Target},
    halt::Halt,
    look::{Look, serving},
    run::Run,
    served,
};

/// The limit on write attempts. Frequent status updates cause conflicts that are unrelated to the image.
const TRIES: usize = 8;
/// The kubelet's reasons for an image pull that it retries forever, or not at all. `ErrImagePull` alone may be transient.
const CANNOT_PULL: [&str; 3] = ["ImagePullBackOff", "InvalidImageName", "ErrImageNeverPull"];

/// Rechecks the guards and writes the image, unless it is already set.
///
/// Then waits until the controller has seen it, because a pod deleted earlier would come back with the old image.
pub(super) async fn write_image(run: &mut Run<'_>, image: &str) -> Result<(), Halt> {
    let place = place(run).await?;
    served::note(run).await?;
    write(run, &place, image).await?;
    let at_owner = matches!(place, ImagePlace::Pravega(_));
    let now = run.services.clock.now();
    if at_owner {
        return run.keep(vec![check(Condition::ImageWritten, true, image, now)]).await;
    }
    run.until(0, |look| {
        let seen = look.observed.image.as_deref() == Some(image) && !look.observed.rolling_out;
        let evidence = look.observed.image.clone().unwrap_or_default();
        vec![check(Condition::ImageWritten, seen, evidence, look.at)]
    })
    .await
}

/// Checks that the member reports the new version. An upgrade adds this to the restart checks.
pub(super) fn version_answered(look: &Look, member: &Member, version: &str) -> Check {
    let answered = serving(member).map(|srvr| srvr.version.clone());
    let met = answered.as_deref().is_some_and(|answered| is_the_same(answered, version));
    check(Condition::VersionAnswered, met, answered.unwrap_or_else(|| "–".to_owned()), look.at)
}

/// Returns whether the pod lacks the upgrade's image. If it was replaced externally before the image was written, it needs a restart
/// despite its new UID.
pub(super) fn runs_another_image(run: &Run<'_>, facts: &PodFacts) -> bool {
    matches!(&run.plan.intent, Intent::Upgrade { image, .. } if facts.image.as_ref() != Some(image))
}

impl Run<'_> {
    /// Fails the operation if a pod can't pull the new image, since waiting won't help. The failure names the pod and the reason.
    pub fn notice_image(&self, look: &Look) -> Result<(), Halt> {
        let Intent::Upgrade { image, .. } = &self.plan.intent else { return Ok(()) };
        let Some((pod, reason)) = stuck(look, image) else { return Ok(()) };
        let object = match (&look.observed.size, &look.observed.stateful_set) {
            (Some(size), _) => size.object.clone(),
            (None, Some(set)) => format!("StatefulSet {set}"),
            (None, None) => self.name.name.clone(),
        };
        Err(Halt::Failed(Trouble::ImageNotPulled { driver: look.observed.driver, object, pod, image: image.clone(), reason }))
    }
}

fn stuck(look: &Look, image: &str) -> Option<(String, String)> {
    look.status.members.iter().find_map(|member| {
        let facts = member.facts.as_ref().filter(|facts| facts.image.as_deref() == Some(image) && !facts.terminating)?;
        let reason = facts.reason.as_ref().filter(|reason| CANNOT_PULL.contains(&reason.as_str()))?;
        Some((member.pod.clone(), reason.clone()))
    })
}

/// Compares versions without their suffixes. `srvr` reports the base version, while an offered version may name a build of it.
pub(super) fn is_the_same(answered: &str, version: &str) -> bool {
    let plain = |version: &str| version.split(['-', ',']).next().unwrap_or_default().trim().to_owned();
    plain(answered) == plain(version)
}

async fn place(run: &mut Run<'_>) -> Result<ImagePlace, Halt> {
    loop {
        if let Some(look) = run.look().await? {
            return ImagePlace::of(&look.observed).ok_or(Halt::Failed(Trouble::EnsembleGone));
        }
        run.in_time(Condition::ImageWritten)?;
        run.pause().await?;
    }
}

async fn write(run: &mut Run<'_>, place: &ImagePlace, image: &str) -> Result<(), Halt> {
    let Intent::Upgrade { version, .. } = run.plan.intent.clone() else { return Err(Halt::Failed(Trouble::EnsembleGone)) };
    let cluster = run.cluster()?;
    let namespace = run.name.namespace.clone();
    let mut guarded = false;
    for _ in 0..TRIES {
        let seen = read(run, place, image).await?;
        if seen.uid != run.plan.uid {
            return Err(Halt::Failed(Trouble::EnsembleGone));
        }
        if seen.is_written {
            return Ok(());
        }
        if !guarded {
            guard::pass(run, Target::First).await?;
            guarded = true;
            continue;
        }
        match cluster.set_image(&namespace, place, (image, &version), &seen.resource_version, false).await {
            Ok(()) => return Ok(()),
            // Probably just a status update, so read the object again.
            Err(WriteError::Conflict { .. }) => run.pause().await?,
            Err(error) => run.later(error).await?,
        }
    }
    Err(Halt::Failed(Trouble::Conflict { object: place.object() }))
}

async fn read(run: &mut Run<'_>, place: &ImagePlace, image: &str) -> Result<SeenImage, Halt> {
    let cluster = run.cluster()?;
    let namespace = run.name.namespace.clone();
    run.answered(|| cluster.image_at(&namespace, place, image)).await?.ok_or(Halt::Failed(Trouble::EnsembleGone))
}

#[cfg(test)]
mod tests {
    use super::is_the_same;

    #[test]
    fn version_comparison_ignores_build_suffix() {
        for (answered, offered, same) in
            [("3.9.4", "3.9.4", true), ("3.9.4", "3.9.4-jre-17", true), ("3.9.3", "3.9.4", false), ("3.9", "3.9.4", false)]
        {
            assert_eq!(is_the_same(answered, offered), same, "{answered}, {offered}");
        }
    }
}
