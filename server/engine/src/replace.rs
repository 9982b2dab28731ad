//! Replaces a lost member.
//!
//! Deletes its claim first, so that the new pod can't reuse it, and then its pod. The new, empty
//! member syncs from the others and must pass the same checks as a restarted one.
//!
//! # Invariants
//!
//! - The members are compared again right before the deletion, and data that differs is deleted
//!   only if it is exported or retained.

use std::time::Duration;

use menagerie_model::{
    Member, MyId, Uid, Zxid,
    actions::replace::{AgreementFact, LostMember},
    operations::{Condition, FailureReason},
    plan::{Guard, GuardFact, Step},
};
use menagerie_planner::replace::{MemberResources, Safeguard};
use tokio::time::timeout;
use tracing::{debug, info};

use super::{
    conditions::{self, ExpectedVoters, check},
    guard::{self, Target},
    halt::Halt,
    restart,
    run::Run,
    snapshot::Snapshot,
};

/// Deletes the planned claims and pod, but no newer ones, and waits until the replacement is
/// serving like the others.
pub(super) async fn replace_member(run: &mut Run<'_>, lost: &LostMember) -> Result<(), Halt> {
    if old_objects_exist(run, lost).await? {
        compare_members(run).await?;
        guard::await_pass(run, Target::Member(lost.myid)).await?;
        ensure_data_is_kept(run, lost.myid).await?;
        ensure_formed(run).await?;
        delete_old_objects(run, lost).await?;
    }
    await_gone(run, lost).await?;
    run.renew_deadline();
    let planned = run.plan.now.voters.len() as u16;
    let down = run.planned_down_voters();
    let steady_s = run.config.steady_s;
    let uid = &lost.uid.clone().unwrap_or_default();
    let mut target_zxid: Option<Zxid> = None;
    run.wait_until(steady_s, |snapshot| {
        target_zxid = target_zxid.or_else(|| restart::catch_up_target(snapshot, lost.myid, uid));
        let has_vote = snapshot.member(lost.myid).is_some_and(Member::votes);
        let voters = if snapshot.status.driver.members_promote_themselves() {
            final_voter_count(planned, snapshot.status.quorum.voters, has_vote)
        } else {
            planned
        };
        let expected = ExpectedVoters { voters, down };
        conditions::restart_checks(snapshot, lost.myid, uid, target_zxid, expected)
    })
    .await
}

/// Exports the member's znodes to the backup storage.
pub(super) async fn save_member_data(run: &mut Run<'_>, myid: MyId, pod: &str) -> Result<(), Halt> {
    let services = run.services;
    let (name, id) = (run.name.clone(), run.id.clone());
    run.save_checks(vec![check(Condition::DataSaved, false, "", run.clock.now())]).await?;
    let after_s = run.backup_timeout_s;
    let export =
        timeout(Duration::from_secs(after_s.into()), services.export_member(&name, pod, &id));
    let result = run.until_interrupted(export).await?;
    let key = result
        .map_err(|_| {
            Halt::Failed(FailureReason::TimedOut { condition: Condition::DataSaved, after_s })
        })?
        .map_err(|error| {
            Halt::Failed(FailureReason::GuardFailed {
                fact: GuardFact::Agreement(AgreementFact::SaveFailed {
                    myid,
                    reason: error.chain(),
                }),
            })
        })?;
    info!(
        operation.id = %id,
        ensemble.name = %name,
        member.myid = myid,
        "saved the member's znodes as {key}"
    );
    run.save_checks(vec![check(Condition::DataSaved, true, key, run.clock.now())]).await
}

/// Renews the evidence that the guards go by. After a difference that is worth the time that a
/// large tree takes.
async fn compare_members(run: &mut Run<'_>) -> Result<(), Halt> {
    let services = run.services;
    let name = run.name.clone();
    if !run.await_snapshot().await?.status.has_data_difference() {
        return run.until_interrupted(services.compare_members_briefly(&name)).await;
    }
    if let Err(error) = run.until_interrupted(services.compare_members(&name)).await? {
        debug!(operation.id = %run.id, "{}", error.chain());
    }
    run.renew_deadline();
    Ok(())
}

/// Pauses if the member's data differs and wouldn't be kept: the difference is newer than the plan,
/// or the reclaim policy has changed.
async fn ensure_data_is_kept(run: &mut Run<'_>, myid: MyId) -> Result<(), Halt> {
    let status = run.await_snapshot().await?.status;
    let is_exported =
        run.plan.steps.iter().any(|planned| matches!(planned.step, Step::SaveMemberData { .. }));
    let Some(member) = status
        .members
        .iter()
        .find(|member| member.myid == myid && status.differs(myid) && !is_exported)
    else {
        return Ok(());
    };
    let blocked = |fact| Halt::Blocked(FailureReason::GuardFailed { fact });
    let resources = run.services.member_resources(&run.name, myid).await.map_err(|error| {
        debug!(operation.id = %run.id, "{}", error.chain());
        blocked(GuardFact::StateUnknown)
    })?;
    let resources = MemberResources { can_export: false, ..resources };
    let guard = Safeguard::choose(&status, member, &resources).guard(myid, &resources);
    Guard::first_blocker(guard).map_or(Ok(()), |fact| Err(blocked(fact)))
}

