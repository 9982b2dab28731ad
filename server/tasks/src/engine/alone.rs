//! Locks an ensemble with a Kubernetes Lease next to its StatefulSet.
//!
//! The lease in Postgres isn't enough: another installation has its own database, and a cluster configured under two names has two rows.
//! Without permission to write Leases, nothing prevents such concurrent operations.

use menagerie_kubernetes::{Hand, Holder, lease_of};
use menagerie_model::{
    EnsembleName, OperationId,
    action::ActionKind,
    operation::{Condition, Trouble},
    plan::GuardFact,
};
use menagerie_service::Services;
use tokio::time::{Instant, sleep};
use tracing::debug;

use super::{conditions::check, halt::Halt, hold::lease_for, run::Run};

/// Acquires the Lease before the first remaining step.
///
/// If it has another holder, waits for one lease duration. A renewal in that time pauses this operation. Otherwise the holder is considered
/// dead.
pub(super) async fn take(run: &mut Run<'_>) -> Result<(), Halt> {
    if run.plan.intent.action() == ActionKind::Create {
        return Ok(());
    }
    let (cluster, set, span) = (run.cluster()?, run.services.stateful_set(&run.name), lease_for(run.services));
    run.renew_deadline();
    let mut seen: Option<(String, Instant)> = None;
    loop {
        let by = Holder { id: &run.id.0, span, now: run.services.clock.now() };
        let dead = seen.as_ref().filter(|(_, since)| since.elapsed() > span).map(|(version, _)| version.as_str());
        match cluster.take_hold(&run.name.namespace, &set, by, dead).await {
            Ok(Hand::Ours | Hand::Unknown) => return Ok(()),
            Ok(Hand::Free) => {}
            Ok(Hand::Others { holder, version }) => {
                if seen.as_ref().is_some_and(|(before, _)| *before != version) {
                    return Err(Halt::Guarded(Trouble::GuardFailed { fact: GuardFact::HeldElsewhere { holder } }));
                }
                let held = format!("Lease {}: {holder}", lease_of(&set));
                run.keep(vec![check(Condition::GuardsPass, false, held, run.services.clock.now())]).await?;
                seen.get_or_insert_with(|| (version, Instant::now()));
            }
            Err(error) => run.later(error).await?,
        }
        run.pause().await?;
    }
}

/// Releases the Lease. Call it before recording that the work has stopped. If it fails, the next operation waits for the Lease to expire.
pub(super) async fn leave(run: &Run<'_>) {
    let Ok(cluster) = run.cluster() else { return };
    let set = run.services.stateful_set(&run.name);
    // The write may conflict with a renewal.
    for _ in 0..3 {
        match cluster.leave_hold(&run.name.namespace, &set, &run.id.0).await {
            Ok(_) => return,
            Err(error) => debug!(operation.id = %run.id, error = %error, "could not release the Lease of ensemble `{}`", run.name),
        }
    }
}

/// Renews the Lease periodically, and returns once another holder has taken it over.
pub(super) async fn lost(services: &Services, name: &EnsembleName, id: &OperationId) {
    let span = lease_for(services);
    let mut had = false;
    loop {
        sleep(span / 3).await;
        let Some(cluster) = services.clusters.find(&name.cluster) else { continue };
        let by = Holder { id: &id.0, span, now: services.clock.now() };
        match cluster.keep_hold(&name.namespace, &services.stateful_set(name), by).await {
            Ok(Hand::Ours) => had = true,
            Ok(Hand::Others { .. }) if had => return,
            Ok(_) => {}
            Err(error) => debug!(operation.id = %id, error = %error, "could not renew the Lease of ensemble `{name}`"),
        }
    }
}
