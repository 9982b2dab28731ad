//! Rolls an ensemble with Menagerie's layout back to its last known good state.
//!
//! Restores the earlier pod template and settings, and replaces the pods that couldn't start with
//! the newer ones. Never touches a serving member.

use menagerie_kubernetes::{Cluster, WriteError};
use menagerie_model::{
    actions::{
        restart::PlannedPod,
        settings::{SettingChange, SettingsObject},
    },
    operations::{Condition, FailureReason},
};

use super::{
    conditions::check,
    guard,
    halt::Halt,
    run::Run,
    scale::stateful_set,
    settings,
    snapshot::Snapshot,
    write::{Found, Write},
};

/// Restores the template of this revision, unless it is already the newest, and waits until new
/// pods would use it.
pub(super) async fn restore_template(run: &mut Run<'_>, revision: &str) -> Result<(), Halt> {
    run.apply(&mut RestoreTemplate { set: stateful_set(run), revision }).await?;
    run.wait_until(0, |snapshot| {
        let newest = snapshot.observed.last_known_good.newest.clone().unwrap_or_default();
        vec![check(Condition::TemplateWritten, is_newest(snapshot, revision), newest, snapshot.at)]
    })
    .await
}

fn is_newest(snapshot: &Snapshot, revision: &str) -> bool {
    snapshot.observed.last_known_good.newest.as_deref() == Some(revision)
}

struct RestoreTemplate<'a> {
    set: String,
    revision: &'a str,
}

impl Write for RestoreTemplate<'_> {
    type Current = String;

    fn object(&self) -> String {
        format!("StatefulSet {}", self.set)
    }

    async fn read(&mut self, run: &mut Run<'_>) -> Result<Found<String>, Halt> {
        let cluster = run.cluster()?;
        let namespace = run.name.namespace.clone();
        let current = run
            .with_retry(|| cluster.fetch_replicas(&namespace, &self.set))
            .await?
            .ok_or(Halt::Failed(FailureReason::EnsembleGone))?;
        run.ensure_same_ensemble(&current.uid)?;
        let is_applied =
            run.snapshot().await?.is_some_and(|snapshot| is_newest(&snapshot, self.revision));
        Ok(Found::applied_if(is_applied, current.resource_version))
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
        cluster.restore_template(namespace, &self.set, self.revision, &version, false).await
    }
}

/// Restores the earlier settings, and removes the annotations that record the newer ones.
pub(super) async fn restore_settings(
    run: &mut Run<'_>,
    object: &SettingsObject,
    changes: &[SettingChange],
) -> Result<(), Halt> {
    settings::write_changes(run, object, changes).await?;
    let cluster = run.cluster()?;
    let namespace = run.name.namespace.clone();
    let set = stateful_set(run);
    run.with_retry(|| cluster.clear_settings_annotations(&namespace, &set)).await
}

/// Deletes the planned pods that still aren't serving, and waits until each has been replaced.
pub(super) async fn replace_pods(run: &mut Run<'_>, pods: &[PlannedPod]) -> Result<(), Halt> {
    guard::ensure_allowed(run).await?;
    let cluster = run.cluster()?;
    let namespace = run.name.namespace.clone();
    for planned in pods {
        if run.snapshot().await?.is_some_and(|snapshot| !is_serving(&snapshot, planned)) {
            run.with_retry(|| cluster.delete_pod(&namespace, &planned.pod, &planned.uid, false))
                .await?;
        }
    }
    run.wait_until(0, |snapshot| {
        let replaced = pods
            .iter()
            .filter(|planned| is_replaced(snapshot, planned) || is_serving(snapshot, planned))
            .count();
        vec![check(
            Condition::PodsReplaced,
            replaced == pods.len(),
            format!("{replaced} of {}", pods.len()),
            snapshot.at,
        )]
    })
    .await
}

fn is_replaced(snapshot: &Snapshot, planned: &PlannedPod) -> bool {
    snapshot.pod(&planned.pod).is_some_and(|facts| facts.uid != planned.uid && !facts.terminating)
}

/// Returns whether the planned pod itself has started serving after all.
fn is_serving(snapshot: &Snapshot, planned: &PlannedPod) -> bool {
    snapshot
        .status
        .members
        .iter()
        .find(|member| member.facts.as_ref().is_some_and(|facts| facts.uid == planned.uid))
        .is_some_and(|member| member.state.is_serving())
}