/// Returns the number of voters to expect if an operator promotes the members.
///
/// It includes the replacement, whether or not its predecessor had a vote yet, and any other
/// members that were joining.
fn final_voter_count(planned: u16, current: u16, has_vote: bool) -> u16 {
    planned.max(if has_vote { current } else { current + 1 })
}

/// Returns whether a planned claim or the planned pod still exists.
async fn old_objects_exist(run: &mut Run<'_>, lost: &LostMember) -> Result<bool, Halt> {
    let has_pod = loop {
        match run.snapshot().await? {
            Some(snapshot) => {
                break lost.uid.is_some() && pod_uid(&snapshot, lost.myid) == lost.uid;
            }
            None => run.tick().await?,
        }
    };
    Ok(has_pod || claim_exists(run, lost).await?)
}

fn pod_uid(snapshot: &Snapshot, myid: MyId) -> Option<Uid> {
    snapshot.member(myid).and_then(|member| member.facts.as_deref()).map(|facts| facts.uid.clone())
}

pub(super) async fn claim_exists(run: &mut Run<'_>, lost: &LostMember) -> Result<bool, Halt> {
    let cluster = run.cluster()?;
    let namespace = run.name.namespace.clone();
    for claim in lost.claims() {
        if run.with_retry(|| cluster.claim_uid(&namespace, &claim.name)).await?.as_ref()
            == Some(&claim.uid)
        {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Marks an ensemble with Menagerie's layout as formed, because only then does a member with an
/// empty volume join the others. Call it while a quorum is serving.
pub(super) async fn ensure_formed(run: &mut Run<'_>) -> Result<(), Halt> {
    let Some(snapshot) = run.snapshot().await? else { return Ok(()) };
    if !snapshot.status.is_native() {
        return Ok(());
    }
    let cluster = run.cluster()?;
    let name = run.name.clone();
    run.with_retry(|| cluster.mark_formed(&name, &snapshot.status.uid)).await
}

pub(super) async fn delete_old_objects(run: &mut Run<'_>, lost: &LostMember) -> Result<(), Halt> {
    let cluster = run.cluster()?;
    let namespace = run.name.namespace.clone();
    for claim in lost.claims() {
        run.with_retry(|| cluster.delete_claim(&namespace, &claim.name, &claim.uid)).await?;
    }
    let Some(uid) = &lost.uid else { return Ok(()) };
    // A node that has recovered terminates the pod itself.
    let force = lost.node.as_deref().is_some_and(|node| cluster.is_node_lost(node) == Some(true));
    run.with_retry(|| cluster.terminate_pod(&namespace, &lost.pod, uid, force)).await.map(drop)
}

/// Waits until the planned claims and pod are gone. The new pod can't be created while the old
/// claim exists.
pub(super) async fn await_gone(run: &mut Run<'_>, lost: &LostMember) -> Result<(), Halt> {
    loop {
        let has_claim = claim_exists(run, lost).await?;
        let has_pod = run
            .snapshot()
            .await?
            .is_none_or(|snapshot| lost.uid.is_some() && pod_uid(&snapshot, lost.myid) == lost.uid);
        let now = run.clock.now();
        let names = lost
            .claims()
            .map(|claim| claim.name.clone())
            .reduce(|all, next| format!("{all}, {next}"));
        let claim = names.map(|names| check(Condition::VolumeGone, !has_claim, names, now));
        run.save_checks(
            [check(Condition::PodGone, !has_pod, lost.pod.clone(), now)]
                .into_iter()
                .chain(claim)
                .collect(),
        )
        .await?;
        if !has_pod && !has_claim {
            return Ok(());
        }
        if run.check_deadline(Condition::PodGone).is_err() {
            let condition = if has_pod { Condition::PodGone } else { Condition::VolumeGone };
            return Err(Halt::Failed(FailureReason::TimedOut {
                condition,
                after_s: run.config.step_timeout_s,
            }));
        }
        run.tick().await?;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn final_voter_count_includes_replacement() {
        assert_eq!(final_voter_count(3, 3, true), 3);
        assert_eq!(final_voter_count(3, 2, false), 3, "the replacement must regain the vote");
        assert_eq!(
            final_voter_count(2, 2, false),
            3,
            "it must vote although its predecessor didn't yet"
        );
        assert_eq!(final_voter_count(2, 3, true), 3);
        assert_eq!(final_voter_count(1, 3, true), 3, "another member was joining too");
    }
}
