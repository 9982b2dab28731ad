//! Locks an ensemble with a Kubernetes Lease next to its StatefulSet.
//!
//! The lease in Postgres isn't enough: another installation has its own database, and a cluster
//! configured under two names has two rows. Without permission to write Leases, nothing prevents
//! such concurrent operations.

use std::time::Duration;

use backon::{ConstantBuilder, Retryable};
use menagerie_kubernetes::{LeaseHolder, LeaseState, lease_name};
use menagerie_model::{
    EnsembleName, OperationId,
    actions::ActionKind,
    operations::{Condition, FailureReason},
    plan::GuardFact,
};
use tokio::time::{Instant, sleep};
use tracing::debug;

use super::{Engine, conditions::check, halt::Halt, heartbeat::lease_duration, run::Run};

/// Acquires the Lease before the first remaining step.
///
/// If it has another holder, waits for one lease duration. A renewal in that time pauses this
/// operation. Otherwise the holder is considered dead.
pub(super) async fn acquire(run: &mut Run<'_>) -> Result<(), Halt> {
    if run.plan.intent.action() == ActionKind::Create {
        return Ok(());
    }
    let cluster = run.cluster()?;
    let set = run.state.stateful_set(&run.name);
    let duration = lease_duration(run.config);
    run.renew_deadline();
    let mut first_seen: Option<(String, Instant)> = None;
    loop {
        let claimant = LeaseHolder { id: &run.id.0, duration, now: run.clock.now() };
        let expired_version = first_seen
            .as_ref()
            .filter(|(_, since)| since.elapsed() > duration)
            .map(|(version, _)| version.as_str());
        match cluster.acquire_lease(&run.name.namespace, &set, claimant, expired_version).await {
            Ok(LeaseState::Acquired | LeaseState::Unknown) => return Ok(()),
            Ok(LeaseState::Free) => {}
            Ok(LeaseState::HeldByOther { holder, version }) => {
                if first_seen.as_ref().is_some_and(|(before, _)| *before != version) {
                    return Err(Halt::Blocked(FailureReason::GuardFailed {
                        fact: GuardFact::LeaseHeldByOther { holder },
                    }));
                }
                let evidence = format!("Lease {}: {holder}", lease_name(&set));
                run.save_checks(vec![check(
                    Condition::GuardsPass,
                    false,
                    evidence,
                    run.clock.now(),
                )])
                .await?;
                first_seen.get_or_insert_with(|| (version, Instant::now()));
            }
            Err(error) => run.wait_to_retry(error).await?,
        }
        run.tick().await?;
    }
}

/// Releases the Lease. Call it before recording that the work has stopped. If it fails, the next
/// operation waits for the Lease to expire.
pub(super) async fn release(run: &Run<'_>) {
    let Ok(cluster) = run.cluster() else { return };
    let set = run.state.stateful_set(&run.name);
    // The write may conflict with a renewal.
    let backoff = ConstantBuilder::new().with_delay(Duration::ZERO).with_max_times(2);
    let attempt = || cluster.release_lease(&run.name.namespace, &set, &run.id.0);
    if let Err(error) = attempt.retry(backoff).await {
        debug!(
            operation.id = %run.id,
            error = %error,
            "could not release the Lease of ensemble `{}`",
            run.name
        );
    }
}

/// Renews the Lease periodically, and returns once another holder has taken it over.
pub(super) async fn renew_until_lost(engine: &Engine, name: &EnsembleName, id: &OperationId) {
    let duration = lease_duration(&engine.config.operation);
    let mut was_held = false;
    loop {
        sleep(duration / 3).await;
        let Some(cluster) = engine.clusters.find(&name.cluster) else { continue };
        let claimant = LeaseHolder { id: &id.0, duration, now: engine.clock.now() };
        match cluster.renew_lease(&name.namespace, &engine.state.stateful_set(name), claimant).await
        {
            Ok(LeaseState::Acquired) => was_held = true,
            Ok(LeaseState::HeldByOther { .. }) if was_held => return,
            Ok(_) => {}
            Err(error) => {
                debug!(
                    operation.id = %id,
                    error = %error,
                    "could not renew the Lease of ensemble `{name}`"
                )
            }
        }
    }
}
