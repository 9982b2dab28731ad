//! Changes the pod template.
//!
//! The template is written once, and only over the values that the plan saw. Each pod is then read to see whether it has the new values.
//! With Menagerie's layout, each member is restarted in its own step (`restart`). If the owner replaces the pods, `await_pods` watches
//! them.

mod own;
mod rollout;

use menagerie_kubernetes::{SeenPodTemplate, WriteError};
use menagerie_model::{
    action::pod_template::{PodChange, PodHome, PodObject, PodValues},
    operation::{Condition, Trouble},
    plan::Intent,
};
pub(super) use own::{has_all_already, left_alone, read_the_new_one};
pub(super) use rollout::await_pods;

use super::{
    conditions::check,
    guard::{self, Target},
    halt::Halt,
    run::Run,
    served,
};

/// The limit on write attempts. Frequent status updates cause conflicts that are unrelated to the changed fields.
const TRIES: usize = 8;

/// Writes the planned template and waits until new pods would use it. A pod deleted earlier would come back with the old template.
pub(super) async fn write(run: &mut Run<'_>, object: &PodObject) -> Result<(), Halt> {
    let changes = changes(run);
    served::note(run).await?;
    tell(run, object, &changes).await?;
    loop {
        let seen = read(run, object).await?;
        let met = all_in(&changes, &seen.values) && seen.is_in_force;
        run.keep(vec![check(Condition::TemplateWritten, met, figures(&changes, &seen.values), run.services.clock.now())]).await?;
        if met {
            return Ok(());
        }
        run.in_time(Condition::TemplateWritten)?;
        run.pause().await?;
    }
}

/// Rechecks the guards and writes the changes, unless they are already applied.
async fn tell(run: &mut Run<'_>, object: &PodObject, changes: &[PodChange]) -> Result<(), Halt> {
    let (cluster, namespace) = (run.cluster()?, run.name.namespace.clone());
    let conflict = || Halt::Failed(Trouble::Conflict { object: object.title() });
    let mut guarded = false;
    for _ in 0..TRIES {
        let seen = read(run, object).await?;
        if all_in(changes, &seen.values) {
            return Ok(());
        }
        // Don't overwrite a concurrent change: the user who confirmed the plan hasn't seen it.
        if changes.iter().any(|change| !change.is_in(&seen.values) && !change.is_untouched(&seen.values)) {
            return Err(conflict());
        }
        if !guarded {
            guard::pass(run, Target::First).await?;
            guarded = true;
            continue;
        }
        match cluster.write_pod_template(&namespace, object, &seen, changes, false).await {
            Ok(()) => return Ok(()),
            // Read the object again: the conflict matters only if these fields changed.
            Err(WriteError::Conflict { .. }) => run.pause().await?,
            Err(error) => run.later(error).await?,
        }
    }
    Err(conflict())
}

async fn read(run: &mut Run<'_>, object: &PodObject) -> Result<SeenPodTemplate, Halt> {
    let (cluster, namespace) = (run.cluster()?, run.name.namespace.clone());
    let seen = run.answered(|| cluster.pod_template(&namespace, object)).await?;
    // An object recreated under the same name belongs to a different ensemble.
    seen.filter(|seen| seen.uid == run.plan.uid).ok_or(Halt::Failed(Trouble::EnsembleGone))
}

/// Reads the values from the pod itself. Returns `None` if there is no pod with this UID.
async fn pod_values(run: &mut Run<'_>, object: &PodObject, pod: &str, uid: &str) -> Result<Option<PodValues>, Halt> {
    let (cluster, namespace) = (run.cluster()?, run.name.namespace.clone());
    run.answered(|| cluster.pod_values(&namespace, object, (pod, uid))).await
}

fn changes(run: &Run<'_>) -> Vec<PodChange> {
    match &run.plan.intent {
        Intent::PodTemplate { changes } => changes.clone(),
        _ => Vec::new(),
    }
}

/// Returns the object that holds the changed template, if Menagerie restarts the members itself.
fn own_object(run: &Run<'_>) -> Option<PodObject> {
    let written = run.plan.steps.iter().find_map(|planned| match &planned.step {
        menagerie_model::plan::Step::WritePodTemplate { object } => Some(object.clone()),
        _ => None,
    });
    written.filter(|object| object.home == PodHome::StatefulSet)
}

fn all_in(changes: &[PodChange], values: &PodValues) -> bool {
    changes.iter().all(|change| change.is_in(values))
}

/// Formats the current values of the changed fields on one line.
fn figures(changes: &[PodChange], values: &PodValues) -> String {
    let figure = |change: &PodChange| {
        let value = values.get(&change.key).map_or_else(|| "–".to_owned(), |value| value.replace('\n', " "));
        format!("{}: {value}", change.key.key())
    };
    changes.iter().map(figure).collect::<Vec<_>>().join(", ")
}
