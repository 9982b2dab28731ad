//! Recovers the pravega operator from a failed upgrade by restoring the previous image and resetting its status.
//!
//! The StatefulSet then names that image again within one reconciliation. Replacing the pod that can't start is a separate step
//! (`restart`).

use menagerie_kubernetes::{ImageTarget, WriteError};
use menagerie_model::{
    kubernetes::image::may_stand_for,
    operations::{Condition, FailureReason},
};

use super::{conditions::check, guard, halt::Halt, run::Run, upgrade::image_target};

/// The limit on write attempts. Frequent status updates cause conflicts that are unrelated to the image.
const MAX_ATTEMPTS: usize = 8;

/// Writes the image, unless it is already set.
pub(super) async fn restore_image(run: &mut Run<'_>, image: &str) -> Result<(), Halt> {
    let target = image_target(run).await?;
    let cluster = run.cluster()?;
    let namespace = run.name.namespace.clone();
    let mut guards_passed = false;
    for _ in 0..MAX_ATTEMPTS {
        let current = run.with_retry(|| cluster.fetch_image(&namespace, &target, image)).await?;
        let current = current.filter(|current| current.uid == run.plan.uid).ok_or(Halt::Failed(FailureReason::EnsembleGone))?;
        if current.is_written {
            return run.save_checks(vec![check(Condition::ImageWritten, true, image, run.services.clock.now())]).await;
        }
        if !guards_passed {
            guard::ensure_allowed(run).await?;
            guards_passed = true;
            continue;
        }
        match cluster.set_image(&namespace, &target, (image, ""), &current.resource_version, false).await {
            // Either way, read the object again to see which image it has.
            Ok(()) | Err(WriteError::Conflict { .. }) => run.tick().await?,
            Err(error) => run.wait_to_retry(error).await?,
        }
    }
    Err(Halt::Failed(FailureReason::Conflict { object: target.title() }))
}

/// Resets the operator's status as often as necessary, and waits until the StatefulSet names the image.
pub(super) async fn clear_upgrade(run: &mut Run<'_>, image: &str) -> Result<(), Halt> {
    let target = image_target(run).await?;
    let (ImageTarget::Pravega(name) | ImageTarget::Middleware(name)) = &target else {
        return Err(Halt::Failed(FailureReason::EnsembleGone));
    };
    let cluster = run.cluster()?;
    let namespace = run.name.namespace.clone();
    loop {
        let current = run.with_retry(|| cluster.fetch_upgrade(&namespace, name)).await?;
        let current = current.filter(|current| current.uids.contains(&run.plan.uid)).ok_or(Halt::Failed(FailureReason::EnsembleGone))?;
        if current.is_blocked {
            guard::ensure_allowed(run).await?;
            match cluster.clear_upgrade(&namespace, name, &current, false).await {
                // The operator writes its status while it checks the image. The next pass then resets it again.
                Ok(()) | Err(WriteError::Conflict { .. }) => {}
                Err(error) => run.wait_to_retry(error).await?,
            }
        }
        let snapshot = run.snapshot().await?;
        let observed_image = snapshot.as_ref().and_then(|snapshot| snapshot.observed.image.clone());
        let met = observed_image.as_deref().is_some_and(|actual| may_stand_for(actual, image));
        let now = run.services.clock.now();
        let status = check(Condition::StatusCleared, !current.is_blocked, if current.is_blocked { "Error, Upgrading" } else { "" }, now);
        run.save_checks(vec![status, check(Condition::ImageWritten, met, observed_image.unwrap_or_default(), now)]).await?;
        if met && !current.is_blocked {
            return Ok(());
        }
        run.check_deadline(Condition::StatusCleared)?;
        run.tick().await?;
    }
}
