//! Records the last known good template and settings, which a rollback needs once the members have
//! stopped serving.
//!
//! A refused write doesn't fail the step. The values are then known only while some member is
//! serving.

use menagerie_kubernetes::WriteError;
use menagerie_model::{
    actions::{last_good::LastGoodUpdate, settings::SettingChange},
    kubernetes::object::ObjectRef,
};

use super::{halt::Halt, run::Run, snapshot::Snapshot};

/// Records the template and settings that members are serving with, if they have changed.
pub(super) async fn record(run: &mut Run<'_>) -> Result<(), Halt> {
    let Some(snapshot) = run.snapshot().await? else { return Ok(()) };
    match snapshot.observed.last_known_good.pending_update(&snapshot.status) {
        Some(update) => write_update(run, &snapshot, &update).await,
        None => Ok(()),
    }
}

/// Records the newest template and settings, with which a member has just loaded its data.
pub(super) async fn record_newest(run: &mut Run<'_>) -> Result<(), Halt> {
    let snapshot = run.await_snapshot().await?;
    write_update(
        run,
        &snapshot,
        &LastGoodUpdate {
            revision: snapshot.observed.last_known_good.newest.clone(),
            settings: true,
        },
    )
    .await
}

async fn write_update(
    run: &mut Run<'_>,
    snapshot: &Snapshot,
    update: &LastGoodUpdate,
) -> Result<(), Halt> {
    let Some(object) = ObjectRef::top(&snapshot.status) else { return Ok(()) };
    let cluster = run.cluster()?;
    let namespace = run.name.namespace.clone();
    write_best_effort(run, || cluster.record_last_known_good(&namespace, &object, update)).await
}

/// Records the current values just before they are overwritten.
pub(super) async fn record_settings(
    run: &mut Run<'_>,
    changes: &[SettingChange],
) -> Result<(), Halt> {
    let Some(snapshot) = run.snapshot().await? else { return Ok(()) };
    let Some(object) = ObjectRef::top(&snapshot.status) else { return Ok(()) };
    let pending = snapshot.observed.last_known_good.merge_settings(changes);
    let cluster = run.cluster()?;
    let namespace = run.name.namespace.clone();
    write_best_effort(run, || cluster.record_settings_before(&namespace, &object, &pending)).await
}

/// Retries a write that gets no response, and only logs a refusal.
async fn write_best_effort<F>(run: &mut Run<'_>, write: impl Fn() -> F) -> Result<(), Halt>
where
    F: Future<Output = Result<(), WriteError>>,
{
    loop {
        match write().await {
            Ok(()) => return Ok(()),
            Err(error) if error.is_unreachable() => run.wait_to_retry(error).await?,
            Err(error) => {
                tracing::info!(
                    ensemble.name = %run.name,
                    error = %error,
                    "could not record the last known good state of `{}`",
                    run.name
                );
                return Ok(());
            }
        }
    }
}
