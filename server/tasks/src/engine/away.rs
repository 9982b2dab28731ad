//! Removes a member's pod. Rechecks the guards before each attempt, and waits while a PodDisruptionBudget blocks the eviction.

use std::time::Duration;

use menagerie_kubernetes::Evicted;
use menagerie_model::{
    MyId,
    operation::{Condition, Trouble},
    plan::Step,
};
use tokio::time::Instant;

use super::{
    conditions::check,
    guard::{self, Target},
    halt::Halt,
    look::Look,
    run::Run,
    scale::stateful_set,
};

/// The delay between eviction attempts. A budget is recalculated when a pod becomes Ready or a drain ends.
const AGAIN: Duration = Duration::from_secs(3);

/// Evicts the pod with this UID.
///
/// Deletes it instead if the member isn't serving, because a PodDisruptionBudget could block the eviction forever.
pub(super) async fn take(run: &mut Run<'_>, myid: MyId, (pod, uid): (&str, &str)) -> Result<(), Halt> {
    let (cluster, namespace) = (run.cluster()?, run.name.namespace.clone());
    loop {
        guard::pass(run, Target::Member(myid)).await?;
        let serves = run.look().await?.and_then(|look| look.member(myid).map(|member| member.state.serves()));
        let gone = if serves == Some(true) {
            cluster.evict_pod(&namespace, &stateful_set(run), pod, uid).await
        } else {
            cluster.delete_pod(&namespace, pod, uid, false).await.map(Evicted::Gone)
        };
        match gone {
            Ok(Evicted::Gone(_)) => return Ok(()),
            Ok(Evicted::NotNow { message }) => {
                run.keep(vec![check(Condition::BudgetAllows, false, message, run.services.clock.now())]).await?;
                if Instant::now() >= run.deadline {
                    let after_s = run.services.config.operation.step_timeout_s;
                    return Err(Halt::Guarded(Trouble::TimedOut { condition: Condition::BudgetAllows, after_s }));
                }
                run.sleep(AGAIN).await?;
            }
            Err(error) => run.later(error).await?,
        }
    }
}

/// Force-deletes the pod that a scale-down removes if its node is lost. It would otherwise stay terminating forever.
pub(super) async fn end_on_lost_node(run: &mut Run<'_>, look: &Look) -> Result<(), Halt> {
    let (Step::StopMember { pod, .. } | Step::ShrinkByOwner { pod, .. }) = &run.progress.steps[run.at].step else { return Ok(()) };
    let Some(left) = look.pod(pod).filter(|left| left.terminating) else { return Ok(()) };
    let (cluster, namespace, pod) = (run.cluster()?, run.name.namespace.clone(), pod.clone());
    if left.node.as_deref().is_some_and(|node| cluster.node_is_lost(node) == Some(true)) {
        run.answered(|| cluster.end_pod(&namespace, &pod, &left.uid, true)).await?;
    }
    Ok(())
}
