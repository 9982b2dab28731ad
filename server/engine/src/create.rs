//! Creates an ensemble: applies its objects, then waits for its voters and watches them. Applying
//! the objects is idempotent.

use std::time::Duration;

use menagerie_model::{
    actions::intent::Intent,
    ensemble::driver::DriverKind,
    operations::{Check, Condition, FailureReason},
};
use menagerie_zookeeper::reconfig::{ReconfigError, SuperUser};
use tokio::time::{Instant, sleep};
use tracing::warn;

use super::{
    conditions::{self, ExpectedVoters, check},
    halt::Halt,
    operator_scale,
    run::Run,
};

/// How often to check whether OpenSaola has created the ZookeeperCluster for its Middleware.
const POLL_INTERVAL: Duration = Duration::from_secs(1);

/// Applies every object of the bundle. With server-side apply, objects written before a crash stay
/// as they are.
///
/// Records the UID, because an object recreated under the same name is a different ensemble.
pub(super) async fn write_objects(run: &mut Run<'_>, count: u16) -> Result<(), Halt> {
    let cluster = run.cluster()?;
    let Intent::Create(spec) = run.plan.intent.clone() else {
        return Err(Halt::Failed(FailureReason::EnsembleGone));
    };
    let name = run.name.clone();
    let clock = run.clock;
    let uid = run.with_retry(|| cluster.apply_bundle(&name, &spec, clock.now(), false)).await?;
    run.record_created_uid(uid);
    let now = run.clock.now();
    run.save_checks(vec![check(
        Condition::ObjectsWritten,
        true,
        format!("{count} of {count}"),
        now,
    )])
    .await
}

/// Waits until all voters are serving under one leader, and ensures that the ensemble is marked as
/// formed.
///
/// The `formed` task sets that mark as soon as a majority serves. From then on, a member with an
/// empty volume joins the others and never forms its own ensemble.
pub(super) async fn await_serving(run: &mut Run<'_>, voters: u16) -> Result<(), Halt> {
    let steady_s = run.config.steady_s;
    let is_native = uses_own_bundle(run);
    let refused_record = adopt_record(run, voters).await?;
    run.wait_until(steady_s, |snapshot| {
        let pods = snapshot
            .status
            .members
            .iter()
            .filter(|member| member.facts.as_ref().is_some_and(|facts| facts.phase == "Running"))
            .count();
        let mut checks = vec![check(
            Condition::PodsStarted,
            pods as u16 >= voters,
            format!("{pods} of {voters}"),
            snapshot.at,
        )];
        checks.extend(conditions::ensemble_checks(snapshot, ExpectedVoters { voters, down: 0 }));
        checks.extend((!is_native).then(|| operator_scale::caught_up(snapshot)));
        checks
    })
    .await?;
    run.progress.steps[run.step_index].checks.extend(refused_record);
    if run.plan.is_for_outage() {
        super::last_known_good::record(run).await?;
    }
    if !is_native {
        return Ok(());
    }
    let cluster = run.cluster()?;
    let name = run.name.clone();
    let uid = run.plan.uid.clone();
    run.with_retry(|| cluster.mark_formed(&name, &uid)).await
}

/// Tells the pravega operator that its `CLUSTER_SIZE` znode exists in the adopted data, and sets it
/// to the new size.
///
/// Returns an unmet check if the members refuse the write. The step continues, because waiting
/// wouldn't help and the ensemble is serving.
async fn adopt_record(run: &mut Run<'_>, voters: u16) -> Result<Option<Check>, Halt> {
    let Intent::Create(spec) = &run.plan.intent else { return Ok(None) };
    if !spec.reuses_volumes || !matches!(spec.driver, DriverKind::Pravega | DriverKind::OpenSaola) {
        return Ok(None);
    }
    let cluster = run.cluster()?;
    let name = run.name.clone();
    while !run.with_retry(|| cluster.mark_meta_root_created(&name.namespace, &name.name)).await?
        && Instant::now() < run.deadline
    {
        sleep(POLL_INTERVAL).await;
    }
    // The operator writes the znode only when the size changes. It is set as soon as a quorum
    // serves, before any member may stop.
    run.wait_until(0, |snapshot| {
        vec![check(Condition::OneLeader, snapshot.leader().is_some(), "", snapshot.at)]
    })
    .await?;
    loop {
        let hosts = run.services.hosts_of(&name).await;
        let addresses: Vec<_> = hosts.hosts.iter().map(|host| host.address).collect();
        let result = async {
            SuperUser::connect_anonymously(&addresses).await?.record_size(&name.name, voters).await
        }
        .await;
        let Err(error) = result else { return Ok(None) };
        let evidence =
            format!("/zookeeper-operator/{} CLUSTER_SIZE={voters}: {}", name.name, error.code());
        let unmet = check(Condition::OwnerCaughtUp, false, evidence, run.clock.now());
        if matches!(error, ReconfigError::NoAuth) {
            warn!(ensemble = %name, voters, "could not set the operator's CLUSTER_SIZE: the \
                members require sign-in or an ACL refuses");
            return Ok(Some(unmet));
        }
        run.save_checks(vec![unmet]).await?;
        run.check_deadline(Condition::OwnerCaughtUp)?;
        run.tick().await?;
    }
}

/// Returns whether the ensemble is created from Menagerie's own bundle. Only those members read the
/// formed mark.
fn uses_own_bundle(run: &Run<'_>) -> bool {
    matches!(&run.plan.intent, Intent::Create(spec) if spec.driver == DriverKind::StatefulSet)
}

/// Waits until the ensemble has stayed healthy for `seconds`.
pub(super) async fn watch(run: &mut Run<'_>, seconds: u16) -> Result<(), Halt> {
    let expected = ExpectedVoters {
        voters: run.plan.after.voters.len() as u16,
        down: run.planned_down_voters(),
    };
    run.wait_until(seconds, |snapshot| conditions::ensemble_checks(snapshot, expected).into()).await
}
