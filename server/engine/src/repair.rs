//! Recovers the pravega operator from a failed upgrade by restoring the previous image and
//! resetting its status.
//!
//! The StatefulSet then names that image again within one reconciliation. Replacing the pod that
//! can't start is a separate step (`restart`).

use menagerie_kubernetes::{Cluster, PatchTarget, WriteError};
use menagerie_model::{
    ensemble::driver::OwnerSize,
    kubernetes::image::may_stand_for,
    operations::{Condition, FailureReason},
};

use super::{
    conditions::check,
    guard,
    halt::Halt,
    run::Run,
    upgrade::{self, patch_target},
    write::{Found, Write},
};

/// Writes the image, unless it is already set.
pub(super) async fn restore_image(run: &mut Run<'_>, image: &str) -> Result<(), Halt> {
    let target = patch_target(run, Condition::ImageWritten).await?;
    run.apply(&mut RestoreImage { target, image }).await?;
    run.save_checks(vec![check(Condition::ImageWritten, true, image, run.clock.now())]).await
}

struct RestoreImage<'a> {
    target: PatchTarget,
    image: &'a str,
}

impl Write for RestoreImage<'_> {
    type Current = String;

    const IS_READ_BACK: bool = true;

    fn object(&self) -> String {
        self.target.title()
    }

    async fn read(&mut self, run: &mut Run<'_>) -> Result<Found<String>, Halt> {
        let current = upgrade::read(run, &self.target, self.image).await?;
        run.ensure_same_ensemble(&current.uid)?;
        Ok(Found::applied_if(current.is_written, current.resource_version))
    }

    async fn guard(&self, run: &mut Run<'_>) -> Result<(), Halt> {
        guard::ensure_allowed(run).await
    }

    async fn patch(
        &self,
        cluster: &Cluster,
        namespace: &str,
        version: String,
    ) -> Result<(), WriteError> {
        cluster.set_image(namespace, &self.target, self.image, "", &version, false).await
    }
}

/// Resets the operator's status as often as necessary, and waits until the StatefulSet names the
/// image.
pub(super) async fn clear_upgrade(run: &mut Run<'_>, image: &str) -> Result<(), Halt> {
    let target = patch_target(run, Condition::ImageWritten).await?;
    let PatchTarget::Owner(OwnerSize { name, .. }) = &target else {
        return Err(Halt::Failed(FailureReason::EnsembleGone));
    };
    let cluster = run.cluster()?;
    let namespace = run.name.namespace.clone();
    loop {
        let current = run.with_retry(|| cluster.fetch_upgrade(&namespace, name)).await?;
        let current = current
            .filter(|current| current.uids.contains(&run.plan.uid))
            .ok_or(Halt::Failed(FailureReason::EnsembleGone))?;
        if current.is_blocked {
            guard::ensure_allowed(run).await?;
            match cluster.clear_upgrade(&namespace, name, &current, false).await {
                // The operator writes its status while it checks the image. The next pass then
                // resets it again.
                Ok(()) | Err(WriteError::Conflict { .. }) => {}
                Err(error) => run.wait_to_retry(error).await?,
            }
        }
        let snapshot = run.snapshot().await?;
        let observed_image = snapshot.as_ref().and_then(|snapshot| snapshot.observed.image.clone());
        let met = observed_image.as_deref().is_some_and(|actual| may_stand_for(actual, image));
        let now = run.clock.now();
        let status = check(
            Condition::StatusCleared,
            !current.is_blocked,
            if current.is_blocked { "Error, Upgrading" } else { "" },
            now,
        );
        run.save_checks(vec![
            status,
            check(Condition::ImageWritten, met, observed_image.unwrap_or_default(), now),
        ])
        .await?;
        if met && !current.is_blocked {
            return Ok(());
        }
        run.check_deadline(Condition::StatusCleared)?;
        run.tick().await?;
    }
}
