//! Creates an ensemble: applies its objects, then waits for its voters and watches them. Applying the objects is idempotent.

use std::time::Duration;

use menagerie_model::{
    ensemble::driver::DriverKind,
    operation::{Check, Condition, Trouble},
    plan::Intent,
};
use menagerie_zookeeper::reconfig::{ReconfigError, SuperUser};
use tokio::time::{Instant, sleep};
use tracing::warn;

use super::{
    by_owner,
    conditions::{self, Wanted, check},
    halt::Halt,
    run::Run,
};

/// How often to check whether OpenSaola has created the object beneath its own.
const LOOK: Duration = Duration::from_secs(1);

/// Applies every object of the bundle. With server-side apply, objects written before a crash stay as they are.
///
/// Records the UID, because an object recreated under the same name is a different ensemble.
pub(super) async fn write_objects(run: &mut Run<'_>, count: u16) -> Result<(), Halt> {
    let cluster = run.cluster()?;
    let Intent::Create(spec) = run.plan.intent.clone() else {
        return Err(Halt::Failed(Trouble::EnsembleGone));
    };
    let name = run.name.clone();
    let uid = run.answered(|| cluster.apply_bundle(&name, &spec, false)).await?;
    run.made(uid);
    let now = run.services.clock.now();
    run.keep(vec![check(Condition::ObjectsWritten, true, format!("{count} of {count}"), now)]).await
}

/// Waits until all voters are serving under one leader, and ensures that the ensemble is marked as formed.
///
/// The `formed` task sets that mark as soon as a majority serves. From then on, a member with an empty volume joins the others and never
/// forms its own ensemble.
pub(super) async fn await_serving(run: &mut Run<'_>, voters: u16) -> Result<(), Halt> {
    let steady_s = run.services.config.operation.steady_s;
    let ours = is_ours(run);
    let refused_record = adopt_record(run, voters).await?;
    run.until(steady_s, |look| {
        let pods = look.status.members.iter().filter(|member| member.facts.as_ref().is_some_and(|facts| facts.phase == "Running")).count();
        let mut checks = vec![check(Condition::PodsStarted, pods as u16 >= voters, format!("{pods} of {voters}"), look.at)];
        checks.extend(conditions::whole(look, Wanted { voters, out: 0 }));
        checks.extend((!ours).then(|| by_owner::caught_up(look)));
        checks
    })
    .await?;
    run.progress.steps[run.at].checks.extend(refused_record);
    if !ours {
        return Ok(());
    }
    let (cluster, name, uid) = (run.cluster()?, run.name.clone(), run.plan.uid.clone());
    run.answered(|| cluster.mark_formed(&name, &uid)).await
}

/// Tells the pravega operator that its record exists in the adopted data, and sets that record to the new size.
///
/// Returns an unmet check if the members refuse the write. The step continues, because waiting wouldn't help and the ensemble is serving.
async fn adopt_record(run: &mut Run<'_>, voters: u16) -> Result<Option<Check>, Halt> {
    let Intent::Create(spec) = &run.plan.intent else { return Ok(None) };
    if !spec.takes_over || !matches!(spec.driver, DriverKind::Pravega | DriverKind::OpenSaola) {
        return Ok(None);
    }
    let (cluster, name) = (run.cluster()?, run.name.clone());
    while !run.answered(|| cluster.note_root(&name.namespace, &name.name)).await? && Instant::now() < run.deadline {
        sleep(LOOK).await;
    }
    // The operator writes the record only when the size changes. It is set as soon as a quorum serves, before any member may stop.
    run.until(0, |look| vec![check(Condition::OneLeader, look.leader().is_some(), "", look.at)]).await?;
    loop {
        let through = run.services.hosts_of(&name).await;
        let addresses: Vec<_> = through.hosts.iter().map(|host| host.address).collect();
        let written = async { SuperUser::anybody(&addresses).await?.record_size(&name.name, voters).await }.await;
        let Err(error) = written else { return Ok(None) };
        let evidence = format!("/zookeeper-operator/{} CLUSTER_SIZE={voters}: {}", name.name, error.word());
        let unmet = check(Condition::OwnerCaughtUp, false, evidence, run.services.clock.now());
        if matches!(error, ReconfigError::NoAuth) {
            warn!(ensemble = %name, voters, "could not set the operator's CLUSTER_SIZE: the members require sign-in or an ACL refuses");
            return Ok(Some(unmet));
        }
        run.keep(vec![unmet]).await?;
        run.in_time(Condition::OwnerCaughtUp)?;
        run.pause().await?;
    }
}

/// Returns whether the ensemble is created from Menagerie's own bundle. Only those members read the formed mark.
fn is_ours(run: &Run<'_>) -> bool {
    matches!(&run.plan.intent, Intent::Create(spec) if spec.driver == DriverKind::StatefulSet)
}

/// Waits until the ensemble has stayed healthy for `seconds`.
pub(super) async fn watch(run: &mut Run<'_>, seconds: u16) -> Result<(), Halt> {
    let wanted = Wanted { voters: run.plan.after.voters.len() as u16, out: run.known_out() };
    run.until(seconds, |look| conditions::whole(look, wanted).into()).await
}
