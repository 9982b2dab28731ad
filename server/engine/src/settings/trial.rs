//! Gives one pod new settings in a file of its own, until it has proven them or failed.

use menagerie_kubernetes::{Cluster, LiveSettings, WriteError};
use menagerie_model::{
    Uid,
    actions::settings::{SettingChange, SettingsObject},
    plan::Step,
};

use super::{ensure_untouched, read, record_write_time, require_restart, write, write_changes};
use crate::{
    halt::Halt,
    run::Run,
    write::{Found, Write},
};

/// Makes the planned settings those of this pod alone. With a start script that someone has
/// rewritten, all members get them.
///
/// Returns whether the pod has yet to prove them. If not, an earlier engine has seen it do so.
pub async fn begin(
    run: &mut Run<'_>,
    object: &SettingsObject,
    pod: &str,
    uid: &Uid,
) -> Result<bool, Halt> {
    let mut trial = Trial {
        object,
        pod,
        uid,
        changes: run.plan.intent.setting_changes().to_vec(),
        needs_proof: true,
    };
    run.apply(&mut trial).await?;
    Ok(trial.needs_proof)
}

struct Trial<'a> {
    object: &'a SettingsObject,
    pod: &'a str,
    uid: &'a Uid,
    changes: Vec<SettingChange>,
    needs_proof: bool,
}

impl Write for Trial<'_> {
    type Current = LiveSettings;

    fn object(&self) -> String {
        self.object.title()
    }

    async fn read(&mut self, run: &mut Run<'_>) -> Result<Found<LiveSettings>, Halt> {
        let current = read(run, self.object).await?;
        ensure_untouched(&current, self.object, &self.changes)?;
        let is_planned_pod =
            run.await_snapshot().await?.pod(self.pod).is_some_and(|facts| facts.uid == *self.uid);
        if !is_planned_pod {
            if current.has_trial_of(self.pod) {
                return Ok(Found::Applied);
            }
            if current.has_applied(&self.changes, self.object.source) {
                self.needs_proof = !current.can_try_on_one_pod();
                return Ok(Found::Applied);
            }
            // Someone else has replaced it. Its successor has started with the old settings, and
            // would prove nothing.
            return Err(Halt::conflict(format!("Pod {}", self.pod)));
        }
        if !current.can_try_on_one_pod() {
            write(run, self.object).await?;
            return Ok(Found::Applied);
        }
        Ok(Found::Pending(current))
    }

    /// A trial checks the guards before it deletes its pod.
    async fn guard(&self, _: &mut Run<'_>) -> Result<(), Halt> {
        Ok(())
    }

    async fn patch(
        &self,
        cluster: &Cluster,
        namespace: &str,
        current: LiveSettings,
    ) -> Result<(), WriteError> {
        cluster
            .write_trial_settings(namespace, self.object, &current, &self.changes, self.pod)
            .await
    }
}

/// Writes the settings for all members. A member that has restarted during the trial still has the
/// old ones, and is marked so.
pub async fn accept(run: &mut Run<'_>, object: &SettingsObject, pod: &str) -> Result<(), Halt> {
    let changes = run.plan.intent.setting_changes().to_vec();
    write_changes(run, object, &changes).await?;
    // If someone else has written the same settings, no write has removed the trial.
    discard(run, object, pod).await?;
    if run.await_snapshot().await?.status.members.len() == 1 {
        credit(run).await
    } else {
        require_restart(run, object).await
    }
}

/// Dates the settings back to the start of their trial, so that its member needs no restart. Call
/// it once all others have them too.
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
