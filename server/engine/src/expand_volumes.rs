//! Expands the members' claims, and brings back members whose disks were full.

use std::time::Duration;

use menagerie_kubernetes::Expansion;
use menagerie_model::{
    actions::{expand_volumes::GrowingClaim, restart::PlannedPod},
    operations::{Check, Condition, FailureReason},
};

use super::{
    conditions::{self, check},
    guard,
    halt::Halt,
    run::Run,
    snapshot::Snapshot,
};

/// The claims' conditions aren't cached, so each round reads them from the API server.
const POLL_INTERVAL: Duration = Duration::from_secs(2);

/// Requests the size for all claims, and waits until each has it.
pub(super) async fn expand_claims(
    run: &mut Run<'_>,
    claims: &[GrowingClaim],
    storage: &str,
) -> Result<(), Halt> {
    guard::ensure_allowed(run).await?;
    let cluster = run.cluster()?;
    let namespace = run.name.namespace.clone();
    let is_stopped = run.await_snapshot().await?.observed.stopped.is_some();
    loop {
        let mut pending = Vec::new();
        for claim in claims {
            let object = format!("PersistentVolumeClaim {}", claim.name);
            match run.with_retry(|| cluster.expand_claim(&namespace, claim, storage, false)).await?
            {
                Expansion::Done => {}
                // A file system grows only while a pod has it mounted.
                Expansion::AwaitsNode(_) if is_stopped => {}
                Expansion::Pending(state) | Expansion::AwaitsNode(state) => {
                    pending.push(format!("; {}: {state}", claim.name))
                }
                Expansion::Infeasible(state) => {
                    return Err(Halt::Failed(FailureReason::KubernetesRefused {
                        message: format!("{object}: {state}"),
                    }));
                }
                Expansion::Gone => return Err(Halt::conflict(object)),
            }
        }
        let evidence =
            format!("{} of {}{}", claims.len() - pending.len(), claims.len(), pending.concat());
        run.save_checks(vec![check(
            Condition::VolumesExpanded,
            pending.is_empty(),
            evidence,
            run.clock.now(),
        )])
        .await?;
        if pending.is_empty() {
            return Ok(());
        }
        run.check_deadline(Condition::VolumesExpanded)?;
        run.sleep(POLL_INTERVAL).await?;
        run.check_abort().await?;
    }
}

/// Waits until the members serve with the leader's data.
pub(super) async fn recover_members(run: &mut Run<'_>, pods: &[PlannedPod]) -> Result<(), Halt> {
    guard::ensure_allowed(run).await?;
    for planned in pods {
        skip_back_off(run, planned).await?;
    }
    let steady_s = run.config.steady_s;
    run.wait_until(steady_s, |snapshot| {
        // The page has one row for each condition, so it shows the first member that isn't back.
        let mut checks = Vec::new();
        for planned in pods {
            checks = recovery_checks(snapshot, &planned.pod);
            if checks.iter().any(|check| !check.met) {
                break;
            }
        }
        checks
    })
    .await
}

/// Deletes a crashed pod, which Kubernetes would restart only after up to five minutes. In any
/// doubt, it is left to Kubernetes.
async fn skip_back_off(run: &mut Run<'_>, planned: &PlannedPod) -> Result<(), Halt> {
    let services = run.services;
    let Some(snapshot) = run.snapshot().await? else { return Ok(()) };
    if services
        .preflight_blocker(&snapshot.observed, &run.plan.intent, &planned.pod)
        .await
        .is_some()
    {
        return Ok(());
    }
    let cluster = run.cluster()?;
    // The server may start at any time, so each attempt looks again.
    while let Some(snapshot) = run.snapshot().await?
        && snapshot.member_in(&planned.pod).is_some_and(|member| {
            services.can_skip_back_off(&snapshot.status, &snapshot.observed, member)
        })
        && let Err(error) =
            cluster.delete_pod(&run.name.namespace, &planned.pod, &planned.uid, false).await
    {
        run.wait_to_retry(error).await?;
    }
    Ok(())
}

fn recovery_checks(snapshot: &Snapshot, pod: &str) -> Vec<Check> {
    let Some(member) = snapshot.member_in(pod) else {
        return vec![check(Condition::RespondsToSrvr, false, pod, snapshot.at)];
    };
    let checks =
        [conditions::member_serving(snapshot, member), conditions::znodes_equal(snapshot, member)];
    checks.map(|check| Check { evidence: format!("{pod}: {}", check.evidence), ..check }).into()
}
