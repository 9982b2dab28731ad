//! Holds the members in their start script, and replaces those that the user has given up.

use std::{collections::HashMap, time::Duration};

use futures::future::join_all;
use menagerie_model::{
    Member, MyId, Uid,
    actions::{replace::LostMember, restore::RestoreFact},
    operations::{Condition, FailureReason},
    plan::GuardFact,
};
use menagerie_planner::{replace::MemberResources, restore::check_availability};
use tokio::time::{Instant, timeout};

use super::{EXEC_TIMEOUT, members, record, refused, restore_id};
use crate::{guard, halt::Halt, replace, run::Run, services::RestoreMember};

/// A new pod that runs this long without being held has started from an outdated copy of the
/// ConfigMap.
const HOLD_GRACE: Duration = Duration::from_secs(15);

pub(super) async fn hold(run: &mut Run<'_>, lost: &[LostMember]) -> Result<(), Halt> {
    // Once members are held, none of them looks as it did in the plan.
    if run.progress.steps[run.step_index].checks.is_empty() {
        await_available(run, lost).await?;
        guard::ensure_allowed(run).await?;
    }
    let cluster = run.cluster()?;
    let name = run.name.clone();
    while let Err(error) = cluster.hold_members(&name, restore_id(run), false).await {
        run.wait_to_rewrite_template(error).await?;
    }
    record(run, Condition::MembersHeld, false, "").await?;
    await_held(run, lost, true).await.map(drop)
}

/// Deletes the claims and pods of members that were given up, and waits until their successors are
/// held.
pub(super) async fn replace_lost(
    run: &mut Run<'_>,
    lost: Vec<LostMember>,
) -> Result<Vec<RestoreMember>, Halt> {
    for mut planned in lost {
        if replace::claim_exists(run, &planned).await?
            && let Some(member) = run.await_snapshot().await?.member(planned.myid)
        {
            // Its node may have come back since the hold, and the ensemble may have taken writes
            // again.
            check_member(run, member, true)?;
            // A pod that is newer than the plan would keep the claim from going.
            planned.uid = member.facts.as_ref().map(|facts| facts.uid.clone());
        }
        replace::delete_old_objects(run, &planned).await?;
        replace::await_gone(run, &planned).await?;
    }
    run.renew_deadline();
    await_held(run, &[], true).await
}

/// Waits for pods that are being recreated, as in a node drain.
async fn await_available(run: &mut Run<'_>, lost: &[LostMember]) -> Result<(), Halt> {
    loop {
        let snapshot = run.await_snapshot().await?;
        match snapshot.status.desired_members().try_for_each(|member| {
            check_member(run, member, lost.iter().any(|lost| lost.myid == member.myid))
        }) {
            Err(Halt::Failed(FailureReason::GuardFailed {
                fact: GuardFact::Restore(RestoreFact::MemberUnavailable { .. }),
            })) if run.check_deadline(Condition::MembersHeld).is_ok() => {}
            result => return result,
        }
        run.tick().await?;
        run.check_abort().await?;
    }
}

/// Repeats the plan's check, with the present state of the member's node.
fn check_member(run: &Run<'_>, member: &Member, is_given_up: bool) -> Result<(), Halt> {
    let cluster = run.cluster()?;
    let node = member.facts.as_ref().and_then(|facts| facts.node.as_deref());
    let resources = MemberResources {
        node_is_lost: node.is_some_and(|node| cluster.is_node_lost(node) == Some(true)),
        ..Default::default()
    };
    check_availability(member, &resources, is_given_up).map_err(refused)
}

/// Returns whether each member is held, or `None` if its container can't be asked.
pub(super) async fn ask_held(members: &[RestoreMember]) -> HashMap<MyId, Option<bool>> {
    let answers =
        join_all(members.iter().map(|member| timeout(EXEC_TIMEOUT, member.files.is_held()))).await;
    members
        .iter()
        .zip(answers)
        .map(|(member, answer)| (member.myid, answer.ok().and_then(Result::ok)))
        .collect()
}

/// Waits until every pod but those of `lost` is held, and returns those members. With `recreates`,
/// deletes the pods that aren't.
pub(super) async fn await_held(
    run: &mut Run<'_>,
    lost: &[LostMember],
    recreates: bool,
) -> Result<Vec<RestoreMember>, Halt> {
    let cluster = run.cluster()?;
    let namespace = run.name.namespace.clone();
    let is_kept = |myid: MyId| lost.iter().all(|lost| lost.myid != myid);
    let first = run.await_snapshot().await?;
    // The pods that exist now may predate the hold.
    let mut delete_at: HashMap<Uid, Instant> = first
        .status
        .desired_members()
        .filter_map(|member| Some((member.facts.as_ref()?.uid.clone(), Instant::now())))
        .collect();
    loop {
        let snapshot = run.await_snapshot().await?;
        let status = &snapshot.status;
        let mut members = members(run);
        members.retain(|member| is_kept(member.myid));
        let answers = ask_held(&members).await;
        let mut held = 0;
        for member in status.desired_members().filter(|member| is_kept(member.myid)) {
            let Some(facts) = member.facts.as_deref().filter(|facts| !facts.terminating) else {
                continue;
            };
            match answers.get(&member.myid).copied().flatten() {
                Some(true) => {
                    held += usize::from(!member.state.is_serving());
                    continue;
                }
                Some(false) => {
                    delete_at.entry(facts.uid.clone()).or_insert(Instant::now() + HOLD_GRACE);
                }
                None => {}
            }
            if recreates && delete_at.get(&facts.uid).is_some_and(|at| *at <= Instant::now()) {
                run.with_retry(|| cluster.delete_pod(&namespace, &member.pod, &facts.uid, false))
                    .await?;
            }
        }
        let expected = usize::from(status.replicas).saturating_sub(lost.len());
        // A pod beyond the replicas would keep running with its earlier data.
        let has_surplus = status
            .members
            .iter()
            .any(|member| member.facts.is_some() && status.position(member.myid) > status.replicas);
        let are_all_held = held == expected && !has_surplus && status.replicas > 0;
        if recreates || !are_all_held {
            record(run, Condition::MembersHeld, are_all_held, format!("{held} of {expected}"))
                .await?;
        }
        if are_all_held {
            return Ok(members);
        }
        run.check_deadline(Condition::MembersHeld)?;
        run.tick().await?;
    }
}
