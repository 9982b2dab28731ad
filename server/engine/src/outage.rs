//! Tries a change on one member while none serves.

use std::time::Duration;

use menagerie_kubernetes::{LiveStopState, StopCommand};
use menagerie_model::{
    Member, MyId, Uid,
    actions::{restart::PlannedPod, settings::SettingsObject},
    operations::{Condition, FailureReason},
    plan::GuardFact,
};
use menagerie_planner::outage;
use tokio::time::Instant;

use super::{
    conditions::check,
    guard::{self, Target},
    halt::Halt,
    last_known_good, preflight,
    run::Run,
    settings,
    snapshot::Snapshot,
    stop,
};

/// The first start may come before the pod's DNS name is ready.
const MAX_RESTARTS: u32 = 2;
/// How long a member must serve without the change to be left alone.
const LASTING_SERVICE: Duration = Duration::from_secs(60);

/// Returns whether the pod still has this UID, and isn't terminating.
fn is_untouched(snapshot: &Snapshot, pod: &str, uid: &Uid) -> bool {
    snapshot.pod(pod).is_some_and(|facts| facts.uid == *uid && !facts.terminating)
}

fn is_serving(snapshot: &Snapshot, pod: &str) -> bool {
    snapshot.status.members.iter().any(|member| member.pod == pod && member.state.is_serving())
}

fn is_outdated(snapshot: &Snapshot, member: &Member) -> bool {
    member.facts.as_ref().is_some_and(|facts| !facts.terminating)
        && !snapshot.observed.last_known_good.is_newest_in(member)
}

fn is_on_trial(current: &LiveStopState) -> bool {
    current.replicas == Some(1)
}

/// Replaces the pod, and waits until its successor has loaded its data.
pub(super) async fn try_change(
    run: &mut Run<'_>,
    myid: MyId,
    pod: &str,
    uid: &Uid,
) -> Result<(), Halt> {
    let cluster = run.cluster()?;
    // The quorum may come back at any time, so each attempt checks again.
    while is_untouched(&run.await_snapshot().await?, pod, uid) {
        preflight::await_pass(run, pod).await?;
        guard::await_pass(run, Target::NoMember).await?;
        match cluster.delete_pod(&run.name.namespace, pod, uid, false).await {
            Ok(_) => break,
            Err(error) => run.wait_to_retry(error).await?,
        }
    }
    await_loaded(run, myid, Some(uid)).await
}

/// Tries the settings on one pod, and writes them for all if it loads its data.
pub(super) async fn try_settings(
    run: &mut Run<'_>,
    object: &SettingsObject,
    myid: MyId,
    pod: &str,
    uid: &Uid,
) -> Result<(), Halt> {
    let trial = async {
        if settings::trial::begin(run, object, pod, uid).await? {
            try_change(run, myid, pod, uid).await?;
        }
        settings::trial::accept(run, object, pod).await
    };
    let halt = match trial.await {
        result @ (Ok(()) | Err(Halt::ShuttingDown | Halt::LeaseLost)) => return result,
        // After a pause, the pod would no longer have the settings that it is to prove.
        Err(Halt::Blocked(reason)) => Halt::Failed(reason),
        Err(halt) => halt,
    };
    run.renew_deadline();
    settings::trial::discard(run, object, pod).await?;
    let snapshot = run.await_snapshot().await?;
    // A server that keeps running keeps the settings with which it has started.
    if snapshot.pod(pod).is_some_and(|facts| facts.uid != *uid && facts.restarts <= MAX_RESTARTS) {
        settings::require_restart(run, object).await?;
    }
    Err(halt)
}

/// Replaces the other pods as soon as they don't serve. One that serves may only do so for moments,
/// until it meets the fault again.
pub(super) async fn replace_others(run: &mut Run<'_>, pods: &[PlannedPod]) -> Result<(), Halt> {
    let cluster = run.cluster()?;
    let mut serving_since = Instant::now();
    loop {
        let snapshot = guard::await_passing_snapshot(run, Target::NoMember).await?;
        let old: Vec<&PlannedPod> = pods
            .iter()
            .filter(|planned| is_untouched(&snapshot, &planned.pod, &planned.uid))
            .collect();
        for planned in old.iter().filter(|planned| !is_serving(&snapshot, &planned.pod)) {
            serving_since = Instant::now();
            if let Err(error) =
                cluster.delete_pod(&run.name.namespace, &planned.pod, &planned.uid, false).await
            {
                run.wait_to_retry(error).await?;
                break;
            }
        }
        if old.is_empty() || serving_since.elapsed() >= LASTING_SERVICE {
            let mut others = snapshot
                .status
                .members
                .iter()
                .filter(|member| pods.iter().any(|planned| planned.pod == member.pod));
            if old.is_empty() && !others.any(|member| is_outdated(&snapshot, member)) {
                settings::trial::credit(run).await?;
            }
            let evidence = format!("{} of {}", pods.len() - old.len(), pods.len());
            return run
                .save_checks(vec![check(Condition::PodsReplaced, true, evidence, snapshot.at)])
                .await;
        }
        run.check_deadline(Condition::PodsReplaced)?;
        run.tick().await?;
    }
}

/// Starts the first member, and stops it again whether or not it has loaded its data.
pub(super) async fn try_while_stopped(
    run: &mut Run<'_>,
    myid: MyId,
    members: u16,
) -> Result<(), Halt> {
    let start = StopCommand::Trial { members, is_running: true };
    match stop::write(run, &start, is_on_trial, |current| current.is_stopped).await {
        // This step can't be aborted, so a pause could last for good.
        Err(Halt::Blocked(reason)) => return Err(Halt::Failed(reason)),
        started => started?,
    }
    let mut result = await_loaded(run, myid, None).await;
    if result.is_ok() {
        result = last_known_good::record_newest(run).await;
    }
    if matches!(result, Err(Halt::ShuttingDown | Halt::LeaseLost)) {
        return result;
    }
    run.renew_deadline();
    let end = StopCommand::Trial { members, is_running: false };
    stop::write(run, &end, |current| current.is_stopped, is_on_trial).await?;
    result?;
    run.wait_until(0, |snapshot| vec![stop::pods_gone(snapshot)]).await
}

async fn await_loaded(run: &mut Run<'_>, myid: MyId, replaced: Option<&str>) -> Result<(), Halt> {
    let steady_s = run.config.steady_s;
    run.wait_until(steady_s, |snapshot| {
        let member = snapshot.member(myid);
        let has_loaded = member.is_some_and(|member| {
            outage::has_loaded(&snapshot.observed.last_known_good, member, replaced)
        });
        vec![check(
            Condition::DataLoaded,
            has_loaded,
            member.map_or("", |member| &member.pod),
            snapshot.at,
        )]
    })
    .await
}

impl Run<'_> {
    /// Fails the operation if the member that tries the change keeps crashing with it.
    pub fn check_trial(&self, snapshot: &Snapshot) -> Result<(), Halt> {
        let Some((myid, replaced)) = self.progress.steps[self.step_index].step.trial() else {
            return Ok(());
        };
        let pod = snapshot.member(myid).and_then(|member| member.facts.as_deref());
        let keeps_crashing = pod.is_some_and(|pod| {
            Some(pod.uid.as_str()) != replaced && !pod.terminating && pod.restarts > MAX_RESTARTS
        });
        if !keeps_crashing {
            return Ok(());
        }
        let cause = snapshot.status.all_findings().find_map(|finding| finding.down_cause(myid));
        Err(Halt::Failed(FailureReason::GuardFailed { fact: GuardFact::VoterDown { myid, cause } }))
    }
}
