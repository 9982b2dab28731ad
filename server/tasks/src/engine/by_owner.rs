//! Scales an ensemble that an operator manages.
//!
//! Writes the size once, then waits for the members' voting view and the operator's status. The operator starts and stops members and
//! manages their votes. This module only removes a vote that a departed member left behind.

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

/// The limit on write attempts. Operators write back defaults and status, which causes conflicts that are unrelated to the size.
const TRIES: usize = 8;
/// How long the other members may take to report that a member gave up its vote, which it does before its pod ends.
const AGREED: Duration = Duration::from_secs(10);

/// Adds voters up to `myid`.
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

/// Removes the highest member. The image's stop hook normally gives up its vote. If the hook is killed first, the vote is removed here.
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

/// Returns whether a member whose pod is gone still counts as a voter.
///
/// Always `false` with static server lists: the vote can't be removed, and the other members are restarted with a new list instead.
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

/// Checks that ZooKeeper reports as many voters as members, all synced under one leader, and that the operator has caught up.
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

/// Checks the operator's status, which lags. The operator must not be given another change before it reports the last one.
pub(super) fn caught_up(look: &Look) -> Check {
    let says = look.status.chain.iter().filter_map(|layer| Some(format!("{} {}", layer.kind, layer.says.as_ref()?)));
    check(Condition::OwnerCaughtUp, look.observed.caught_up, says.collect::<Vec<_>>().join(", "), look.at)
}

/// Rechecks the guards and writes the size, unless the declared size already satisfies `is_done`.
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
            // Read the object again: the conflict matters only if the size changed.
            Err(WriteError::Conflict { .. }) => run.pause().await?,
            Err(error) => run.later(error).await?,
        }
    }
    Err(conflict())
}

/// Returns the object that declares the size, as last observed.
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
