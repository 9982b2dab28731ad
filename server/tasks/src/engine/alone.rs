//! That nobody else changes the ensemble meanwhile: another panel has another Postgres, and one cluster under two names has two rows in this one. They
//! meet at a Lease beside the StatefulSet. Where the panel may not write one, nothing keeps them apart.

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

/// Takes the ensemble in hand before the first step that is left. Another holder is given as long as it may be silent: one that shows a sign of life
/// pauses this operation, and one that does not has died.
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

/// Lets others have it, before it is recorded that the work stopped. One that is not told waits as long as a dead holder may be silent.
pub(super) async fn leave(run: &Run<'_>) {
    let Ok(cluster) = run.cluster() else { return };
    let set = run.services.stateful_set(&run.name);
    // The heartbeat may have written at the same moment.
    for _ in 0..3 {
        match cluster.leave_hold(&run.name.namespace, &set, &run.id.0).await {
            Ok(_) => return,
            Err(error) => debug!(operation.id = %run.id, error = %error, "could not leave ensemble `{}` to others", run.name),
        }
    }
}

/// Renews the hold beside the work, and returns once somebody else has it.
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
            Err(error) => debug!(operation.id = %id, error = %error, "could not renew the hold on ensemble `{name}`"),
        }
    }
}
