//! Recovers the pravega operator from a failed upgrade by restoring the previous image and resetting its status.
//!
//! The StatefulSet then names that image again within one reconciliation. Replacing the pod that can't start is a separate step
//! (`restart`).

use menagerie_kubernetes::{ImagePlace, WriteError};
use menagerie_model::operation::{Condition, Trouble};

use super::{conditions::check, guard, halt::Halt, run::Run};

/// The limit on write attempts. Frequent status updates cause conflicts that are unrelated to the image.
const TRIES: usize = 8;

/// Writes the image, unless it is already set.
pub(super) async fn put_image_back(run: &mut Run<'_>, image: &str) -> Result<(), Halt> {
    let name = object(run).await?;
    let (cluster, namespace) = (run.cluster()?, run.name.namespace.clone());
    let place = ImagePlace::Pravega(name);
    let mut guarded = false;
    for _ in 0..TRIES {
        let seen = run.answered(|| cluster.image_at(&namespace, &place, image)).await?;
        let seen = seen.filter(|seen| seen.uid == run.plan.uid).ok_or(Halt::Failed(Trouble::EnsembleGone))?;
        if seen.is_written {
            return run.keep(vec![check(Condition::ImageWritten, true, image, run.services.clock.now())]).await;
        }
        if !guarded {
            guard::allows(run).await?;
            guarded = true;
            continue;
        }
        match cluster.set_image(&namespace, &place, (image, ""), &seen.resource_version, false).await {
            // Either way, read the object again to see which image it has.
            Ok(()) | Err(WriteError::Conflict { .. }) => run.pause().await?,
            Err(error) => run.later(error).await?,
        }
    }
    Err(Halt::Failed(Trouble::Conflict { object: place.object() }))
}

/// Resets the operator's status as often as necessary, and waits until the StatefulSet names the image.
pub(super) async fn clear_upgrade(run: &mut Run<'_>, image: &str) -> Result<(), Halt> {
    let name = object(run).await?;
    let (cluster, namespace) = (run.cluster()?, run.name.namespace.clone());
    loop {
        let seen = run.answered(|| cluster.upgrade_at(&namespace, &name)).await?;
        let seen = seen.filter(|seen| seen.uid == run.plan.uid).ok_or(Halt::Failed(Trouble::EnsembleGone))?;
        if seen.hangs {
            guard::allows(run).await?;
            match cluster.clear_upgrade(&namespace, &name, &seen, false).await {
                // The operator writes its status while it checks the image. The next pass then resets it again.
                Ok(()) | Err(WriteError::Conflict { .. }) => {}
                Err(error) => run.later(error).await?,
            }
        }
        let look = run.look().await?;
        let named = look.as_ref().and_then(|look| look.observed.image.clone());
        let (met, now) = (named.as_deref() == Some(image), run.services.clock.now());
        let status = check(Condition::StatusCleared, !seen.hangs, if seen.hangs { "Error, Upgrading" } else { "" }, now);
        run.keep(vec![status, check(Condition::ImageWritten, met, named.unwrap_or_default(), now)]).await?;
        if met && !seen.hangs {
            return Ok(());
        }
        run.in_time(Condition::StatusCleared)?;
        run.pause().await?;
    }
}

/// Returns the name of the operator's object, as last observed.
async fn object(run: &mut Run<'_>) -> Result<String, Halt> {
    loop {
        if let Some(look) = run.look().await? {
            return look.observed.size.as_ref().map(|size| size.name.clone()).ok_or(Halt::Failed(Trouble::EnsembleGone));
        }
        run.in_time(Condition::ImageWritten)?;
        run.pause().await?;
    }
}
