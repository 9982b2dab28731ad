//! Rolls an ensemble with Menagerie's layout back to its last known good state.
//!
//! Restores the earlier pod template and settings, and replaces the pods that couldn't start with the newer ones. Never touches a serving
//! member.

use menagerie_kubernetes::WriteError;
use menagerie_model::{
    action::setting::{SettingChange, SettingsObject},
    operation::{Condition, Trouble},
    plan::PlannedPod,
};

use super::{conditions::check, guard, halt::Halt, look::Look, run::Run, scale::stateful_set, settings};

/// The limit on write attempts. Frequent status updates cause conflicts that are unrelated to the template.
const TRIES: usize = 8;

/// Restores the template of this revision, unless it is already the newest, and waits until new pods would use it.
pub(super) async fn put_template_back(run: &mut Run<'_>, revision: &str) -> Result<(), Halt> {
    write(run, revision).await?;
    run.until(0, |look| {
        let newest = look.observed.served.newest.clone().unwrap_or_default();
        vec![check(Condition::TemplateWritten, is_newest(look, revision), newest, look.at)]
    })
    .await
}

fn is_newest(look: &Look, revision: &str) -> bool {
    look.observed.served.newest.as_deref() == Some(revision)
}

async fn write(run: &mut Run<'_>, revision: &str) -> Result<(), Halt> {
    let (cluster, namespace, set) = (run.cluster()?, run.name.namespace.clone(), stateful_set(run));
    let mut guarded = false;
    for _ in 0..TRIES {
        let seen = run.answered(|| cluster.replicas_of(&namespace, &set)).await?;
        let seen = seen.filter(|seen| seen.uid == run.plan.uid).ok_or(Halt::Failed(Trouble::EnsembleGone))?;
        if run.look().await?.is_some_and(|look| is_newest(&look, revision)) {
            return Ok(());
        }
        if !guarded {
            guard::allows(run).await?;
            guarded = true;
            continue;
        }
        match cluster.put_template_back(&namespace, &set, revision, &seen.resource_version, false).await {
            Ok(()) => return Ok(()),
            // Probably just a status update, so read the object again.
            Err(WriteError::Conflict { .. }) => run.pause().await?,
            Err(error) => run.later(error).await?,
        }
    }
    Err(Halt::Failed(Trouble::Conflict { object: format!("StatefulSet {set}") }))
}

/// Restores the earlier settings, and removes the annotations that record the newer ones.
pub(super) async fn put_settings_back(run: &mut Run<'_>, object: &SettingsObject, changes: &[SettingChange]) -> Result<(), Halt> {
    settings::write_these(run, object, changes).await?;
    let (cluster, namespace, set) = (run.cluster()?, run.name.namespace.clone(), stateful_set(run));
    run.answered(|| cluster.forget_settings(&namespace, &set)).await
}

/// Deletes the planned pods that still aren't serving, and waits until each has been replaced.
pub(super) async fn replace_pods(run: &mut Run<'_>, pods: &[PlannedPod]) -> Result<(), Halt> {
    guard::allows(run).await?;
    let (cluster, namespace) = (run.cluster()?, run.name.namespace.clone());
    for planned in pods {
        if run.look().await?.is_some_and(|look| !serves(&look, planned)) {
            run.answered(|| cluster.delete_pod(&namespace, &planned.pod, &planned.uid, false)).await?;
        }
    }
    run.until(0, |look| {
        let is_new = |planned: &&PlannedPod| {
            look.pod(&planned.pod).is_some_and(|facts| facts.uid != planned.uid && !facts.terminating) || serves(look, planned)
        };
        let new = pods.iter().filter(is_new).count();
        vec![check(Condition::PodsReplaced, new == pods.len(), format!("{new} of {}", pods.len()), look.at)]
    })
    .await
}

/// Returns whether the planned pod itself has started serving after all.
fn serves(look: &Look, planned: &PlannedPod) -> bool {
    let is_it = |member: &&menagerie_model::Member| member.facts.as_ref().is_some_and(|facts| facts.uid == planned.uid);
    look.status.members.iter().find(is_it).is_some_and(|member| member.state.serves())
}
