//! Bringing an ensemble of our own layout back to what its members served by: the earlier template and the earlier settings are written back, and the
//! pods that could not start by the newer ones are replaced. A member that serves is never touched.

use menagerie_kubernetes::WriteError;
use menagerie_model::{
    action::setting::{SettingChange, SettingsObject},
    operation::{Condition, Trouble},
    plan::PlannedPod,
};

use super::{conditions::check, guard, halt::Halt, look::Look, run::Run, scale::stateful_set, settings};

/// Times that a write may meet a change of the object that is not one of its template: its status is written often.
const TRIES: usize = 8;

/// Writes the template of that revision back, unless it is the newest already, and waits until pods are made by it.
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
            // Looked at again: its status changes all the time.
            Err(WriteError::Conflict { .. }) => run.pause().await?,
            Err(error) => run.later(error).await?,
        }
    }
    Err(Halt::Failed(Trouble::Conflict { object: format!("StatefulSet {set}") }))
}

/// Writes the settings of before, and takes the notes away that say that others were written.
pub(super) async fn put_settings_back(run: &mut Run<'_>, object: &SettingsObject, changes: &[SettingChange]) -> Result<(), Halt> {
    settings::write_these(run, object, changes).await?;
    let (cluster, namespace, set) = (run.cluster()?, run.name.namespace.clone(), stateful_set(run));
    run.answered(|| cluster.forget_settings(&namespace, &set)).await
}

/// Deletes the pods that were planned, if they still do not serve, and waits until each is another one.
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

/// The planned pod itself came up after all.
fn serves(look: &Look, planned: &PlannedPod) -> bool {
    let is_it = |member: &&menagerie_model::Member| member.facts.as_ref().is_some_and(|facts| facts.uid == planned.uid);
    look.status.members.iter().find(is_it).is_some_and(|member| member.state.serves())
}
