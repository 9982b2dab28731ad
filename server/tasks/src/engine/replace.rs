//! Replaces a lost member.
//!
//! Deletes its claim first, so that the new pod can't reuse it, and then its pod. The new, empty member syncs from the others and must pass
//! the same checks as a restarted one.

use menagerie_model::{
    Member, MyId, Zxid,
    ensemble::driver::{DriverKind, Layout},
    operation::{Condition, Trouble},
    plan::LostMember,
};

use super::{
    conditions::{self, Wanted, check},
    guard::{self, Target},
    halt::Halt,
    look::Look,
    restart,
    run::Run,
};

/// Deletes the planned claims and pod, but no newer ones, and waits until the replacement is serving like the others.
pub(super) async fn replace_member(run: &mut Run<'_>, lost: &LostMember) -> Result<(), Halt> {
    if is_there(run, lost).await? {
        guard::pass(run, Target::Member(lost.myid)).await?;
        fill_the_empty(run).await?;
        take_away(run, lost).await?;
    }
    await_gone(run, lost).await?;
    run.renew_deadline();
    let (planned, out) = (run.plan.now.voters.len() as u16, run.known_out());
    let steady_s = run.services.config.operation.steady_s;
    let uid = lost.uid.as_deref().unwrap_or_default();
    let mut mark: Option<Zxid> = None;
    run.until(steady_s, |look| {
        mark = mark.or_else(|| restart::came_up(look, lost.myid, uid));
        let has_vote = look.member(lost.myid).is_some_and(Member::votes);
        let voters = if look.status.driver.members_take_their_vote() { promoted(planned, look.voters().0, has_vote) } else { planned };
        let wanted = Wanted { voters, out };
        conditions::six(look, lost.myid, uid, mark, wanted)
    })
    .await
}

/// Returns the number of voters to expect if an operator promotes the members.
///
/// It includes the replacement, whether or not its predecessor had a vote yet, and any other members that were joining.
fn promoted(planned: u16, now: u16, has_vote: bool) -> u16 {
    planned.max(if has_vote { now } else { now + 1 })
}

/// Returns whether a planned claim or the planned pod still exists.
async fn is_there(run: &mut Run<'_>, lost: &LostMember) -> Result<bool, Halt> {
    let has_pod = loop {
        match run.look().await? {
            Some(look) => break lost.uid.is_some() && uid_of(&look, lost.myid) == lost.uid,
            None => run.pause().await?,
        }
    };
    Ok(has_pod || claim_is_there(run, lost).await?)
}

fn uid_of(look: &Look, myid: MyId) -> Option<String> {
    look.member(myid).and_then(|member| member.facts.as_ref()).map(|facts| facts.uid.clone())
}

async fn claim_is_there(run: &mut Run<'_>, lost: &LostMember) -> Result<bool, Halt> {
    let (cluster, namespace) = (run.cluster()?, run.name.namespace.clone());
    for claim in lost.claims() {
        if run.answered(|| cluster.claim_uid(&namespace, &claim.name)).await?.as_ref() == Some(&claim.uid) {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Marks an ensemble with Menagerie's layout as formed, because only then does a member with an empty volume join the others. Call it while
/// a quorum is serving.
pub(super) async fn fill_the_empty(run: &mut Run<'_>) -> Result<(), Halt> {
    let Some(look) = run.look().await? else { return Ok(()) };
    if (look.status.driver, look.status.layout) != (DriverKind::StatefulSet, Layout::Menagerie) {
        return Ok(());
    }
    let (cluster, name) = (run.cluster()?, run.name.clone());
    run.answered(|| cluster.mark_formed(&name, &look.status.uid)).await
}

async fn take_away(run: &mut Run<'_>, lost: &LostMember) -> Result<(), Halt> {
    let (cluster, namespace) = (run.cluster()?, run.name.namespace.clone());
    for claim in lost.claims() {
        run.answered(|| cluster.delete_claim(&namespace, &claim.name, &claim.uid)).await?;
    }
    let Some(uid) = &lost.uid else { return Ok(()) };
    // A node that has recovered terminates the pod itself.
    let now = lost.node.as_deref().is_some_and(|node| cluster.node_is_lost(node) == Some(true));
    run.answered(|| cluster.end_pod(&namespace, &lost.pod, uid, now)).await.map(drop)
}

/// Waits until the planned claims and pod are gone. The new pod can't be created while the old claim exists.
async fn await_gone(run: &mut Run<'_>, lost: &LostMember) -> Result<(), Halt> {
    loop {
        let has_claim = claim_is_there(run, lost).await?;
        let left = run.look().await?.is_none_or(|look| lost.uid.is_some() && uid_of(&look, lost.myid) == lost.uid);
        let now = run.services.clock.now();
        let names = lost.claims().map(|claim| claim.name.clone()).reduce(|all, next| format!("{all}, {next}"));
        let claim = names.map(|names| check(Condition::VolumeGone, !has_claim, names, now));
        run.keep([check(Condition::PodGone, !left, lost.pod.clone(), now)].into_iter().chain(claim).collect()).await?;
        if !left && !has_claim {
            return Ok(());
        }
        if run.in_time(Condition::PodGone).is_err() {
            let condition = if left { Condition::PodGone } else { Condition::VolumeGone };
            return Err(Halt::Failed(Trouble::TimedOut { condition, after_s: run.services.config.operation.step_timeout_s }));
        }
        run.pause().await?;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn final_voter_count_includes_replacement() {
        assert_eq!(promoted(3, 3, true), 3);
        assert_eq!(promoted(3, 2, false), 3, "the replacement must regain the vote");
        assert_eq!(promoted(2, 2, false), 3, "it must vote although its predecessor didn't yet");
        assert_eq!(promoted(2, 3, true), 3);
        assert_eq!(promoted(1, 3, true), 3, "another member was joining too");
    }
}
