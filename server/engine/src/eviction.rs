//! Removes a member's pod. Rechecks the guards before each attempt, and waits while a
//! PodDisruptionBudget blocks the eviction.
//!
//! # Invariants
//!
//! - A member that the quorum needs is never removed while another member's pod is about to
//!   terminate.

use std::time::Duration;

use menagerie_kubernetes::EvictOutcome;
use menagerie_model::{
    MyId, Uid,
    operations::{Condition, FailureReason},
    plan::Step,
};
use tokio::time::Instant;

use super::{
    conditions::check,
    deployment,
    guard::{self, Target},
    halt::Halt,
    run::Run,
    scale::stateful_set,
    snapshot::Snapshot,
};

/// The delay between eviction attempts. A budget is recalculated when a pod becomes Ready or a
/// drain ends.
const RETRY_DELAY: Duration = Duration::from_secs(3);

/// Evicts the pod with this UID.
///
/// Deletes it instead if the member isn't serving, because a PodDisruptionBudget could block the
/// eviction forever.
pub(super) async fn remove_pod(
    run: &mut Run<'_>,
    myid: MyId,
    pod: &str,
    uid: &Uid,
) -> Result<(), Halt> {
    let cluster = run.cluster()?;
    let namespace = run.name.namespace.clone();
    loop {
        guard::await_pass(run, Target::Member(myid)).await?;
        let passed_at = Instant::now();
        deployment::ensure_unchanged(run).await?;
        if passed_at.elapsed() >= guard::MAX_SNAPSHOT_AGE {
            run.check_deadline(Condition::GuardsPass)?;
            continue;
        }
        let is_serving = run
            .snapshot()
            .await?
            .and_then(|snapshot| snapshot.member(myid).map(|member| member.state.is_serving()));
        let result = if is_serving == Some(true) {
            cluster.evict_pod(&namespace, &stateful_set(run), pod, uid).await
        } else {
            cluster.delete_pod(&namespace, pod, uid, false).await.map(EvictOutcome::Removed)
        };
        match result {
            Ok(EvictOutcome::Removed(_)) => return Ok(()),
            Ok(EvictOutcome::Blocked { message }) => {
                run.save_checks(vec![check(
                    Condition::BudgetAllows,
                    false,
                    message,
                    run.clock.now(),
                )])
                .await?;
                if Instant::now() >= run.deadline {
                    let after_s = run.config.step_timeout_s;
                    return Err(Halt::Blocked(FailureReason::TimedOut {
                        condition: Condition::BudgetAllows,
                        after_s,
                    }));
                }
                run.sleep(RETRY_DELAY).await?;
            }
            Err(error) => run.wait_to_retry(error).await?,
        }
    }
}

/// Force-deletes the pod that a scale-down removes if its node is lost. It would otherwise stay
/// terminating forever.
pub(super) async fn force_delete_on_lost_node(
    run: &mut Run<'_>,
    snapshot: &Snapshot,
) -> Result<(), Halt> {
    let (Step::StopMember { pod, .. } | Step::ShrinkByOwner { pod, .. }) =
        &run.progress.steps[run.step_index].step
    else {
        return Ok(());
    };
    let Some(facts) = snapshot.pod(pod).filter(|facts| facts.terminating) else { return Ok(()) };
    let cluster = run.cluster()?;
    let namespace = run.name.namespace.clone();
    let pod = pod.clone();
    if facts.node.as_deref().is_some_and(|node| cluster.is_node_lost(node) == Some(true)) {
        run.with_retry(|| cluster.terminate_pod(&namespace, &pod, &facts.uid, true)).await?;
    }
    Ok(())
}
