//! Gives one pod new settings in a file of its own, until it has proven them or failed.

use menagerie_kubernetes::WriteError;
use menagerie_model::{actions::settings::SettingsObject, operations::FailureReason, plan::Step};

use super::{MAX_ATTEMPTS, conflict, ensure_untouched, read, record_write_time, require_restart, write, write_changes};
use crate::engine::{halt::Halt, run::Run};

/// Makes the planned settings those of this pod alone. With a start script that someone has rewritten, all members get them.
///
/// Returns whether the pod has yet to prove them. If not, an earlier engine has seen it do so.
pub async fn begin(run: &mut Run<'_>, object: &SettingsObject, pod: &str, uid: &str) -> Result<bool, Halt> {
    let changes = run.plan.intent.setting_changes().to_vec();
    let cluster = run.cluster()?;
    let namespace = run.name.namespace.clone();
    for _ in 0..MAX_ATTEMPTS {
        let current = read(run, object).await?;
        ensure_untouched(&current, object, &changes)?;
        let is_planned_pod = run.await_snapshot().await?.pod(pod).is_some_and(|facts| facts.uid == uid);
        if !is_planned_pod {
            if current.has_trial_of(pod) {
                return Ok(true);
            }
            if current.has_applied(&changes, object.source) {
                return Ok(!current.can_try_on_one_pod());
            }
            // Someone else has replaced it. Its successor has started with the old settings, and would prove nothing.
            return Err(Halt::Failed(FailureReason::Conflict { object: format!("Pod {pod}") }));
        }
        if !current.can_try_on_one_pod() {
            write(run, object).await?;
            return Ok(true);
        }
        match cluster.write_trial_settings(&namespace, object, &current, &changes, pod).await {
            Ok(()) => return Ok(true),
            Err(WriteError::Conflict { .. }) => run.tick().await?,
            Err(error) => run.wait_to_retry(error).await?,
        }
    }
    Err(conflict(object))
}

/// Writes the settings for all members. A member that has restarted during the trial still has the old ones, and is marked so.
pub async fn accept(run: &mut Run<'_>, object: &SettingsObject, pod: &str) -> Result<(), Halt> {
    let changes = run.plan.intent.setting_changes().to_vec();
    write_changes(run, object, &changes).await?;
    // If someone else has written the same settings, no write has removed the trial.
    discard(run, object, pod).await?;
    if run.await_snapshot().await?.status.members.len() == 1 { credit(run).await } else { require_restart(run, object).await }
}

/// Dates the settings back to the start of their trial, so that its member needs no restart. Call it once all others have them too.
pub async fn credit(run: &mut Run<'_>) -> Result<(), Halt> {
    let trial = run.progress.steps.iter().find_map(|record| match &record.step {
        Step::TrySettings { object, .. } => Some((object.clone(), record.started_at?)),
        _ => None,
    });
    match trial {
        Some((object, began_at)) => record_write_time(run, &object, began_at).await,
        None => Ok(()),
    }
}

/// Removes the settings that this pod has had for itself.
pub async fn discard(run: &mut Run<'_>, object: &SettingsObject, pod: &str) -> Result<(), Halt> {
    let cluster = run.cluster()?;
    let namespace = run.name.namespace.clone();
    run.with_retry(|| cluster.remove_trial_settings(&namespace, object, pod)).await
}
