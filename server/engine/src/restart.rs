//! Restarts one member: removes its pod once, by UID, then waits for the restart checks
//! (`conditions`) and verifies that no data was lost.
//!
//! The current leader always goes last, regardless of which member led at planning time.

use menagerie_model::{
    MyId, Uid, Zxid, actions::intent::Intent, ensemble::member::PodFacts, operations, plan::Step,
};

use super::{
    adopt,
    conditions::{self, ExpectedVoters},
    data_loss, deployment, eviction,
    halt::Halt,
    last_known_good, password, pods, preflight,
    run::Run,
    security,
    snapshot::{Snapshot, serving_srvr},
    upgrade,
};

/// Moves the current leader's restart after all other pending restarts of the same round.
pub(super) fn put_leader_last(run: &mut Run<'_>) {
    if !matches!(run.progress.steps[run.step_index].step, Step::RestartMember { .. }) {
        return;
    }
    let leader = Snapshot::take(run.state, &run.name, run.clock)
        .and_then(|snapshot| snapshot.leader().map(|leader| leader.myid));
    if let Some(leader) = leader {
        let steps = &mut run.progress.steps[run.step_index..];
        let round = steps
            .iter()
            .take_while(|record| !matches!(record.step, Step::Adoption(_) | Step::Security(_)))
            .count();
        operations::move_leader_last(&mut steps[..round], leader);
    }
}

/// Points the later restarts at the pods that exist now. Those that `is_outdated` doesn't select
/// are only checked.
pub(super) fn target_current_pods(
    run: &mut Run<'_>,
    snapshot: &Snapshot,
    is_outdated: impl Fn(&str) -> bool,
) {
    for record in &mut run.progress.steps[run.step_index..] {
        if let Step::RestartMember { pod, uid, .. } = &mut record.step {
            *uid = match snapshot.pod(pod) {
                Some(facts) if is_outdated(pod) => facts.uid.clone(),
                _ => Uid::default(),
            };
        }
    }
}

/// Removes the pod if it is still the planned one, and waits until its replacement is serving like
/// the others.
pub(super) async fn restart_member(
    run: &mut Run<'_>,
    myid: MyId,
    pod: &str,
    uid: &Uid,
) -> Result<(), Halt> {
    if pods::is_up_to_date(run, pod, uid).await? {
        return pods::skip_restart(run, myid).await;
    }
    let old_uid = uid_to_remove(run, pod, uid).await?;
    if let Some(old_uid) = &old_uid {
        preflight::await_pass(run, pod).await?;
        deployment::ensure_startable(run).await?;
        data_loss::record_watermark(run, Some(myid)).await?;
        eviction::remove_pod(run, myid, pod, old_uid).await?;
    }
    let watermark = run.progress.steps[run.step_index].watermark;
    // In a round, the planned pod itself may have the right template already.
    let uid = &old_uid.clone().unwrap_or_else(|| {
        if run.plan.intent.action().has_rounds() { Uid::default() } else { uid.clone() }
    });
    let expected = ExpectedVoters {
        voters: run.plan.now.voters.len() as u16,
        down: run.planned_down_voters(),
    };
    let steady_s = run.config.steady_s;
    let version = match &run.plan.intent {
        Intent::Upgrade { version, .. } => Some(version.clone()),
        _ => None,
    };
    let mut target_zxid: Option<Zxid> = None;
    run.wait_until(steady_s, |snapshot| {
        target_zxid = target_zxid.or_else(|| catch_up_target(snapshot, myid, uid));
        let mut checks = conditions::restart_checks(snapshot, myid, uid, target_zxid, expected);
        checks.extend(
            snapshot
                .member(myid)
                .zip(watermark)
                .map(|(member, watermark)| data_loss::data_preserved(snapshot, member, watermark)),
        );
        checks.extend(
            version
                .as_deref()
                .zip(snapshot.member(myid))
                .map(|(version, member)| upgrade::version_reported(snapshot, member, version)),
        );
        checks
    })
    .await?;
    Box::pin(security::verify_member(run, pod)).await?;
    last_known_good::record(run).await?;
    pods::verify_new_pod(run, pod).await
}

/// Returns the pod's UID if it still needs a restart.
///
/// A pod with another UID than planned has already been restarted, externally or by this operation
/// before a crash. It needs another restart only if it doesn't run the upgrade's image.
async fn uid_to_remove(run: &mut Run<'_>, pod: &str, uid: &Uid) -> Result<Option<Uid>, Halt> {
    if run.plan.intent.action().is_adoption() {
        return adopt::uid_to_remove(run, pod).await;
    }
    if matches!(run.plan.intent, Intent::Security(_)) && !password::is_rotation(run) {
        return security::uid_to_remove(run, pod).await;
    }
    loop {
        if let Some(snapshot) = run.snapshot().await? {
            let is_old = |facts: &&PodFacts| {
                !facts.terminating
                    && (facts.uid == *uid || upgrade::runs_another_image(run, &snapshot, facts))
            };
            return Ok(snapshot.pod(pod).filter(is_old).map(|facts| facts.uid.clone()));
        }
        run.tick().await?;
    }
}

/// Returns the leader's zxid once the new pod is serving. Callers keep the first value as the zxid
/// that the member must reach.
pub(super) fn catch_up_target(snapshot: &Snapshot, myid: MyId, old_uid: &Uid) -> Option<Zxid> {
    let member = snapshot.member(myid)?;
    let is_new = member.facts.as_ref().is_some_and(|facts| facts.uid != *old_uid);
    if !is_new || serving_srvr(member).is_none() {
        return None;
    }
    snapshot.leader().and_then(serving_srvr).map(|srvr| srvr.zxid)
}
