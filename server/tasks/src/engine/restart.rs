//! Restarts one member: removes its pod once, by UID, then waits for the restart checks (`conditions`) and verifies that no data was lost.
//!
//! The current leader always goes last, regardless of which member led at planning time.

use menagerie_model::{
    MyId, Zxid,
    ensemble::member::PodFacts,
    operation,
    plan::{Intent, Step},
};

use super::{
    away, before,
    conditions::{self, Wanted},
    halt::Halt,
    held,
    look::{Look, serving},
    pods,
    run::Run,
    served, upgrade,
};

/// Moves the current leader's restart after all other pending restarts.
pub(super) fn put_leader_last(run: &mut Run<'_>) {
    if !matches!(run.progress.steps[run.at].step, Step::RestartMember { .. }) {
        return;
    }
    let leader = Look::take(run.services, &run.name).and_then(|look| look.leader().map(|leader| leader.myid));
    if let Some(leader) = leader {
        operation::leader_last(&mut run.progress.steps[run.at..], leader);
    }
}

/// Removes the pod if it is still the planned one, and waits until its replacement is serving like the others.
pub(super) async fn restart_member(run: &mut Run<'_>, myid: MyId, pod: &str, uid: &str) -> Result<(), Halt> {
    if pods::has_all_already(run, pod, uid).await? {
        return pods::left_alone(run, myid).await;
    }
    let old = still_to_go(run, pod, uid).await?;
    if let Some(old) = &old {
        before::pass(run, pod).await?;
        held::note(run, Some(myid)).await?;
        away::take(run, myid, (pod, old)).await?;
    }
    let before = run.progress.steps[run.at].held;
    let uid = old.as_deref().unwrap_or(uid);
    let wanted = Wanted { voters: run.plan.now.voters.len() as u16, out: run.known_out() };
    let steady_s = run.services.config.operation.steady_s;
    let version = match &run.plan.intent {
        Intent::Upgrade { version, .. } => Some(version.clone()),
        _ => None,
    };
    let mut mark: Option<Zxid> = None;
    run.until(steady_s, |look| {
        mark = mark.or_else(|| came_up(look, myid, uid));
        let mut checks = conditions::six(look, myid, uid, mark, wanted);
        checks.extend(look.member(myid).zip(before).map(|(member, before)| held::kept(look, member, before)));
        checks.extend(version.as_deref().zip(look.member(myid)).map(|(version, member)| upgrade::version_answered(look, member, version)));
        checks
    })
    .await?;
    served::note(run).await?;
    pods::read_the_new_one(run, pod).await
}

/// Returns the pod's UID if it still needs a restart.
///
/// A pod with another UID than planned has already been restarted, externally or by this operation before a crash. It needs another restart
/// only if it doesn't run the upgrade's image.
async fn still_to_go(run: &mut Run<'_>, pod: &str, uid: &str) -> Result<Option<String>, Halt> {
    loop {
        if let Some(look) = run.look().await? {
            let is_old = |facts: &&PodFacts| !facts.terminating && (facts.uid == uid || upgrade::runs_another_image(run, facts));
            return Ok(look.pod(pod).filter(is_old).map(|facts| facts.uid.clone()));
        }
        run.pause().await?;
    }
}

/// Returns the leader's zxid once the new pod is serving. Callers keep the first value as the zxid that the member must reach.
pub(super) fn came_up(look: &Look, myid: MyId, old_uid: &str) -> Option<Zxid> {
    let member = look.member(myid)?;
    let is_new = member.facts.as_ref().is_some_and(|facts| facts.uid != old_uid);
    serving(member).filter(|_| is_new)?;
    look.leader().and_then(serving).map(|srvr| srvr.zxid)
}
