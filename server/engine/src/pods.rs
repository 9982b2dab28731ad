//! Changes the pod template.
//!
//! The template is written once, and only over the values that the plan saw. Each pod is then read
//! to see whether it has the new values. With Menagerie's layout, each member is restarted in its
//! own step (`restart`). If the owner replaces the pods, `await_pods` watches them.

mod direct;
mod rollout;

pub(super) use direct::{is_up_to_date, skip_restart, verify_new_pod};
use menagerie_kubernetes::{Cluster, LivePodTemplate, WriteError};
use menagerie_model::{
    Uid,
    actions::{
        intent::Intent,
        pod_template::{PodChange, PodObject, PodTemplateSource, PodValues},
    },
    operations::{Condition, FailureReason},
};

use super::{
    conditions::check,
    guard,
    halt::Halt,
    last_known_good,
    run::Run,
    write::{Found, Write},
};

pub(super) use rollout::await_pods;

/// Writes the planned template and waits until new pods would use it. A pod deleted earlier would
/// come back with the old template.
pub(super) async fn write(run: &mut Run<'_>, object: &PodObject) -> Result<(), Halt> {
    let changes = changes(run);
    last_known_good::record(run).await?;
    run.apply(&mut ChangeTemplate { object, changes: &changes }).await?;
    loop {
        let current = read_template(run, object).await?;
        let met = all_applied(&changes, &current.values) && current.is_effective;
        run.save_checks(vec![check(
            Condition::TemplateWritten,
            met,
            format_evidence(&changes, &current.values),
            run.clock.now(),
        )])
        .await?;
        if met {
            return Ok(());
        }
        run.check_deadline(Condition::TemplateWritten)?;
        run.tick().await?;
    }
}

struct ChangeTemplate<'a> {
    object: &'a PodObject,
    changes: &'a [PodChange],
}

impl Write for ChangeTemplate<'_> {
    type Current = LivePodTemplate;

    fn object(&self) -> String {
        self.object.title()
    }

    async fn read(&mut self, run: &mut Run<'_>) -> Result<Found<LivePodTemplate>, Halt> {
        let current = read_template(run, self.object).await?;
        if self.changes.iter().any(|change| {
            !change.is_applied(&current.values) && !change.is_untouched(&current.values)
        }) {
            return Ok(Found::Changed);
        }
        Ok(Found::applied_if(all_applied(self.changes, &current.values), current))
    }

    async fn guard(&self, run: &mut Run<'_>) -> Result<(), Halt> {
        guard::recheck(run).await
    }

    async fn patch(
        &self,
        cluster: &Cluster,
        namespace: &str,
        current: LivePodTemplate,
    ) -> Result<(), WriteError> {
        cluster.write_pod_template(namespace, self.object, &current, self.changes, false).await
    }
}

async fn read_template(run: &mut Run<'_>, object: &PodObject) -> Result<LivePodTemplate, Halt> {
    let cluster = run.cluster()?;
    let namespace = run.name.namespace.clone();
    let current = run.with_retry(|| cluster.pod_template(&namespace, object)).await?;
    let current = current.ok_or(Halt::Failed(FailureReason::EnsembleGone))?;
    run.ensure_same_ensemble(&current.uid)?;
    Ok(current)
}

/// Reads the values from the pod itself. Returns `None` if there is no pod with this UID.
async fn pod_values(
    run: &mut Run<'_>,
    object: &PodObject,
    pod: &str,
    uid: &Uid,
) -> Result<Option<PodValues>, Halt> {
    let cluster = run.cluster()?;
    let namespace = run.name.namespace.clone();
    run.with_retry(|| cluster.pod_values(&namespace, object, pod, uid)).await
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

fn format_field(change: &PodChange, values: &PodValues) -> String {
    let value = match values.get(&change.key) {
        Some(value) => value.replace('\n', " "),
        None => "–".to_owned(),
    };
    format!("{}: {value}", change.key.into_str())
}

/// Formats the current values of the changed fields on one line.
fn format_evidence(changes: &[PodChange], values: &PodValues) -> String {
    changes.iter().map(|change| format_field(change, values)).collect::<Vec<_>>().join(", ")
}
