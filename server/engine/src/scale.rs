//! Starts and stops members through `spec.replicas`, and deletes the volumes of removed members.
//! Never stops a member that still votes; `votes` changes the voters.

mod volume;

use menagerie_kubernetes::{Cluster, WriteError};
use menagerie_model::{
    MyId,
    operations::{Check, Condition, FailureReason},
};

use super::{
    conditions::{self, check},
    data_loss, guard,
    halt::Halt,
    replace,
    run::Run,
    snapshot::{LeaderCounts, Snapshot, serving_srvr},
    votes,
    write::{Found, Write},
};

pub(super) use volume::delete_volume;

/// Starts the next member, which joins without a vote, and waits until the leader counts it as
/// synced.
///
/// A member that was stopped outside Menagerie still has its vote, and rejoins as a voter.
pub(super) async fn start_member(run: &mut Run<'_>, myid: MyId) -> Result<(), Halt> {
    let replicas = run.await_snapshot().await?.status.position(myid);
    guard::recheck(run).await?;
    replace::ensure_formed(run).await?;
    write_replicas(run, replicas - 1, replicas, |current| current >= replicas).await?;
    run.wait_until(0, |snapshot| joined(snapshot, myid)).await
}

/// Stops the highest member, after making sure that it no longer votes.
pub(super) async fn stop_member(run: &mut Run<'_>, myid: MyId, pod: &str) -> Result<(), Halt> {
    let replicas = run.await_snapshot().await?.status.position(myid);
    data_loss::record_watermark(run, Some(myid)).await?;
    votes::demote_remaining(run, vec![myid]).await?;
    write_replicas(run, replicas, replicas - 1, |current| current < replicas).await?;
    run.wait_until(0, |snapshot| {
        let gone = snapshot.pod(pod).is_none();
        vec![check(Condition::PodGone, gone, pod, snapshot.at), conditions::synced(snapshot)]
    })
    .await
}

/// Evaluates [`joined`] for several members, and merges the checks by condition.
pub(super) fn all_joined(snapshot: &Snapshot, myids: &[MyId]) -> Vec<Check> {
    let mut merged: Vec<Check> = Vec::new();
    for next in myids.iter().flat_map(|myid| joined(snapshot, *myid)) {
        match merged.iter_mut().find(|check| check.condition == next.condition) {
            Some(check) if check.evidence == next.evidence => check.met &= next.met,
            Some(check) => {
                check.met &= next.met;
                check.evidence = format!("{}, {}", check.evidence, next.evidence);
            }
            None => merged.push(next),
        }
    }
    merged
}

/// Checks that a joining member has a running pod, is serving, is counted by the leader, and has
/// the data.
pub(super) fn joined(snapshot: &Snapshot, myid: MyId) -> Vec<Check> {
    let Some(member) = snapshot.member(myid) else {
        return vec![check(Condition::PodsStarted, false, "none", snapshot.at)];
    };
    let facts = member.facts.as_deref();
    let phase = match facts {
        Some(facts) => facts.reason.clone().unwrap_or_else(|| facts.phase.clone()),
        None => "none".to_owned(),
    };
    // A member on a draining node still responds, but would take its vote with it.
    let is_running = facts.is_some_and(|facts| facts.phase == "Running" && !facts.terminating);
    vec![
        check(Condition::PodsStarted, is_running, phase, snapshot.at),
        conditions::member_serving(snapshot, member),
        non_voters_synced(snapshot),
        conditions::znodes_equal(snapshot, member),
    ]
}

/// Checks that the leader counts every serving member without a role as synced. One that is down
/// may be about to leave.
///
/// If the leader can't be queried, relies on their own responses.
fn non_voters_synced(snapshot: &Snapshot) -> Check {
    let observers = &snapshot.observed.startup.observers;
    let non_voters = snapshot
        .status
        .members
        .iter()
        .filter(|member| !member.votes() && !observers.contains(&member.myid));
    let total = non_voters.filter(|member| serving_srvr(member).is_some()).count() as u16;
    let synced = match snapshot.leader_counts() {
        LeaderCounts::Current(counts) => counts.synced_non_voting.unwrap_or(total),
        LeaderCounts::Stale => 0,
        LeaderCounts::Unavailable => total,
    };
    check(
        Condition::SyncedWithLeader,
        synced >= total,
        format!("{synced} of {total} without a vote"),
        snapshot.at,
    )
}

/// Changes `spec.replicas` from `from` to `to`, unless it already satisfies `is_done`. Any other
/// value is a conflicting change.
async fn write_replicas(
    run: &mut Run<'_>,
    from: u16,
    to: u16,
    is_done: impl Fn(u16) -> bool + Send + Sync,
) -> Result<(), Halt> {
    let mut write = SetReplicas {
        namespace: run.name.namespace.clone(),
        set: stateful_set(run),
        from,
        to,
        is_done,
    };
    run.apply(&mut write).await
}

struct SetReplicas<F> {
    namespace: String,
    set: String,
    from: u16,
    to: u16,
    is_done: F,
}

impl<F: Fn(u16) -> bool + Send + Sync> Write for SetReplicas<F> {
    type Current = String;

    fn object(&self) -> String {
        format!("StatefulSet {}/{}", self.namespace, self.set)
    }

    async fn read(&mut self, run: &mut Run<'_>) -> Result<Found<String>, Halt> {
        let current = read_replicas(run).await?;
        run.ensure_same_ensemble(&current.uid)?;
        Ok(match current.replicas {
            replicas if (self.is_done)(replicas) => Found::Applied,
            replicas if replicas == self.from => Found::Pending(current.resource_version),
            _ => Found::Changed,
        })
    }

    /// The steps check their guards themselves.
    async fn guard(&self, _: &mut Run<'_>) -> Result<(), Halt> {
        Ok(())
    }

    async fn patch(
        &self,
        cluster: &Cluster,
        namespace: &str,
        version: String,
    ) -> Result<(), WriteError> {
        cluster.set_replicas(namespace, &self.set, self.to, &version, false).await
    }
}

async fn read_replicas(run: &mut Run<'_>) -> Result<menagerie_kubernetes::LiveReplicas, Halt> {
    let cluster = run.cluster()?;
    let namespace = run.name.namespace.clone();
    let set = stateful_set(run);
    run.with_retry(|| cluster.fetch_replicas(&namespace, &set))
        .await?
        .ok_or(Halt::Failed(FailureReason::EnsembleGone))
}

/// Returns the name of the StatefulSet after which the pods are named.
pub(super) fn stateful_set(run: &Run<'_>) -> String {
    run.state.stateful_set(&run.name)
}
