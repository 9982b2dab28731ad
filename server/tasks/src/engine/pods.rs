//! Changes the pod template.
//!
//! The template is written once, and only over the values that the plan saw. Each pod is then read to see whether it has the new values.
//! With Menagerie's layout, each member is restarted in its own step (`restart`). If the owner replaces the pods, `await_pods` watches
//! them.

mod direct;
mod rollout;

pub(super) use direct::{is_up_to_date, skip_restart, verify_new_pod};
use menagerie_kubernetes::{LivePodTemplate, WriteError};
use menagerie_model::{
    actions::{
        intent::Intent,
        pod_template::{PodChange, PodObject, PodTemplateSource, PodValues},
    },
    operations::{Condition, FailureReason},
};

use super::{conditions::check, guard, halt::Halt, last_known_good, run::Run};
pub(super) use rollout::await_pods;

/// The limit on write attempts. Frequent status updates cause conflicts that are unrelated to the changed fields.
const MAX_ATTEMPTS: usize = 8;

/// Writes the planned template and waits until new pods would use it. A pod deleted earlier would come back with the old template.
pub(super) async fn write(run: &mut Run<'_>, object: &PodObject) -> Result<(), Halt> {
    let changes = changes(run);
    last_known_good::record(run).await?;
    apply_changes(run, object, &changes).await?;
    loop {
        let current = read_template(run, object).await?;
        let met = all_applied(&changes, &current.values) && current.is_effective;
        run.save_checks(vec![check(Condition::TemplateWritten, met, format_evidence(&changes, &current.values), run.services.clock.now())])
            .await?;
        if met {
            return Ok(());
        }
        run.check_deadline(Condition::TemplateWritten)?;
        run.tick().await?;
    }
}

/// Rechecks the guards and writes the changes, unless they are already applied.
async fn apply_changes(run: &mut Run<'_>, object: &PodObject, changes: &[PodChange]) -> Result<(), Halt> {
    let cluster = run.cluster()?;
    let namespace = run.name.namespace.clone();
    let conflict = || Halt::Failed(FailureReason::Conflict { object: object.title() });
    let mut guards_passed = false;
    for _ in 0..MAX_ATTEMPTS {
        let current = read_template(run, object).await?;
        if all_applied(changes, &current.values) {
            return Ok(());
        }
        // Don't overwrite a concurrent change: the user who confirmed the plan hasn't seen it.
        if changes.iter().any(|change| !change.is_applied(&current.values) && !change.is_untouched(&current.values)) {
            return Err(conflict());
        }
        if !guards_passed {
            guard::recheck(run).await?;
            guards_passed = true;
            continue;
        }
        match cluster.write_pod_template(&namespace, object, &current, changes, false).await {
            Ok(()) => return Ok(()),
            // Read the object again: the conflict matters only if these fields changed.
            Err(WriteError::Conflict { .. }) => run.tick().await?,
            Err(error) => run.wait_to_retry(error).await?,
        }
    }
    Err(conflict())
}

async fn read_template(run: &mut Run<'_>, object: &PodObject) -> Result<LivePodTemplate, Halt> {
    let cluster = run.cluster()?;
    let namespace = run.name.namespace.clone();
    let current = run.with_retry(|| cluster.pod_template(&namespace, object)).await?;
    // An object recreated under the same name belongs to a different ensemble.
    current.filter(|current| current.uid == run.plan.uid).ok_or(Halt::Failed(FailureReason::EnsembleGone))
}

/// Reads the values from the pod itself. Returns `None` if there is no pod with this UID.
async fn pod_values(run: &mut Run<'_>, object: &PodObject, pod: &str, uid: &str) -> Result<Option<PodValues>, Halt> {
    let cluster = run.cluster()?;
    let namespace = run.name.namespace.clone();
    run.with_retry(|| cluster.pod_values(&namespace, object, (pod, uid))).await
}

fn changes(run: &Run<'_>) -> Vec<PodChange> {
    match &run.plan.intent {
        Intent::PodTemplate { changes } => changes.clone(),
        _ => Vec::new(),
    }
}

/// Returns the object that holds the changed template, if Menagerie restarts the members itself.
fn direct_template(run: &Run<'_>) -> Option<PodObject> {
    let written = run.plan.steps.iter().find_map(|planned| match &planned.step {
        menagerie_model::plan::Step::WritePodTemplate { object } => Some(object.clone()),
        _ => None,
    });
    written.filter(|object| object.source == PodTemplateSource::StatefulSet)
}

fn all_applied(changes: &[PodChange], values: &PodValues) -> bool {
    changes.iter().all(|change| change.is_applied(values))
}

/// Formats the current values of the changed fields on one line.
fn format_evidence(changes: &[PodChange], values: &PodValues) -> String {
    let format_field = |change: &PodChange| {
        let value = values.get(&change.key).map_or_else(|| "–".to_owned(), |value| value.replace('\n', " "));
        format!("{}: {value}", change.key.key())
    };
    changes.iter().map(format_field).collect::<Vec<_>>().join(", ")
}
