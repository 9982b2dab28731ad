//! Starting and stopping members by `spec.replicas`, and removing the volumes of those that are gone. Votes are given and taken elsewhere:
//! nothing here takes away a member that votes.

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

/// Times that a write of `spec.replicas` may meet a change of the object that is not one of its spec: status is written often while pods
/// come and go.
const TRIES: usize = 8;

/// Starts the next member, which joins without a vote, and waits until the leader counts it as synced. One that has its vote still, because somebody
/// stopped it beside us, comes back to it.
pub(super) async fn start_member(run: &mut Run<'_>, myid: MyId) -> Result<(), Halt> {
    let replicas = u16::from(myid);
    pass(run).await?;
    replace::fill_the_empty(run).await?;
    write_replicas(run, replicas - 1, replicas, |now| now >= replicas).await?;
    run.until(0, |look| joined(look, myid)).await
}

/// Lets the highest member's pod go, which has no vote any more.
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

/// The guards of the plan, looked at again.
pub(super) async fn pass(run: &mut Run<'_>) -> Result<(), Halt> {
    let heals = heals(run);
    guard::pass(run, heals.map_or(Target::Nobody, Target::Member)).await
}

/// A voter that does not serve, and that this very change removes or brings back: it is no obstacle.
pub(super) fn heals(run: &Run<'_>) -> Option<MyId> {
    let Intent::Scale { to } = &run.plan.intent else { return None };
    let look = Look::take(run.services, &run.name)?;
    plan::scale::healed(&look.status, *to).first().copied()
}

/// The same of several, each condition once.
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

/// What a joiner must show: a pod, an answer of its server, that the leader counts it, and the data.
pub(super) fn joined(look: &Look, myid: MyId) -> Vec<Check> {
    let Some(member) = look.member(myid) else { return vec![check(Condition::PodsStarted, false, "none", look.at)] };
    let facts = member.facts.as_ref();
    let phase = facts.map_or_else(|| "none".to_owned(), |facts| facts.reason.clone().unwrap_or_else(|| facts.phase.clone()));
    // One whose node is being drained answers yet, and would take its vote with it.
    let stays = facts.is_some_and(|facts| facts.phase == "Running" && !facts.terminating);
    vec![
        check(Condition::PodsStarted, stays, phase, look.at),
        conditions::answers(look, member),
        counted(look),
        conditions::znodes_equal(look, member),
    ]
}

/// The leader counts as many synced servers without a vote as there are. Where it may not be asked, the joiner's own answer must do.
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

/// Writes `spec.replicas` if it is `from`; does nothing where it is already as `done` says. Any other number is somebody else's change.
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
            // Looked at again: only a change of the spec is one that matters.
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

/// The StatefulSet after which the pods are named.
pub(super) fn stateful_set(run: &Run<'_>) -> String {
    run.services.stateful_set(&run.name)
}
