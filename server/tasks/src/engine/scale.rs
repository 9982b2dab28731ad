//! Starts and stops members through `spec.replicas`, and deletes the volumes of removed members. Never stops a member that still votes;
//! `votes` changes the voters.

mod volume;

use menagerie_model::{
    MyId,
    operation::{Check, Condition, Trouble},
    plan,
    plan::Intent,
};
pub(super) use volume::delete_volume;

use super::{
    conditions::{self, check},
    guard::{self, Target},
    halt::Halt,
    held,
    look::{Counts, Look, serving},
    replace,
    run::Run,
    votes,
};

/// The limit on attempts to write `spec.replicas`. While pods come and go, status updates cause conflicts that are unrelated to the spec.
const TRIES: usize = 8;

/// Starts the next member, which joins without a vote, and waits until the leader counts it as synced.
///
/// A member that was stopped outside Menagerie still has its vote, and rejoins as a voter.
pub(super) async fn start_member(run: &mut Run<'_>, myid: MyId) -> Result<(), Halt> {
    let replicas = u16::from(myid);
    pass(run).await?;
    replace::fill_the_empty(run).await?;
    write_replicas(run, replicas - 1, replicas, |now| now >= replicas).await?;
    run.until(0, |look| joined(look, myid)).await
}

/// Stops the highest member, after making sure that it no longer votes.
pub(super) async fn stop_member(run: &mut Run<'_>, myid: MyId, pod: &str) -> Result<(), Halt> {
    let replicas = u16::from(myid);
    held::note(run, Some(myid)).await?;
    votes::take_left(run, vec![myid]).await?;
    write_replicas(run, replicas, replicas - 1, |now| now < replicas).await?;
    run.until(0, |look| {
        let gone = look.pod(pod).is_none();
        vec![check(Condition::PodGone, gone, pod, look.at), conditions::synced(look)]
    })
    .await
}

/// Waits until the plan's guards pass.
pub(super) async fn pass(run: &mut Run<'_>) -> Result<(), Halt> {
    let heals = heals(run);
    guard::pass(run, heals.map_or(Target::Nobody, Target::Member)).await
}

/// Returns a voter that is down and that this scaling removes or brings back. Such a voter isn't a blocker.
pub(super) fn heals(run: &Run<'_>) -> Option<MyId> {
    let Intent::Scale { to } = &run.plan.intent else { return None };
    let look = Look::take(run.services, &run.name)?;
    plan::scale::healed(&look.status, *to).first().copied()
}

/// Evaluates [`joined`] for several members, and merges the checks by condition.
pub(super) fn all_joined(look: &Look, myids: &[MyId]) -> Vec<Check> {
    let mut all: Vec<Check> = Vec::new();
    for one in myids.iter().flat_map(|myid| joined(look, *myid)) {
        match all.iter_mut().find(|check| check.condition == one.condition) {
            Some(check) if check.evidence == one.evidence => check.met &= one.met,
            Some(check) => {
                check.met &= one.met;
                check.evidence = format!("{}, {}", check.evidence, one.evidence);
            }
            None => all.push(one),
        }
    }
    all
}

/// Checks that a joining member has a running pod, is serving, is counted by the leader, and has the data.
pub(super) fn joined(look: &Look, myid: MyId) -> Vec<Check> {
    let Some(member) = look.member(myid) else { return vec![check(Condition::PodsStarted, false, "none", look.at)] };
    let facts = member.facts.as_ref();
    let phase = facts.map_or_else(|| "none".to_owned(), |facts| facts.reason.clone().unwrap_or_else(|| facts.phase.clone()));
    // A member on a draining node still responds, but would take its vote with it.
    let stays = facts.is_some_and(|facts| facts.phase == "Running" && !facts.terminating);
    vec![
        check(Condition::PodsStarted, stays, phase, look.at),
        conditions::answers(look, member),
        counted(look),
        conditions::znodes_equal(look, member),
    ]
}

/// Checks that the leader counts all non-voting members as synced. If the leader can't be queried, relies on their own responses.
fn counted(look: &Look) -> Check {
    let others = look.status.members.iter().filter(|member| !member.votes() && member.facts.is_some());
    let (there, serve) = (others.clone().count() as u16, others.filter(|member| serving(member).is_some()).count() as u16);
    let counted = match look.leader_counts() {
        Counts::Told(counts) => counts.synced_non_voting.unwrap_or(serve),
        Counts::Old => 0,
        Counts::Untold => serve,
    };
    check(Condition::SyncedWithLeader, counted >= there, format!("{counted} of {there} without a vote"), look.at)
}

/// Changes `spec.replicas` from `from` to `to`, unless it already satisfies `is_done`. Any other value is a conflicting change.
async fn write_replicas(run: &mut Run<'_>, from: u16, to: u16, done: impl Fn(u16) -> bool) -> Result<(), Halt> {
    let cluster = run.cluster()?;
    let name = run.name.clone();
    let set = stateful_set(run);
    let conflict = || Halt::Failed(Trouble::Conflict { object: format!("StatefulSet {}/{set}", name.namespace) });
    for _ in 0..TRIES {
        let seen = read_replicas(run).await?;
        if seen.uid != run.plan.uid {
            return Err(Halt::Failed(Trouble::EnsembleGone));
        }
        if done(seen.replicas) {
            return Ok(());
        }
        if seen.replicas != from {
            return Err(conflict());
        }
        match cluster.set_replicas(&name.namespace, &set, to, &seen.resource_version, false).await {
            Ok(()) => return Ok(()),
            // Read the object again: the conflict matters only if the spec changed.
            Err(menagerie_kubernetes::WriteError::Conflict { .. }) => run.pause().await?,
            Err(error) => run.later(error).await?,
        }
    }
    Err(conflict())
}

async fn read_replicas(run: &mut Run<'_>) -> Result<menagerie_kubernetes::SeenReplicas, Halt> {
    let cluster = run.cluster()?;
    let (namespace, set) = (run.name.namespace.clone(), stateful_set(run));
    run.answered(|| cluster.replicas_of(&namespace, &set)).await?.ok_or(Halt::Failed(Trouble::EnsembleGone))
}

/// Returns the name of the StatefulSet after which the pods are named.
pub(super) fn stateful_set(run: &Run<'_>) -> String {
    run.services.stateful_set(&run.name)
}
