//! Changing the size of an ensemble that an operator runs: its number is written once, then the members' own voting view and the operator's own
//! status are waited for. Members start, stop and vote by the operator's doing. Only a vote that a member kept beyond its end is taken from here.

use std::time::Duration;

use menagerie_kubernetes::{SeenSize, WriteError};
use menagerie_model::{
    Member, MyId,
    ensemble::driver::{DriverKind, OwnerSize},
    operation::{Check, Condition, Trouble},
};
use tokio::time::Instant;

use super::{
    conditions::{self, check},
    halt::Halt,
    look::Look,
    run::Run,
    scale, votes,
};

/// Times that a write may meet a change of the object that is not one of its size: operators write their defaults and their status back.
const TRIES: usize = 8;
/// A member gives up its vote before its pod ends; so soon the others say so.
const AGREED: Duration = Duration::from_secs(10);

/// Members join up to `myid`, each with its vote.
pub(super) async fn grow(run: &mut Run<'_>, myid: MyId, members: u16) -> Result<(), Halt> {
    write(run, members, |declared| declared >= members).await?;
    run.until(0, |look| {
        let mut checks = vec![number(look, members)];
        checks.extend(scale::joined(look, myid));
        checks.extend(settled(look, members));
        checks
    })
    .await
}

/// The highest member gives up its vote and goes. Its image's stop hook does that in time, or is killed on the way: then its vote is taken.
pub(super) async fn shrink(run: &mut Run<'_>, myid: MyId, pod: &str, members: u16) -> Result<(), Halt> {
    write(run, members, |declared| declared <= members).await?;
    let gone = |look: &Look| vec![number(look, members), check(Condition::PodGone, look.pod(pod).is_none(), pod, look.at)];
    run.until(0, gone).await?;
    if keeps_its_vote(run, myid).await? {
        votes::take_left(run, vec![myid]).await?;
    }
    run.until(0, |look| {
        let mut checks = gone(look);
        checks.extend(settled(look, members));
        checks
    })
    .await
}

/// Whether a member without a pod is still counted among the voters. Where the lists of servers are static nobody can take its vote: the others are
/// restarted with another list.
async fn keeps_its_vote(run: &mut Run<'_>, myid: MyId) -> Result<bool, Halt> {
    let until = Instant::now() + AGREED;
    loop {
        match run.look().await? {
            Some(look) if look.observed.driver == DriverKind::Stackable || !look.member(myid).is_some_and(Member::votes) => {
                return Ok(false);
            }
            _ if Instant::now() >= until => return Ok(true),
            _ => run.pause().await?,
        }
    }
}

fn number(look: &Look, members: u16) -> Check {
    let declared = look.observed.size.as_ref().and_then(|size| size.declared);
    let evidence = declared.map_or_else(|| "–".to_owned(), |declared| declared.to_string());
    check(Condition::NumberWritten, declared == Some(members), evidence, look.at)
}

/// As many voters as members by ZooKeeper's own view, one leader, all synced, and an operator that knows it.
fn settled(look: &Look, members: u16) -> [Check; 4] {
    let voters = look.status.members.iter().filter(|member| member.votes()).map(|member| member.myid.to_string());
    let voters: Vec<String> = voters.collect();
    [
        check(Condition::VotingView, voters.len() == usize::from(members), voters.join(", "), look.at),
        conditions::one_leader(look, members),
        conditions::synced(look),
        caught_up(look),
    ]
}

/// The operator's own account, which lags: before it says what it was told, it must not be told anything else.
pub(super) fn caught_up(look: &Look) -> Check {
    let says = look.status.chain.iter().filter_map(|layer| Some(format!("{} {}", layer.kind, layer.says.as_ref()?)));
    check(Condition::OwnerCaughtUp, look.observed.caught_up, says.collect::<Vec<_>>().join(", "), look.at)
}

/// Writes the number unless it is already as `done` says, after the guards have passed once more.
async fn write(run: &mut Run<'_>, members: u16, done: impl Fn(u16) -> bool) -> Result<(), Halt> {
    let cluster = run.cluster()?;
    let size = size(run).await?;
    let namespace = run.name.namespace.clone();
    let conflict = || Halt::Failed(Trouble::Conflict { object: size.object.clone() });
    let mut guarded = false;
    for _ in 0..TRIES {
        let seen = read(run, &size).await?;
        if seen.uid != run.plan.uid {
            return Err(Halt::Failed(Trouble::EnsembleGone));
        }
        let Some(declared) = seen.declared else { return Err(conflict()) };
        if done(declared) {
            return Ok(());
        }
        if !guarded {
            scale::pass(run).await?;
            guarded = true;
            continue;
        }
        match cluster.set_owner_size(&namespace, &size, members, &seen.resource_version, false).await {
            Ok(()) => return Ok(()),
            // Looked at again: only a change of the number is one that matters.
            Err(WriteError::Conflict { .. }) => run.pause().await?,
            Err(error) => run.later(error).await?,
        }
    }
    Err(conflict())
}

/// Where the number stands, as last seen.
async fn size(run: &mut Run<'_>) -> Result<OwnerSize, Halt> {
    loop {
        if let Some(look) = run.look().await? {
            return look.observed.size.clone().ok_or(Halt::Failed(Trouble::EnsembleGone));
        }
        run.in_time(Condition::NumberWritten)?;
        run.pause().await?;
    }
}

async fn read(run: &mut Run<'_>, size: &OwnerSize) -> Result<SeenSize, Halt> {
    let cluster = run.cluster()?;
    let namespace = run.name.namespace.clone();
    run.answered(|| cluster.owner_size(&namespace, size)).await?.ok_or(Halt::Failed(Trouble::EnsembleGone))
}
