//! Scales an ensemble that an operator manages.
//!
//! Writes the size once, then waits for the members' voting view and the operator's status. The
//! operator starts and stops members and manages their votes. This module only removes a vote that
//! a departed member left behind.

use std::time::Duration;

use menagerie_kubernetes::{Cluster, LiveSize, WriteError};
use menagerie_model::{
    Member, MyId,
    ensemble::driver::{DriverKind, OwnerSize},
    operations::{Check, Condition, FailureReason},
};
use tokio::time::Instant;

use super::{
    conditions::{self, check},
    guard,
    halt::Halt,
    run::Run,
    scale,
    snapshot::Snapshot,
    votes,
    write::{Found, Write},
};

/// How long the other members may take to report that a member gave up its vote, which it does
/// before its pod ends.
const VOTE_REMOVAL_TIMEOUT: Duration = Duration::from_secs(10);

/// Adds voters up to `myid`.
pub(super) async fn grow(run: &mut Run<'_>, myid: MyId, members: u16) -> Result<(), Halt> {
    write_size(run, members, |declared| declared >= members).await?;
    run.wait_until(0, |snapshot| {
        let mut checks = vec![size_written(snapshot, members)];
        checks.extend(scale::joined(snapshot, myid));
        checks.extend(settled_checks(snapshot, members));
        checks
    })
    .await
}

/// Removes the highest member. The image's stop hook normally gives up its vote. If the hook is
/// killed first, the vote is removed here.
pub(super) async fn shrink(
    run: &mut Run<'_>,
    myid: MyId,
    pod: &str,
    members: u16,
) -> Result<(), Halt> {
    write_size(run, members, |declared| declared <= members).await?;
    let removal_checks = |snapshot: &Snapshot| {
        vec![
            size_written(snapshot, members),
            check(Condition::PodGone, snapshot.pod(pod).is_none(), pod, snapshot.at),
        ]
    };
    run.wait_until(0, removal_checks).await?;
    if is_still_voter(run, myid).await? {
        votes::demote_remaining(run, vec![myid]).await?;
    }
    run.wait_until(0, |snapshot| {
        let mut checks = removal_checks(snapshot);
        checks.extend(settled_checks(snapshot, members));
        checks
    })
    .await
}

/// Returns whether a member whose pod is gone still counts as a voter.
///
/// Always `false` with static server lists: the vote can't be removed, and the other members are
/// restarted with a new list instead.
async fn is_still_voter(run: &mut Run<'_>, myid: MyId) -> Result<bool, Halt> {
    let deadline = Instant::now() + VOTE_REMOVAL_TIMEOUT;
    loop {
        match run.snapshot().await? {
            Some(snapshot)
                if snapshot.observed.driver == DriverKind::Stackable
                    || !snapshot.member(myid).is_some_and(Member::votes) =>
            {
                return Ok(false);
            }
            _ if Instant::now() >= deadline => return Ok(true),
            _ => run.tick().await?,
        }
    }
}

fn size_written(snapshot: &Snapshot, members: u16) -> Check {
    let declared = snapshot.observed.size.as_ref().and_then(|size| size.declared);
    let evidence = declared.map_or_else(|| "–".to_owned(), |declared| declared.to_string());
    check(Condition::SizeWritten, declared == Some(members), evidence, snapshot.at)
}

/// Checks that ZooKeeper reports as many voters as members, all synced under one leader, and that
/// the operator has caught up.
fn settled_checks(snapshot: &Snapshot, members: u16) -> [Check; 4] {
    let voters = snapshot
        .status
        .members
        .iter()
        .filter(|member| member.votes())
        .map(|member| member.myid.to_string());
    let voters: Vec<String> = voters.collect();
    [
        check(
            Condition::VotingView,
            voters.len() == usize::from(members),
            voters.join(", "),
            snapshot.at,
        ),
        conditions::one_leader(snapshot, members),
        conditions::synced(snapshot),
        caught_up(snapshot),
    ]
}

/// Checks the operator's status, which lags. The operator must not be given another change before
/// it reports the last one.
pub(super) fn caught_up(snapshot: &Snapshot) -> Check {
    let statuses = snapshot
        .status
        .chain
        .iter()
        .filter_map(|layer| Some(format!("{} {}", layer.kind, layer.summary.as_ref()?)));
    check(
        Condition::OwnerCaughtUp,
        snapshot.observed.is_reconciled,
        statuses.collect::<Vec<_>>().join(", "),
        snapshot.at,
    )
}

/// Rechecks the guards and writes the size, unless the declared size already satisfies `is_done`.
async fn write_size(
    run: &mut Run<'_>,
    members: u16,
    is_done: impl Fn(u16) -> bool + Send + Sync,
) -> Result<(), Halt> {
    let size = size_source(run).await?;
    run.apply(&mut Resize { size, members, is_done }).await
}

struct Resize<F> {
    size: OwnerSize,
    members: u16,
    is_done: F,
}

impl<F: Fn(u16) -> bool + Send + Sync> Write for Resize<F> {
    type Current = String;

    fn object(&self) -> String {
        self.size.object.clone()
    }

    async fn read(&mut self, run: &mut Run<'_>) -> Result<Found<String>, Halt> {
        let current = read_size(run, &self.size).await?;
        run.ensure_same_ensemble(&current.uid)?;
        Ok(current.declared.map_or(Found::Changed, |declared| {
            Found::applied_if((self.is_done)(declared), current.resource_version)
        }))
    }

    async fn guard(&self, run: &mut Run<'_>) -> Result<(), Halt> {
        guard::recheck(run).await
    }

    async fn patch(
        &self,
        cluster: &Cluster,
        namespace: &str,
        version: String,
    ) -> Result<(), WriteError> {
        cluster.set_owner_size(namespace, &self.size, self.members, &version, false).await
    }
}

/// Returns the object that declares the size, as last observed.
async fn size_source(run: &mut Run<'_>) -> Result<OwnerSize, Halt> {
    loop {
        if let Some(snapshot) = run.snapshot().await? {
            return snapshot.observed.size.clone().ok_or(Halt::Failed(FailureReason::EnsembleGone));
        }
        run.check_deadline(Condition::SizeWritten)?;
        run.tick().await?;
    }
}

async fn read_size(run: &mut Run<'_>, size: &OwnerSize) -> Result<LiveSize, Halt> {
    let cluster = run.cluster()?;
    let namespace = run.name.namespace.clone();
    run.with_retry(|| cluster.fetch_owner_size(&namespace, size))
        .await?
        .ok_or(Halt::Failed(FailureReason::EnsembleGone))
}
