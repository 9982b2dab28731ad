//! Deletes an ensemble.
//!
//! Once its object is gone the ensemble has no snapshot, so these steps query Kubernetes instead.
//! Each starts from the current state, so that the operation can resume after a crash.

use menagerie_kubernetes::{DeleteOutcome, WriteError};
use menagerie_model::{
    Timestamp,
    kubernetes::object::ObjectRef,
    operations::{Check, Condition, FailureReason},
    plan::{PlannedStep, Step},
};
use tokio::time::Instant;

use super::{conditions::check, guard, halt::Halt, run::Run};

/// How long everything must stay gone. An operator may recreate a StatefulSet while it cleans up a
/// deleted object. Within this time, that StatefulSet appears and is garbage-collected.
const OPERATOR_CLEANUP_S: i64 = 4;

/// Deletes the ensemble's top-level object, and waits until it and the members' pods are gone.
pub(super) async fn delete_object(
    run: &mut Run<'_>,
    object: &ObjectRef,
    stateful_sets: &[String],
) -> Result<(), Halt> {
    if pending_finalizers(run, object).await?.is_some() {
        guard::ensure_allowed(run).await?;
        if request_deletion(run, object).await? == DeleteOutcome::Replaced {
            return Ok(());
        }
    }
    let steady_s = if object.api_version == "apps/v1" { 0 } else { OPERATOR_CLEANUP_S };
    let mut gone_since: Option<Timestamp> = None;
    loop {
        let remaining = pending_finalizers(run, object).await?;
        let pods = remaining_workloads(run, stateful_sets)?;
        let now = run.clock.now();
        let is_gone = remaining.is_none() && pods.is_empty();
        gone_since = if is_gone { gone_since.or(Some(now)) } else { None };
        let evidence =
            remaining.as_ref().map(|finalizers| finalizers.join(", ")).unwrap_or_default();
        let checks: Vec<Check> = vec![
            check(Condition::ObjectGone, remaining.is_none(), evidence, now),
            check(Condition::PodsGone, pods.is_empty(), pods.join(", "), now),
        ];
        run.save_checks(checks).await?;
        if gone_since.is_some_and(|since| since.seconds_until(now) >= steady_s) {
            return Ok(());
        }
        if Instant::now() >= run.deadline {
            return Err(timeout_error(run, object, remaining));
        }
        run.tick().await?;
    }
}

/// Removes a finalizer that no controller handles, before it can block the deletion.
pub(super) async fn remove_finalizer(
    run: &mut Run<'_>,
    object: &ObjectRef,
    finalizer: &str,
) -> Result<(), Halt> {
    let cluster = run.cluster()?;
    let namespace = run.name.namespace.clone();
    let uid = run.plan.uid.clone();
    guard::ensure_allowed(run).await?;
    while let Err(error) = cluster.remove_finalizer(&namespace, object, &uid, finalizer).await {
        match error {
            // Probably just a status update, so try again.
            WriteError::Conflict { .. } => {
                run.check_deadline(Condition::FinalizerRemoved)?;
                run.tick().await?;
            }
            error => run.wait_to_retry(error).await?,
        }
    }
    run.save_checks(vec![check(Condition::FinalizerRemoved, true, finalizer, run.clock.now())])
        .await
}

/// Fails if one of the deleted StatefulSets has been recreated, because the claim then belongs to
/// its member.
pub(super) async fn ensure_not_recreated(run: &mut Run<'_>, claim: &str) -> Result<(), Halt> {
    let cluster = run.cluster()?;
    let namespace = run.name.namespace.clone();
    for set in stateful_sets(run) {
        if run.with_retry(|| cluster.fetch_replicas(&namespace, &set)).await?.is_some() {
            return Err(Halt::conflict(format!("PersistentVolumeClaim {claim}")));
        }
    }
    Ok(())
}

fn stateful_sets(run: &Run<'_>) -> Vec<String> {
    let sets = |planned: &PlannedStep| match &planned.step {
        Step::DeleteObject { stateful_sets, .. } => stateful_sets.clone(),
        _ => Vec::new(),
    };
    run.plan.steps.iter().flat_map(sets).collect()
}

/// Deletes the objects that Menagerie created alongside the StatefulSet.
pub(super) async fn delete_auxiliary(run: &mut Run<'_>, include_secret: bool) -> Result<(), Halt> {
    let cluster = run.cluster()?;
    let name = run.name.clone();
    let deleted = run.with_retry(|| cluster.delete_auxiliary(&name, include_secret)).await?;
    let now = run.clock.now();
    run.save_checks(vec![check(Condition::ObjectGone, true, deleted.to_string(), now)]).await
}

async fn request_deletion(run: &mut Run<'_>, object: &ObjectRef) -> Result<DeleteOutcome, Halt> {
    let cluster = run.cluster()?;
    let namespace = run.name.namespace.clone();
    let uid = run.plan.uid.clone();
    run.with_retry(|| cluster.delete_object(&namespace, object, &uid, false)).await
}

async fn pending_finalizers(
    run: &mut Run<'_>,
    object: &ObjectRef,
) -> Result<Option<Vec<String>>, Halt> {
    let cluster = run.cluster()?;
    let namespace = run.name.namespace.clone();
    let uid = run.plan.uid.clone();
    run.with_retry(|| cluster.pending_finalizers(&namespace, object, &uid)).await
}

/// Returns the StatefulSets and pods that still exist. Assumes that the StatefulSets do while the
/// cluster is unreachable or not yet synced.
fn remaining_workloads(run: &Run<'_>, stateful_sets: &[String]) -> Result<Vec<String>, Halt> {
    let cluster = run.cluster()?;
    if !cluster.state().ready || cluster.unreachable_since().is_some() {
        return Ok(stateful_sets.to_vec());
    }
    Ok(stateful_sets
        .iter()
        .flat_map(|set| cluster.remaining_objects(&run.name.namespace, set))
        .collect())
}

/// Builds the failure for a deletion that timed out. Names any stuck finalizers, so that the user
/// can find the responsible controller.
fn timeout_error(run: &Run<'_>, object: &ObjectRef, remaining: Option<Vec<String>>) -> Halt {
    match remaining {
        Some(finalizers) if !finalizers.is_empty() => Halt::Failed(FailureReason::DeletionHangs {
            object: format!("{} {}", object.kind, object.name),
            finalizers,
        }),
        remaining => {
            let condition =
                if remaining.is_some() { Condition::ObjectGone } else { Condition::PodsGone };
            Halt::Failed(FailureReason::TimedOut { condition, after_s: run.config.step_timeout_s })
        }
    }
}
